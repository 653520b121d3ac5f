"""The page of a running network, as one office sees it: members, the newest entries, and a search for rights."""

from collections.abc import Sequence
from typing import Final

from starlette.requests import Request
from starlette.responses import HTMLResponse, Response

from ipchain.gateway.answers import Block, Entry, Right, Status
from ipchain.gateway.refusals import Problem
from ipchain.gateway.routes import Call, search, status_of
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import BlockTold, MemberTold
from ipchain.office.used_references import ListedEntry
from ipchain.report.data.entry import details_of
from ipchain.report.document.blocks import AuthorText, Content, Paragraph, Span, Table, add_notes, badge
from ipchain.report.document.html import Html
from ipchain.report.page.frame import bare
from ipchain.report.page.rights import action_said
from ipchain.report.page.story import outcome_of
from ipchain.report.page.writer import SectionLocalizer
from ipchain.rights.actions import ALL_VERBS
from ipchain.sentences.catalogue import ENGLISH, LANGUAGES, language_tag
from ipchain.sentences.reasons import OF_REGISTERS, OF_VOTES

NEWEST_ENTRIES: Final = 30
NEWEST_BLOCKS: Final = 100
MOST_FOUND: Final = 20

_Placed = tuple[BlockTold, ListedEntry]


async def page(call: Call) -> Response:
    """The page. Its script fetches it again, without the search."""
    say, status, text = _writer(call.request), await status_of(call.office), call.given.get("q", "").strip()
    found: Content = None
    if text:
        told, following = await search(call, 0, MOST_FOUND)
        named = await call.office.read(text, call.on)
        best = {one.view.right: Right.of(one) for one in (named, *told) if one.view}
        more = say("first-found", count=len(best)) if following else ""
        found = (_rights(list(best.values()), say), Paragraph(more, "note")) if best else Paragraph(say("none-found"))
    newest = await _newest(call.office)
    leads = say("leads", office=status.leader, height=status.height) if status.leader else say("no-leader")
    answering = sum(one.answers for one in status.members)
    return _page(
        say,
        status.office,
        title=say("title", network=status.network, office=status.office),
        answer=(leads, say("answering", count=answering, members=len(status.members), waiting=status.waiting)),
        ailment=status.ailment,
        text=text,
        parts={
            "found": found,
            "members": _members(status, say),
            "entries": _entries(newest, say) if newest else Paragraph(say("no-entries")),
        },
    )


def page_of_problem(request: Request, office: str, problem: Problem) -> Response:
    """The page while the office does not answer."""
    say = _writer(request)
    response = _page(
        say, office, title=office, answer=(say("down", office=office),), ailment=problem.detail, text="", parts={}
    )
    response.status_code = problem.status
    return response


def _page(say: SectionLocalizer, office: str, **facts: object) -> Response:
    draw = Html(say.language, ENGLISH).draw
    styles, scripts = ("page/assets/page.css", "page/assets/network.css"), ("page/assets/network.js",)
    shown = {"say": say, "draw": draw, "office": office, "language": language_tag(say.language), **facts}
    return HTMLResponse(bare("network.html.j2", styles, scripts, is_served=True, **shown))


def _writer(request: Request) -> SectionLocalizer:
    asked = request.query_params.get("lang") or request.headers.get("accept-language", "")
    return SectionLocalizer(next((one for one in LANGUAGES if asked.lower().startswith(one)), ENGLISH), "network")


async def _newest(office: ControlClient) -> list[_Placed]:
    height = (await office.read_blocks(0, 0)).height
    found: list[_Placed] = []
    for at in range(height, max(0, height - NEWEST_BLOCKS), -1):
        for block in (await office.read_blocks(at, 1)).blocks:
            found += ((block, one) for one in reversed(block.entries))
        if len(found) >= NEWEST_ENTRIES:
            break
    return found[:NEWEST_ENTRIES]


def _members(status: Status, say: SectionLocalizer) -> Table:
    def role(one: MemberTold) -> str:
        roles = {"leader": one.office == status.leader, "this-office": one.office == status.office}
        return say.list(say(key) for key, has in roles.items() if has)

    def progress(one: MemberTold) -> Content:
        if not one.answers:
            return badge("stop", say("silent"))
        if one.height is None:
            return badge("wait", say("unreported"))
        behind = status.height - one.height
        return badge("wait", say("behind", count=behind)) if behind > 0 else badge("good", say("level"))

    return say.table(
        "members",
        say("members"),
        status.members,
        member=lambda one: one.office,
        role=role,
        height=lambda one: "" if one.height is None else say.number(one.height),
        progress=progress,
    )


def _entries(newest: Sequence[_Placed], say: SectionLocalizer) -> Table:
    of_rights = SectionLocalizer(say.language, "rights")
    rows: list[Sequence[Content]] = []
    for block, listed in newest:
        entry, (details, _) = Entry.of(listed), details_of(listed.body)
        did = action_said(entry.act, details, of_rights) if entry.act in ALL_VERBS else say("other", act=entry.act)
        key, tone = outcome_of(entry.state)
        reason = OF_REGISTERS.get(entry.reason) or OF_VOTES.get(entry.reason)
        time = Block.of(BlockTold(block.header, ())).time
        rows.append(
            (
                add_notes(say.number(listed.height), Span(f"{time:%Y-%m-%d %H:%M:%S} UTC", "time")),
                entry.office,
                entry.right and add_notes(AuthorText(entry.right), details.words and AuthorText(details.words)),
                of_rights("attempt", did=did) if entry.state == "refused" else did,
                add_notes(badge(tone, say(key)), reason and reason.text(say.language)),
            )
        )
    head = (say("block"), say("rights.head-office"), say("right"), say("rights.head-did"), say("rights.head-result"))
    return Table(head, rows, "entries", say("entries"))


def _rights(found: Sequence[Right], say: SectionLocalizer) -> Table:
    def states(one: Right) -> str:
        entered = (f"{part.office} {say.status(part.state)}" for part in one.registers)
        return say.list((*entered, *(say("awaited", office=office) for office in one.awaiting)))

    return say.table(
        "rights",
        say("search"),
        found,
        right=lambda one: add_notes(AuthorText(one.right), one.words and AuthorText(one.words)),
        kind=lambda one: say(f"status.kind-{one.kind}"),
        owners=lambda one: AuthorText(
            say.list(f"{owner.party} {owner.share}".removesuffix(" 1/1") for owner in one.owners)
        ),
        states=states,
        as_of=lambda one: say.number(one.height),
    )
