"""The sentences of advice, for the sheet and the terminal alike."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Final

from ipchain.experiment.advice.advice import Advice, Close, Result
from ipchain.experiment.advice.replays import name_of
from ipchain.scenario.needs.model import MOST_VALIDATORS, PREFERRED
from ipchain.scenario.needs.rules import spelled_out
from ipchain.scenario.needs.table import NEEDS, Counted, Noticed, Tried, Voted, advice_sentence
from ipchain.scenario.needs.trials import LONGEST_WAIT_US
from ipchain.sentences.amounts import Amount, Unit, number
from ipchain.sentences.sentence import Count, Sentence

_MOST_FACTS: Final = 3
_WITH_PLATFORMS: Final = ("raft", "authority", "pbft", "tendermint")


def headline(advice: Advice) -> Sentence:
    """The first line: the recommendation, or which needs conflict."""
    if advice.fits:
        register = advice.register.choice.removesuffix("-witness")
        model = register.removesuffix("-linked")
        key = f"keep-{register}" if model == "hub" else "keep-ledger" if model == register else "keep-linked"
        keep = advice_sentence(key, model=name_of(model))
        if advice.validators and model != "hub":
            keep = advice_sentence("keep-validators", keep=keep, count=len(advice.validators))
        if register != advice.register.choice:
            keep = advice_sentence("keep-witness", keep=keep)
        rule = advice.decisions.choice
        return advice_sentence(
            "choose", keep=keep, decide=name_of(rule) if spelled_out(rule) else advice_sentence(f"decide-{rule}")
        )
    conflicts = (tuple(asked(advice, need) for need in one.conflict) for one in (advice.register, advice.decisions))
    clauses = tuple(advice_sentence("conflict" if needs[1:] else "unmet", needs=needs) for needs in conflicts if needs)
    return advice_sentence("nothing-fits", conflicts=clauses)


def asked(advice: Advice, need: str) -> Sentence:
    """A need as the file states it; the name of its figure if the file does not."""
    return NEEDS[need].said(advice.needs[need]) if need in advice.needs else advice_sentence(f"figure-{need}")


def tried(advice: Advice, need: str) -> Sentence:
    """A need together with the one that sharpens it."""
    also = next((name for name in advice.needs if NEEDS[name].sharpens == need), None)
    return (
        advice_sentence("sharpened", need=asked(advice, need), also=asked(advice, also))
        if also
        else asked(advice, need)
    )


def facts(advice: Advice) -> list[tuple[Sentence, Sentence]]:
    """What a reader must know beside the first line, each with its label."""
    register, found = advice.register, []
    if close := (*register.close, *advice.decisions.close):
        found.append(
            (advice_sentence("label-close"), advice_sentence("close", figures=tuple(_close(one) for one in close)))
        )
    if not register.choice and (names := left_out(advice)):
        found.append((advice_sentence("label-left-out"), advice_sentence("note-left-out", names=names)))
    if not advice.fits and (other := register.choice or advice.decisions.choice):
        key = "register-fits" if register.choice else "decisions-fit"
        found.append((advice_sentence("label-rest"), advice_sentence(key, name=name_of(other))))
    if (best := register.chosen) and best.remedies:
        remedies = tuple(advice_sentence(f"remedy-{one}") for one in best.remedies)
        found.append(
            (advice_sentence("label-only-if"), advice_sentence("only-if", name=name_of(best.name), remedies=remedies))
        )
    if missed := tuple(tried(advice, one.need) for one in register.rows[0].results if one.reason):
        key = "central-misplaced" if _is_misplaced(advice) else "central-fails"
        found.append(
            (
                advice_sentence("label-central"),
                advice_sentence(key, needs=missed, largest=advice.central or advice.largest),
            )
        )
    if others := tuple(name_of(row.name) for row in register.rows if row.fits and row is not best):
        key = "also-fits-central" if register.choice in {"hub", "hub-witness"} else "also-fits"
        found.append((advice_sentence("label-also"), advice_sentence(key, names=others)))
    return [*found[:_MOST_FACTS], *_platforms(register.choice.partition("-")[0])]


def _platforms(model: str) -> Iterator[tuple[Sentence, Sentence]]:
    if model in _WITH_PLATFORMS:
        yield (
            advice_sentence("label-platforms"),
            advice_sentence("platforms", name=name_of(model), platforms=advice_sentence(f"platforms-{model}")),
        )
    elif model:
        yield advice_sentence("label-platforms"), advice_sentence("no-platform", name=name_of(model))


def _is_misplaced(advice: Advice) -> bool:
    """True if one central database is out for no other reason than that its office is cut off."""
    missed = {one.need for one in advice.register.rows[0].results if one.reason} - {"rewrite_noticed"}
    is_cut_off = (advice.central or advice.largest) in advice.offices("cut_off")
    return is_cut_off and missed == {"cut_off"} and "region_goes_on" not in advice.needs


def _close(close: Close) -> Sentence:
    result = close.result
    bound = Amount(Fraction(result.bound or 0).limit_denominator(), _unit(result.need))
    return advice_sentence(
        "close-figure",
        name=name_of(close.name),
        figure=advice_sentence(f"figure-{result.need}"),
        value=shown(result),
        bound=bound,
    )


def changes(advice: Advice) -> Iterator[Sentence]:
    """What would change the choice."""
    walls = []
    for change in (*advice.register.changes, *advice.decisions.changes):
        need = NEEDS[change.need].said(change.value)
        if change.choice:
            yield advice_sentence("change", need=need, name=name_of(change.choice))
        else:
            walls.append(need)
    if walls:
        yield advice_sentence("walls", needs=tuple(walls))
    if not advice.register.changes and not advice.decisions.changes:
        yield advice_sentence("no-change")
    if advice.is_searched:
        yield advice_sentence("changes-range")


def unknown(advice: Advice) -> Iterator[Sentence]:
    """What the runs cannot tell."""
    yield advice_sentence("unknown-inputs")
    yield advice_sentence("unknown-faults" if "dishonest" in advice.needs else "unknown-how-often")
    yield advice_sentence("unknown-money")
    yield advice_sentence("unknown-size", size=f"{number(Fraction(advice.entry_bytes, 1000))} KB")
    if advice.bandwidth_bps and any(isinstance(NEEDS[name], Tried) for name in advice.needs):
        yield advice_sentence("unknown-lines", speed=f"{number(Fraction(advice.bandwidth_bps, 10**6))} Mbit/s")
    if isinstance(every_us := advice.needs.get("rewrite_noticed"), int):
        yield advice_sentence("unknown-witness", every=Amount(Fraction(every_us), "time"))
    if len(advice.filings) > MOST_VALIDATORS:
        yield advice_sentence("unknown-sample")
    if (rule := advice.decisions.chosen) and rule.fewest_to_decide:
        yield advice_sentence("unknown-turnout", count=rule.fewest_to_decide)
    if any(isinstance(NEEDS[name], Voted) for name in advice.needs):
        voters = {
            key: Amount(Fraction(value).limit_denominator(), "time" if key.endswith("_us") else "share")
            for key, value in advice.voters.items()
        }
        yield advice_sentence("unknown-voters", **voters)
    if not advice.fits:
        yield advice_sentence("unknown-other-rules" if advice.is_searched else "unknown-others")
    allowed_us = advice.needs.get("wait_in_trouble")
    troubles = [name for name in advice.needs if isinstance(need := NEEDS[name], Tried) and need.allowed != name]
    if allowed_us and not troubles:
        yield advice_sentence("unknown-no-trouble")
    elif isinstance(allowed_us, int) and allowed_us > LONGEST_WAIT_US:
        yield advice_sentence("unknown-long-waits", longest=LONGEST_WAIT_US)


def settings(advice: Advice) -> Iterator[Sentence]:
    """The validators of the choice, and its timers if they differ from the defaults."""
    if advice.validators and advice.register.choice.partition("-")[0] not in {"", "hub"}:
        yield advice_sentence("note-validators", offices=advice.validators)
    if (best := advice.register.chosen) and best.settings:
        yield advice_sentence("note-settings", settings=tuple(f"{key} {value}" for key, value in best.settings.items()))


def left_out(advice: Advice) -> tuple[Sentence, ...]:
    """The candidates that need more offices than there are."""
    names = [row.name.removesuffix("-witness") for row in advice.register.rows]
    kinds = ("", "-linked") if "hub-linked" in names else ("",)
    return tuple(name_of(model + kind) for kind in kinds for model in PREFERRED if model + kind not in names)


def shown(result: Result) -> Sentence:
    """A result in a word or a figure."""
    if result.reason not in {"", "misses"}:
        return advice_sentence(f"reason-{result.reason}")
    if isinstance(NEEDS.get(result.need), Noticed):
        return advice_sentence("noticed")
    if result.value is None:
        return advice_sentence("reason-not-known" if isinstance(NEEDS[result.need], Counted) else "does-not-apply")
    if (unit := _unit(result.need)) == "count":
        return advice_sentence("it-takes" if result.value != 1 else "one-blocks", count=result.value)
    return advice_sentence("amount", value=rounded(result.value, unit, result.bound))


def rounded(value: float, unit: Unit, bound: float | None = None) -> Amount:
    """To two significant digits, or as many more as keep it on its side of the bound."""
    side = bound is not None and ((value > bound) - (value < bound))
    for digits in range(1, 6):
        short = Fraction(f"{value:.{digits}e}")
        if not side or (short - Fraction(str(bound))) * side > 0:
            return Amount(short, unit)
    return Amount(Fraction(value), unit)


def _unit(need: str) -> Unit:
    """The unit of what is measured for a need."""
    row = NEEDS.get(need)
    if isinstance(row, Counted | Voted):
        return row.unit
    return "time" if isinstance(row, Tried) else "bytes"


def runs_made(advice: Advice) -> Sentence:
    """How many runs the advice rests on."""
    best = advice.register.chosen
    is_timed = best and any(isinstance(NEEDS[one.need], Tried) and one.value is not None for one in best.results)
    return advice_sentence("foot" if is_timed else "foot-one-seed", runs=Count(advice.runs), seed=advice.seed)
