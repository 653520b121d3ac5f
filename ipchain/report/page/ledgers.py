"""Renders the report page of a run with several ledgers: its first screen, a lane for each ledger, and its sections."""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final
from urllib.parse import quote

from markupsafe import Markup

from ipchain.report.answers.model import Answer, StepLine
from ipchain.report.charts.lanes import LaneCaptions, lay_out_lanes
from ipchain.report.data.ledgers import FOLDER, LedgersData
from ipchain.report.document.blocks import (
    Block,
    Code,
    Content,
    DescriptionList,
    Link,
    Paragraph,
    SectionFinding,
    StyledText,
    TextWithCaveats,
    add_notes,
    build_badge,
)
from ipchain.report.folder import PAGE
from ipchain.report.link_summary import LinkMeasured
from ipchain.report.page import diagram, follows, must_hold, overview, picture, registry, reproduce, transactions
from ipchain.report.page.frame import PageSection, list_non_empty_sections, render_framed_page, render_template
from ipchain.report.page.overview import RunOverview
from ipchain.report.page.scenes import PictureSource
from ipchain.report.page.sections import Reader
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_TONES: Final = {"done": "good", "doubt": "wait", "refused": "stop", "open": "wait"}


def render_ledgers_page(
    data: LedgersData, language: Language, reader: Reader | None = None, beside: str | None = PAGE
) -> bytes:
    """Render the page in UTF-8. `beside` is the file name of each ledger's own page, or None if there are none."""
    say = SectionLocalizer(language, "ledgers")
    summary = data.summary
    origin = summary.made_from
    answer = summary.answer
    assert answer is not None

    run_overview = _build_overview(data, answer, say)
    sections = list_non_empty_sections(_build_sections(data, answer.steps, reader, beside, say))
    measures = overview.render_measures(run_overview, {section.id for section in sections}, say)
    return render_framed_page(
        say,
        data.authors_language,
        overview.build_header(run_overview, say),
        first=measures + overview.render_grounds(run_overview, say) + _render_lanes(data, say),
        sections=sections,
        sheet_head=f"{origin.scenario} · {origin.seed} · {summary.trace_sha256[:16]}",
        made_by=say("page.made-by", version=origin.ipchain),
        version=origin.ipchain,
        styles=(*picture.STYLES, *overview.STYLES, "page/assets/ledgers.css"),
        scripts=() if data.picture is None else picture.SCRIPTS,
        with_glossary=reader != "engineer",
    )


def _build_overview(data: LedgersData, answer: Answer, say: SectionLocalizer) -> RunOverview:
    summary = data.summary
    picture_html = Markup()
    if data.picture and data.names and data.story:
        picture_html = picture.render_picture(PictureSource(data.picture, data.names, data.story, answer), say.language)

    protocols = dict.fromkeys(say.word("consensus-name", ledger.protocol) for ledger in summary.ledgers)
    ledgers = say("overview.ledgers", count=len(summary.ledgers), protocols=say.join_list(protocols))
    return RunOverview(
        title=summary.title,
        scenario=summary.made_from.scenario,
        setup=say("overview.setup", protocol=ledgers, count=len(summary.offices)),
        seed=summary.made_from.seed,
        authors_language=data.authors_language,
        note=summary.note,
        is_live=summary.live is not None,
        results=data.must_hold,
        answer=answer,
        sheet=data.first_sheet,
        tiles=data.tiles,
        states_law=bool(data.steps),
        picture=picture_html,
        notices=overview.describe_early_end(summary, say),
        scenario_warnings=summary.warnings,
    )


def _render_lanes(data: LedgersData, say: SectionLocalizer) -> Markup:
    """Render the chart with a lane for each ledger. It starts open if the page has no picture."""
    captions = LaneCaptions(
        localize=say.localize,
        answer=say("answer"),
        faults_label=say("faults"),
        format_title_label=lambda right: say("title-of", right=right),
        join_list=say.join_list,
    )
    return render_template(
        "lanes.html.j2",
        say,
        data.authors_language,
        drawing=lay_out_lanes(data, captions),
        is_whole=data.is_drawn_whole,
        is_open=data.picture is None,
    )


def _build_sections(
    data: LedgersData,
    step_lines: Sequence[StepLine],
    reader: Reader | None,
    ledger_page: str | None,
    say: SectionLocalizer,
) -> tuple[PageSection, ...]:
    """Build the sections. Every reader gets the same ones, but different ones start open."""
    summary = data.summary
    language = say.language
    ledger_names = [lane.name for lane in data.lanes]
    fit_blocks = follows.build_blocks(summary.fits, SectionLocalizer(language, "follows"))
    say_registry = SectionLocalizer(language, "registry", data.names)
    registry_blocks = registry.build_blocks(summary.registry, ledger_names, say_registry)
    say_checks = SectionLocalizer(language, "must-hold", data.names)
    check_blocks = must_hold.build_blocks(data.must_hold, summary.answer, say_checks)
    outcome_blocks = transactions.build_blocks(data.transactions, SectionLocalizer(language, "interop", data.names))
    opens_checks = reader == "engineer" or summary.verdict != "holds"
    return (
        diagram.build_section(data.diagram, language, may_open=opens_checks),
        PageSection("steps", say("steps"), _build_step_blocks(data, step_lines, say)),
        PageSection("fit", say("follows.title"), fit_blocks, is_open=True),
        PageSection("registry", say("registry.title"), registry_blocks, is_open=True),
        PageSection("interop", say("interop.title"), outcome_blocks),
        PageSection("links", say("links"), _build_link_blocks(summary.links, say), is_open=reader == "researcher"),
        PageSection("ledgers", say("each"), _build_ledger_blocks(data, ledger_page, say)),
        PageSection("must-hold", say("must-hold.title"), check_blocks, is_open=opens_checks),
        PageSection("reproduce", say("reproduce.title"), _build_reproduce_blocks(data, say), on_paper=False),
    )


def _build_step_blocks(data: LedgersData, lines: Sequence[StepLine], say: SectionLocalizer) -> Iterator[Block]:
    if not lines:
        return
    if refused_count := sum(line.tone == "refused" for line in lines):
        yield SectionFinding(say("steps-finding", count=len(lines), refused=refused_count))
    else:
        yield SectionFinding(say("steps-none-refused"))
    if open_count := sum(line.tone == "open" for line in lines):
        yield SectionFinding(say("steps-open", count=open_count))
    yield say.build_table(
        "steps",
        say("steps"),
        range(len(lines)),
        head_number=lambda index: str(lines[index].number or index + 1),
        head_when=lambda index: StyledText(say.localize(lines[index].when), "time"),
        head_what=lambda index: data.steps[index].caption,
        head_where=lambda index: _format_direction(say, *data.steps[index].ledgers),
        head_result=lambda index: build_badge(
            _TONES[lines[index].tone], TextWithCaveats(say.localize(data.steps[index].outcome))
        ),
    )


def _format_direction(say: SectionLocalizer, sender: str, *receivers: str) -> str:
    return say("from-to", sender=sender, receiver=say.join_list(receivers)) if receivers else sender


def _build_link_blocks(links: Sequence[LinkMeasured], say: SectionLocalizer) -> Iterator[Block]:
    """Yield a table of the metrics for each direction of each link between ledgers, or nothing without packets."""
    sent_count = sum(link.sent for link in links)
    if not sent_count:
        return
    recognised_count = sum(link.recognised for link in links)
    yield SectionFinding(say("links-finding", count=recognised_count, total=sent_count))

    unmeasured = say("not-measured")
    yield say.build_table(
        "links",
        say("links"),
        links,
        head_direction=lambda link: _format_direction(say, link.sender, link.receiver),
        head_recognised=lambda link: _describe_recognised(link, say) if link.answered else unmeasured,
        head_weakest=lambda link: _describe_layers(link, say),
        head_time=lambda link: _describe_crossing_time(link, say) if link.crossing_us else unmeasured,
        head_trust=lambda link: _describe_trust(link, say),
        head_gap=lambda link: say("licences", count=link.legal_gap) if link.answered else unmeasured,
    )
    yield Paragraph(say("links-note"), "note")


def _describe_recognised(link: LinkMeasured, say: SectionLocalizer) -> Content:
    """Say how many of the packets that the receiving ledger answered took effect, and how many got no answer."""
    share = say.format_percentage(Fraction(link.recognised, link.answered))
    unanswered_count = link.sent - link.answered
    unanswered = say("unanswered", count=unanswered_count) if unanswered_count else ""
    return add_notes(say("of", count=link.recognised, total=link.answered), share, unanswered)


def _describe_layers(link: LinkMeasured, say: SectionLocalizer) -> Content:
    """Name the weakest layer of interoperability, and below it say how many packets passed each layer."""
    reached_layers = [counts for counts in link.layers if counts.reached]
    if not reached_layers:
        return say("not-measured")

    if link.weakest_layer is None:
        weakest = say("none-weak" if len(reached_layers) == len(link.layers) else "no-score")
    else:
        weakest = say(f"interop.{link.weakest_layer}")
    notes = [
        say("layer", layer=say(f"interop.{counts.layer}"), count=counts.passed, total=counts.reached)
        for counts in reached_layers
    ]
    return add_notes(weakest, *notes)


def _describe_crossing_time(link: LinkMeasured, say: SectionLocalizer) -> Content:
    """Give the mean time that a packet takes to cross the link, and below it the time of each stage."""
    stages = [
        say("part", part=say(stage.replace(" ", "-")), time=say.length(duration_us))
        for stage, duration_us in link.crossing_us.items()
    ]
    return add_notes(say.length(sum(link.crossing_us.values())), *stages)


def _describe_trust(link: LinkMeasured, say: SectionLocalizer) -> Content:
    """Say how many must collude to deceive the receiver, and how many offices can stop the link."""
    return add_notes(
        say("to-lie-notaries" if link.proof == "notaries" else "to-lie", count=link.fewest_to_lie),
        say("by-lock") if link.proof == "hash-lock" else "",
        say("to-stop", count=link.fewest_to_stop),
    )


def _build_ledger_blocks(data: LedgersData, ledger_page: str | None, say: SectionLocalizer) -> Iterator[Block]:
    """Yield a table of the ledgers. Each name links to the file `ledger_page` in that ledger's folder, if given."""

    def link_to_ledger(name: str) -> Content:
        return Link(name, f"{FOLDER}/{quote(name)}/{ledger_page}") if ledger_page else name

    ledgers = data.summary.ledgers
    verdicts = {lane.name: ledger.verdict for lane, ledger in zip(data.lanes, ledgers, strict=True)}
    yield SectionFinding(say.sentences(*(say("uses", ledger=ledger.name, model=ledger.protocol) for ledger in ledgers)))
    yield say.build_table(
        "ledgers",
        say("each"),
        data.lanes,
        head_ledger=lambda lane: link_to_ledger(lane.name),
        head_offices=lambda lane: say.join_list(map(say.localize, lane.offices)),
        head_promise=lambda lane: lane.fault_tolerance,
        head_own_checks=lambda lane: build_badge(verdicts[lane.name], say(f"verdict.{verdicts[lane.name]}")),
    )
    if ledger_page:
        yield Paragraph(say("own-pages"), "note")


def _build_reproduce_blocks(data: LedgersData, say: SectionLocalizer) -> Iterator[Block]:
    yield SectionFinding(say("again-finding", seed=str(data.summary.made_from.seed)))
    yield from reproduce.build_command_blocks(data.command, data.file, say)
    yield DescriptionList([(say("reproduce.trace"), Code(data.summary.trace_sha256, "hash"))], "rows")
