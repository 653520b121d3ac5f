"""The legal section: each act's effect at each office with its source, and tables of statuses, claims and conflicts."""

from collections.abc import Iterator, Sequence
from datetime import date
from fractions import Fraction
from typing import Final

from msgspec.structs import replace

from ipchain.report.data.legal import ActShown, EffectRow, GroundShown, LegalShown, LifeRow
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Details,
    Finding,
    Heading,
    Marked,
    Paragraph,
    Table,
    add_notes,
    badge,
)
from ipchain.report.page.words import quoted
from ipchain.report.page.writer import SectionLocalizer
from ipchain.rights.legal_effect import ENDS, FLAWS, standing_of
from ipchain.rights.legal_profile import Term
from ipchain.scenario.reading.figures import term_text
from ipchain.scenario.yaml.values import legal_term
from ipchain.sentences.citation import with_article
from ipchain.sentences.localized import LocalizedText

MOST_ROWS: Final = 60
"""Rows of one table on the page; `data/dossier.json` has all."""

ANSWERS: Final = {
    "yes": ("has-effect", "good"),
    "no": ("no-effect", "none"),
    "unknown": ("unknown-effect", "not-tested"),
}
"""By answer, the key of its word and its tone."""

ENDING_TONES: Final = {"completed": "good", "failed": "wait", "half-done": "stop", "open": "not-tested"}

_NO_SOURCE: Final = frozenset({"General knowledge", "Invented"})
"""Source labels that mean that no source was read."""

_WITH_REFUSAL: Final = frozenset({"refused-yet-by-contract", "office-refused"})
_OF_EXTENSIONS: Final = frozenset({"protected", "not-registered-yet", "office-refused", "not-answered", "right-ended"})
"""Reasons that lie in the office's own answer; on which route it was asked does not matter."""


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Nothing where no act, no deal, no claim, no conflicting marks and no opposition was seen."""
    legal = run.legal
    if legal is None:
        return
    if not (
        legal.acts or legal.deals or legal.claims or legal.coexisting or any(one.opposed_while for one in legal.lives)
    ):
        return
    acts = sorted(legal.acts, key=lambda act: act.verb == "extend")
    # The finding names the act with the least reach. A refused act has no effect anywhere, which is no news.
    entered = [act for act in acts if not act.refused]
    least = min(entered or acts, key=lambda act: (_reach(act), -len(act.rows)), default=None)
    yield Finding(_finding(legal, least, say))
    yield Paragraph(say("says"), "note")
    for number, act in enumerate(acts, 1):
        yield _act(act, f"legal-act-{number}", say, is_open=act is least)
    if legal.left_out:
        yield Paragraph(say("acts-left-out", count=legal.left_out), "note")
    if legal.deals:
        yield from _deals(legal, say)
    if legal.coexisting:
        yield from _titled(_coexisting(legal, say), _both_stand(legal, say), say("coexisting-note"), say)
    if legal.lives:
        yield from _titled(_settled(legal.lives, say), _when_opposed(legal.lives, say), say("settled-note"), say)
    if legal.claims:
        yield from _titled(_claims(legal, say), _claims_kept(legal, say), say("claims-note"), say)
    if legal.true_conflicts or legal.refused_for_conflict:
        yield from _titled(_conflicts(legal, say), _conflicts_noticed(legal, say), say("conflicts-note"), say)
    if legal.day is not None:
        yield Paragraph(say("as-of", day=say.date(legal.day)), "note")
    yield Paragraph(say("not-advice"), "note")


def _finding(legal: LegalShown, least: ActShown | None, say: SectionLocalizer) -> str:
    if least is not None:
        doubted = sum(row.is_unverified for row in least.rows)
        return say.sentences(
            say("least", step=least.step, has=len(least.has), of=len(least.rows), share=say.share(_reach(least))),
            say("stolen") if least.contestable else "",
            say("doubted", count=doubted) if doubted else "",
        )
    if legal.coexisting:
        return _both_stand(legal, say)
    if legal.claims:
        return _claims_kept(legal, say)
    return _when_opposed(legal.lives, say) if legal.lives else say("nothing-recorded")


# ---- one act ------------------------------------------------------------------------------------


def _reach(act: ActShown) -> Fraction:
    return Fraction(len(act.has), len(act.rows))


def _act(act: ActShown, anchor: str, say: SectionLocalizer, *, is_open: bool) -> Details:
    def offices(answer: str) -> str:
        return say.offices(row.office for row in act.rows if row.has_effect == answer) or say("nowhere")

    covers = say(
        "covers",
        has=len(act.has),
        of=len(act.rows),
        share=say.share(_reach(act)),
        where=offices("yes"),
        without=offices("no"),
        unknown=offices("unknown"),
    )
    table = say.table(
        anchor,
        act.say,
        act.rows,
        attributes=lambda _: {"class": "told"},
        head_office=lambda row: say("office-code", office=say.office(row.office), code=row.office),
        head_effect=lambda row: (badge(*answer_of(act, row, say)), say.doubt(confidence_of(row))),
        head_since=lambda row: say("no-day") if row.since is None else say.date(row.since),
        head_gap=lambda row: _gap(row, say),
        head_why=lambda row: add_notes(
            _reason(row, say),
            row.effect and say("class-is", kind=_value(row.effect, say)),
            *_grounds(row, say),
        ),
    )
    facts = Paragraph(say.sentences(*_facts(act, say)), "note")
    return Details(add_notes(act.say, covers), (facts, table), "inner on-paper", is_open, summary_id=anchor)


def _facts(act: ActShown, say: SectionLocalizer) -> Iterator[str]:
    office = say.office(act.recorded_at)
    if act.verb == "extend":
        yield say("asked-for", office=office, day=say.date(act.contract_on))
        return
    yield say("contract-of", day=say.date(act.contract_on))
    if act.entered_on is not None:
        yield say("entered-at", office=office, day=say.date(act.entered_on))
    if act.contestable:
        yield say("stolen")
    if act.stopped_at:
        yield say("stopped-by-order", offices=say.offices(act.stopped_at))
    if act.refused is not None:
        yield say("refused-at", office=office, reason=say.said(act.refused))
    if act.exclusive:
        yield say("exclusive")
    if act.conflicts:
        yield say("collides", steps=say.list(act.conflicts))


def confidence_of(row: EffectRow) -> str:
    """The weakest confidence among the grounds of an answer."""
    given = {ground.confidence for ground in row.grounds}
    return next((word for word in ("unverified", "inferred", "secondary") if word in given), "verified")


def answer_of(act: ActShown, row: EffectRow, say: SectionLocalizer) -> tuple[str, str]:
    """The tone and the word for the act's effect at the office. One signed with a stolen key is never shown as safe."""
    if act.contestable and row.has_effect == "yes":
        return "wait", say("legal.contestable-effect")
    if (standing := standing_of(row.has_effect, row.reason)) in {"ended", "contested"}:
        return "stop" if standing == "ended" else "wait", say(f"legal.{standing}-effect")
    key, tone = ANSWERS[row.has_effect]
    return tone, say(f"legal.{key}")


def _gap(row: EffectRow, say: SectionLocalizer) -> str:
    if row.gap_days is None:
        return say("no-day")
    if row.held_us is None:
        return say.number(row.gap_days)
    return say("days-and-time", days=row.gap_days, time=say.length(row.held_us))


def _reason(row: EffectRow, say: SectionLocalizer) -> str:
    facts = dict(row.facts)
    if "term" in facts:
        facts["term"] = _value(facts["term"], say)
    if "on" in facts:
        facts["on"] = say.date(date.fromisoformat(facts["on"]))
    if row.refusal is not None:
        facts["refusal"] = say.said(row.refusal)
    if row.reason not in _WITH_REFUSAL:
        facts.pop("refusal", None)
    reason = say(row.reason, **facts)
    if row.reason in {*_OF_EXTENSIONS, *ENDS, *FLAWS} or row.route == "own":
        return reason
    if row.route == "elsewhere":
        return say.sentences(say("entered-elsewhere"), reason)
    return say.sentences(say("international-entry-counts") if row.has_effect == "yes" else "", reason)


def _grounds(row: EffectRow, say: SectionLocalizer) -> list[str]:
    """The facts of the office's file behind an answer. A forged or ended entry needs none."""
    if not row.grounds and row.reason not in {*ENDS, *FLAWS}:
        return [say("no-leaf")]
    return [_ground(ground, say) for ground in row.grounds]


def _ground(ground: GroundShown, say: SectionLocalizer) -> str:
    key = leaf_key(ground.leaf)
    # "none" is a word of two lists: no opposition here, no effect of an entry elsewhere.
    is_unopposable = key == "leaf-opposition-mode" and ground.value == "none"
    source: str = quoted(with_article(ground.source, ground.article))
    if ground.borrowed_from:
        source = say("citation.of-other-kind", source=source, kind=ground.borrowed_from)
    return say(
        "rests-on",
        leaf=say(key),
        value=say("no-opposition") if is_unopposable else _value(ground.value, say),
        source=say("no-source") if ground.source in _NO_SOURCE else source,
        day=say.date(ground.as_of),
        confidence=say(ground.confidence),
    )


def leaf_key(path: str) -> str:
    """The key of the name of a leaf of an office's file. It leaves out the kind of right."""
    parts = path.replace("_", "-").split(".")
    return "-".join(("leaf", *(parts[2:] if parts[0] == "registers" else parts[:2])))


def _value(value: str, say: SectionLocalizer) -> str:
    """A value of an office's file: a word of a list, a length of time, or a number."""
    key = value.replace("_", "-") or "no-class"
    if say.has(key):
        return say(key)
    term = legal_term(value)
    return say.units(term_text(term)) if isinstance(term, Term) else value


# ---- the other tables ---------------------------------------------------------------------------


def _deals(legal: LegalShown, say: SectionLocalizer) -> Iterator[Block]:
    def step(name: str, outcome: str, reason: LocalizedText | None) -> str:
        if outcome and reason is not None:
            return say("step-refused", step=name, reason=say.said(reason))
        return say("step-final" if outcome else "step-open", step=name)

    whole, of = legal.whole_deals
    yield Heading(say("deals"), "legal-deals")
    if of:
        yield Paragraph(say("whole-deals", whole=whole, of=of, share=say.share(Fraction(whole, of))))
    yield say.table(
        "legal-deals",
        say("deals"),
        legal.deals,
        head_deal=lambda deal: AuthorText(deal.deal),
        head_ending=lambda deal: badge(ENDING_TONES[deal.ending], say(deal.ending)),
        head_steps=lambda deal: add_notes("", *(step(*one) for one in deal.steps)),
    )
    yield Paragraph(say("deals-note"), "note")


def _titled(table: Table, finding: str, note: str, say: SectionLocalizer) -> Iterator[Block]:
    """A table of plain texts with its first rows. An author's name leads each row; the note counts those left out."""
    rows = [(AuthorText(str(name)), *(Marked(str(cell)) for cell in cells)) for name, *cells in table.rows[:MOST_ROWS]]
    if more := len(table.rows) - len(rows):
        note = say.sentences(note, say("page.more-left-out", count=more, file="data/dossier.json"))
    yield Heading(table.caption, table.id)
    yield Paragraph(finding)
    yield replace(table, rows=rows, styles=("line",), attributes=())
    yield Paragraph(note, "note")


def _both_stand(legal: LegalShown, say: SectionLocalizer) -> str:
    return say("both-stand", offices=say.list(sorted({one.office for one in legal.coexisting})))


def _coexisting(legal: LegalShown, say: SectionLocalizer) -> Table:
    return say.table(
        "legal-coexisting",
        say("coexisting"),
        legal.coexisting,
        head_words=lambda one: one.words,
        head_office=lambda one: say.office(one.office),
        head_earlier_mark=lambda one: one.earlier,
        head_later_mark=lambda one: one.later,
        head_common_classes=lambda one: ", ".join(map(str, one.classes)),
    )


def _when_opposed(lives: Sequence[LifeRow], say: SectionLocalizer) -> str:
    pending = say.list(sorted({life.office for life in lives if life.opposed_while == "pending"}))
    protected = say.list(sorted({life.office for life in lives if life.opposed_while == "protected"}))
    return (
        say("opposed-differs", pending=pending, protected=protected) if pending and protected else say("settled-says")
    )


def _settled(lives: Sequence[LifeRow], say: SectionLocalizer) -> Table:
    def dated(day: date, life: LifeRow) -> str:
        return say("with-doubt", fact=say.date(day)) if life.confidence == "unverified" else say.date(day)

    return say.table(
        "legal-settled",
        say("settled"),
        lives,
        head_right=lambda life: life.right,
        head_office=lambda life: say.office(life.office),
        head_opposition=lambda life: _opposition(life, say),
        head_protected=lambda life: dated(life.protected_on, life) if life.protected_on else say("no-day"),
        head_settled=lambda life: dated(life.settled_on, life) if life.settled_on else say("still-open"),
        head_days=lambda life: say("no-day") if life.days is None else say.number(life.days),
        head_opposed=lambda life: say(f"while-{life.opposed_while}" if life.opposed_while else "not-opposed"),
        head_status=lambda life: say.status(life.state),
    )


def _opposition(life: LifeRow, say: SectionLocalizer) -> str:
    confidence = say(life.confidence)
    if life.mode == "none":
        return say("opposition-none", confidence=confidence)
    window = _value(life.window, say) if life.window else say("no-stated-end")
    return say("opposition-pre" if life.mode == "pre" else "opposition-post", window=window, confidence=confidence)


def _claims_kept(legal: LegalShown, say: SectionLocalizer) -> str:
    kept, of = legal.surviving_claims
    return say("claims-kept", kept=kept, of=of, share=say.share(Fraction(kept, of))) if of else say("no-claim-in-time")


def _claims(legal: LegalShown, say: SectionLocalizer) -> Table:
    return say.table(
        "legal-claims",
        say("claims"),
        legal.claims,
        head_claim=lambda claim: claim.step,
        head_office=lambda claim: say.office(claim.office),
        head_first=lambda claim: say.date(claim.first_filed_on),
        head_last_day=lambda claim: say.date(claim.last_day),
        head_asked=lambda claim: say.date(claim.asked_on),
        head_judged=lambda claim: say.date(claim.judged_on),
        head_margin=lambda claim: say.number(claim.margin_days),
        head_result=lambda claim: say("claim-kept" if claim.taken else "claim-lost"),
    )


def _conflicts_noticed(legal: LegalShown, say: SectionLocalizer) -> str:
    true = len(legal.true_conflicts)
    return say.sentences(
        say("conflicts-noticed", noticed=legal.noticed, of=true) if true else say("no-true-conflict"),
        say("false-rejections", false=len(legal.false_rejections), of=len(legal.refused_for_conflict)),
    )


def _conflicts(legal: LegalShown, say: SectionLocalizer) -> Table:
    return say.table(
        "legal-conflicts",
        say("conflicts"),
        legal.true_conflicts,
        head_later=lambda pair: pair[0],
        head_earlier=lambda pair: pair[1],
        head_noticed=lambda pair: say("stopped" if pair[0] in legal.refused_for_conflict else "entered-and-flagged"),
    )
