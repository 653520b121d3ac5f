"""States what an expectation requires, unless its author gave a `say`.

    While "cable-cut" lasts, IP Australia makes exactly 0 entries final.

The words are in the catalogue's section `required`.
"""

from fractions import Fraction
from typing import Final, assert_never

from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.reading.figures import decimal_text, format_duration, rate_text, share_text, size_text
from ipchain.scenario.sections.expectations import (
    AGREE_AFTER_FAULTS,
    ANY_GUARANTEE,
    BREACHES,
    NEVER,
    Always,
    AtEnd,
    Decision,
    Eventually,
    Expectation,
    Limit,
    Outcome,
    Power,
)
from ipchain.scenario.sections.following import Fits
from ipchain.scenario.sections.law_expectations import DealEnds, LegalEffect, Owed, RanksFrom, ReadBy, Settles
from ipchain.scenario.sections.metric_words import ANY_METRIC, PAID
from ipchain.sentences.amounts import Unit, in_currency
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("required")


def requirement(one: Expectation, names: Names) -> str:
    """What must hold, with a full stop, in the language of `names`."""
    what = _clause(one, names)
    if one.ledger and not isinstance(one.check, Outcome):
        what = _say("on-ledger", ledger=one.ledger, what=what)
    return _say("sentence", what=what).text(names.language)


def promise_of(guarantee: str) -> Sentence:
    """What a built-in guarantee promises, with a full stop."""
    if f"promise-{guarantee}" in _say:
        return _say(f"promise-{guarantee}")
    return _say("sentence", what=_say("at-every-moment", what=ANY_GUARANTEE[guarantee]))


def _clause(one: Expectation, names: Names) -> Sentence:
    check = one.check
    match check:
        case Always():
            return _in_window(one, _always(one, check.guarantee))
        case Outcome():
            return _in_window(one, _outcome(one, check))
        case Eventually():
            return _eventually(one, _goal(check, names))
        case AtEnd():
            return _say("at-the-end", what=_at_end(check, names))
        case Limit():
            return _in_window(one, _limit(check, names))
        case Decision():
            return _say(f"decided-{check.outcome}", proposal=check.proposal)
        case Power():
            return _power(check, names)
        case Fits():
            return _fits(check)
        case LegalEffect():
            return _effect(check, names)
        case DealEnds():
            return _say(f"deal-{check.ending}", deal=check.deal)
        case Settles():
            return _settles(check, names)
        case RanksFrom(right, day, office):
            return _say(
                "ranks-from-at" if office else "ranks-from",
                right=right,
                day=str(day),
                office=names.office(office or ""),
            )
        case Owed(by, to, exactly):
            creditor = names.party(to) if to in names.parties else names.office(to)
            return _say("owed", by=names.party(by), to=creditor, amount=in_currency(*exactly))
        case ReadBy():
            return _say(
                "read-by" if check.readers else "read-by-none", step=check.step, offices=names.of_offices(check.readers)
            )
        case _:
            assert_never(check)


def _in_window(one: Expectation, what: Sentence) -> Sentence:
    if one.during is not None:
        return _say("while", name=one.during, what=what)
    if one.after is not None:
        return _say("once-begun" if one.after_edge == "starts" else "once-over", name=one.after, what=what)
    return _say("outside-faults", what=what) if one.outside_faults else what


def _always(one: Expectation, guarantee: str) -> Sentence:
    if one.kind == "violates":
        return _say("breaks", what=ANY_GUARANTEE[guarantee])
    if one.kind == "never":
        breaches = {broken: BREACHES[event] for event, broken in NEVER.items()}
        return _say("never", what=breaches[guarantee])
    if guarantee not in ANY_GUARANTEE:
        meaning = ANY_GUARANTEE[guarantee]
        return _say("plugin-unnamed", name=guarantee) if meaning == guarantee else _say("plugin", what=meaning)
    if guarantee == AGREE_AFTER_FAULTS and one.within_us is not None:
        return _say("agree-within", time=format_duration(one.within_us))
    return _say("at-every-moment", what=ANY_GUARANTEE[guarantee])


def _outcome(one: Expectation, check: Outcome) -> Sentence:
    key = f"ends-{check.outcome}"
    what = _say(key if key in _say else "ends-as", step=check.step, word=check.outcome)
    if check.because:
        what = _say("because", what=what, code=check.because)
    if one.within_us is None:
        return what
    if one.after is None:
        return _say("within-of-handing-in", what=what, time=format_duration(one.within_us))
    key = "within-of-start" if one.after_edge == "starts" else "within-of-end"
    return _say(key, what=what, name=one.after, time=format_duration(one.within_us))


def _eventually(one: Expectation, what: Sentence) -> Sentence:
    if one.within_us is None:
        return _in_window(one, _say("sooner-or-later", what=what))
    if one.after is None:
        return _say("within-of-handing-in", what=what, time=format_duration(one.within_us))
    key = "soon-after-start" if one.after_edge == "starts" else "soon-after-end"
    return _say(key, what=what, name=one.after, time=format_duration(one.within_us))


def _goal(check: Eventually, names: Names) -> Sentence:
    is_all = set(check.offices) == set(names.offices)
    offices = (_say("all-offices"),) if is_all else names.of_offices(check.offices)
    match check.what:
        case "same_ledger":
            return _say("same-ledger", offices=offices)
        case "leader":
            return _say("somebody-leads") if is_all else _say("leads", offices=offices)
        case "entry":
            return _say("entry-final", entry=check.entry, offices=offices)
        case "evidence":
            assert check.against is not None, check
            key = "proven-by-all" if check.least == len(check.offices) else "proven"
            lied = _say("voted-twice" if check.offence == "double-vote" else "said-two-things")
            return _say(key, count=check.least, liar=names.office(check.against), lied=lied)
        case _:
            assert_never(check.what)


def _at_end(check: AtEnd, names: Names) -> Sentence:
    if check.office is not None:
        return _say("runs" if check.state == "up" else "runs-not", office=names.office(check.office))
    facts = []
    if check.owner is not None:
        facts.append(_say("belongs", party=names.party(check.owner)))
    if check.licensees is not None:
        parties = tuple(names.party(party) for party in check.licensees)
        facts.append(_say("licensed", parties=parties) if parties else _say("no-licensee"))
    if check.status is not None:
        facts.append(_say("has-status", state=check.status))
    if check.owner_in_law is not None:
        facts.append(_say("belongs-in-law", party=names.party(check.owner_in_law)))
    if check.classes is not None:
        facts.append(_say("has-classes", classes=check.classes) if check.classes else _say("no-class"))
    if check.pledgees is not None:
        parties = tuple(map(names.party, check.pledgees))
        facts.append(_say("pledged", parties=parties) if parties else _say("no-pledgee"))
    if check.lost_from is not None:
        facts.append(_say("lost-from", day=check.lost_from.isoformat()))
    if check.last_day is not None:
        facts.append(_say("no-last-day") if check.last_day == "unknown" else _say("last-day", day=str(check.last_day)))
    where = (_say("all-offices"),) if set(check.at_offices) == set(names.offices) else tuple(check.at_offices)
    return _say("right-at", right=check.right, where=where, facts=tuple(facts))


def _limit(check: Limit, names: Names) -> Sentence:
    if check.metric == "final_entries" and check.at_office is not None and check.stat == "total":
        return _say("makes-entries", office=names.office(check.at_office), bound=_bounds(check))
    return _say("figure-is", what=figure_of(check, names), bound=_bounds(check))


def figure_of(check: Limit, names: Names) -> Sentence:
    """The figure that a limit bounds, as a noun."""
    is_plugin = ANY_METRIC[check.metric].is_plugin
    what = _say("plugin-metric", name=check.metric) if is_plugin else _say(f"metric-{check.metric}")
    if check.of:
        what = _say("for-verb", what=what, verb=check.of)
    # A total or a mean is the metric itself; a percentile must be named.
    is_one_sample = check.at_office is not None and check.metric in PAID
    if not is_one_sample and not (check.stat == ANY_METRIC[check.metric].stat and check.stat in {"mean", "total"}):
        what = _say("stat-of", figure=what, stat=_say(f"stat-{check.stat}"))
    if check.at_office is not None:
        what = _say("at-office", what=what, office=names.office(check.at_office))
    return what


def _bounds(check: Limit) -> Sentence:
    if check.of_before:
        key, share = ("at-most-before", check.high) if check.low is None else ("at-least-before", check.low)
        return _say(key, share=share_text(share or Fraction(0)))
    unit = ANY_METRIC[check.metric].unit
    low, high = ("" if bound is None else figure(bound, unit) for bound in (check.low, check.high))
    if low and high:
        return _say("exactly", low=low) if check.low == check.high else _say("between", low=low, high=high)
    if low:
        return _say("at-least" if check.low_included else "above", low=low)
    return _say("at-most" if check.high_included else "below", high=high)


def _power(check: Power, names: Names) -> Sentence:
    facts = []
    if check.veto_players is not None:
        offices = names.of_offices(check.veto_players)
        facts.append(_say("blocks-alone", offices=offices) if offices else _say("nobody-blocks"))
    if check.max_share is not None:
        facts.append(_say("largest-share", share=share_text(check.max_share)))
    if check.min_to_block is not None:
        facts.append(_say("fewest-block", count=check.min_to_block))
    if check.min_to_decide is not None:
        facts.append(_say("fewest-decide", count=check.min_to_decide))
    if check.min_share is not None:
        facts.append(_say("least-share", share=share_text(check.min_share)))
    if check.min_behind is not None:
        facts.append(_say("least-behind", share=share_text(check.min_behind)))
    if check.min_liars is not None:
        facts.append(_say("fewest-liars", count=check.min_liars))
    key = "for-every-decision" if check.decision is None else "for-decision"
    return _say(key, decision=check.decision, facts=tuple(facts))


def _fits(check: Fits) -> Sentence:
    low, high = (check.at_least, check.at_most) if check.exactly is None else (check.exactly, check.exactly)
    bound = _bounds(Limit("followed", "mean", low=low, high=high))
    fit = _say("fits", sender=check.decisions_of, receiver=check.at, bound=bound)
    return _say("for-decision", decision=check.decision, facts=(fit,)) if check.decision else fit


def _effect(check: LegalEffect, names: Names) -> Sentence:
    answers = {
        "effect-has": check.has,
        "effect-has-none" if check.has else "effect-has-not": check.has_not,
        "effect-unknown": check.unknown,
    }
    facts = [_say(key, offices=names.of_offices(offices)) for key, offices in answers.items() if offices]
    if check.coverage is not None:
        facts.append(_say("effect-coverage", share=share_text(check.coverage)))
    for office, days in check.gap_days:
        facts.append(_say("effect-gap" if days else "effect-at-once", office=names.office(office), days=days))
    return _say("effect-of", step=check.step, facts=tuple(facts))


def _settles(check: Settles, names: Names) -> Sentence:
    facts = [
        _say("settles-after" if days else "settles-at-once", office=names.office(office), days=days)
        for office, days in check.days
    ]
    if check.open_at:
        facts.append(_say("settles-open", offices=names.of_offices(check.open_at)))
    return _say("settles", right=check.right, facts=tuple(facts))


def figure(value: Fraction, unit: Unit) -> str:
    """A bound in the unit of its metric, as a scenario file writes it."""
    match unit:
        case "time":
            return format_duration(int(value))
        case "share":
            return share_text(value)
        case "per second":
            return rate_text(value) if value else "0"
        case "bytes":
            return size_text(value)
        case "entries" | "count" | "kappa":
            return decimal_text(value)
