"""A scenario, a word or an error in plain language: what `ipchain explain` prints.

    explain_scenario(load("cable-cut"))    who takes part, what happens when, what is checked
    explain_word("assign")                 what a word of the format means, and what it needs
    explain_code("E202")                   why an error is one, with a bad and a good example

Generated from the scenario and the vocabulary, never stored.

Not here: languages other than English.
"""

from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.errors import UsageError
from ipchain.names import Micros
from ipchain.problems import truncate
from ipchain.scenario.checking.left_out import left_out
from ipchain.scenario.checking.times import earliest_moments
from ipchain.scenario.completing.guarantees import built_in_guarantees
from ipchain.scenario.describing.error_pages import error_pages
from ipchain.scenario.describing.fit_forecast import describe_fits
from ipchain.scenario.describing.lexicon import Entry as WordEntry
from ipchain.scenario.describing.lexicon import alarms, lexicon, reasons
from ipchain.scenario.describing.vote_forecast import describe_ballots, describe_constitution, is_governed
from ipchain.scenario.loader import load_cells, text_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of, link_guarantees, validators_in_words
from ipchain.scenario.reading.figures import clock_text, decimal_text, format_duration, joined, number_word
from ipchain.scenario.sections.comparison import CellCoordinates, describe_comparison
from ipchain.scenario.sections.costs import clients_text, costs_text
from ipchain.scenario.sections.expectations import Always, Expectation
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.sections.steps import Load, Step
from ipchain.sentences.amounts import format_count
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.glossary import Sense, glossary, meanings
from ipchain.sentences.sentence import Count
from ipchain.suggestions import did_you_mean

_DECISIVE: Final = frozenset({"governance", "offices", "steps", "duration"})
"""The keys that can change the result of a vote."""


def describe_votes(scenario: Scenario) -> tuple[str, ...]:
    """Who can block and decide, and how the given ballots come out; nothing where the file says nothing about votes.

    In a comparison, the sentences stand below the variants they are about.
    """
    if scenario.compare is None:
        return _told(scenario)
    chosen: dict[CellCoordinates, CellCoordinates] = {}
    for cell in scenario.compare.cells:
        chosen.setdefault(tuple(one for one in cell.choice if one[0] in _DECISIVE), cell.choice)
    # The size was checked when the file was loaded.
    cells = load_cells(text_of(scenario, allow_large=True), chosen.values())
    told: list[str] = []
    for decisive, one in zip(chosen, cells, strict=True):
        sentences = _told(one)
        if decisive and sentences:
            told.append(f"With {', '.join(f'{key} {variant}' for key, variant in decisive)}:")
        told += sentences
    return tuple(told)


def _told(scenario: Scenario) -> tuple[str, ...]:
    if scenario.ledgers:
        own = (f"{part.ledger}: {sentence}" for part in ledgers_of(scenario) for sentence in _told(part))
        return (*own, *describe_fits(scenario))
    return (*describe_constitution(scenario), *describe_ballots(scenario)) if is_governed(scenario) else ()


_UNDER: Final = " " * 7
"""Indentation for steps that wait for another step."""


def explain(what: str) -> str:
    """The page of an error code, or what a word means. Raises UsageError for anything else, with the nearest."""
    if what.strip().upper() in error_pages():
        return explain_code(what)
    return explain_word(what)


def explain_scenario(scenario: Scenario) -> str:
    """A whole scenario in plain language."""
    parts = [
        "\n".join([scenario.title, *_who(scenario)]),
        "\n".join(_comparison(scenario)),
        "\n".join([*_holdings(scenario), *timeline(scenario), *_background_load(scenario), *_costs(scenario)]),
        "\n".join(describe_votes(scenario)),
        "\n".join(_checks(scenario)),
        "\n".join(as_sentence(one).en for one in left_out(scenario)),
    ]
    return "\n\n".join(part for part in parts if part) + "\n"


def _comparison(scenario: Scenario) -> Iterator[str]:
    if scenario.compare is not None:
        yield from describe_comparison(scenario.compare)
        yield f"What follows is the cell {scenario.compare.baseline.name}."


def timeline(scenario: Scenario) -> list[str]:
    """What happens when, one line each: steps with their moment or after the step before, faults with their end."""
    earliest = earliest_moments(scenario.steps)
    rows: list[tuple[Micros, int, int, str]] = []
    for number, step in enumerate(scenario.steps):
        moment = earliest.get(step.id, 0)
        rows.append((moment, 1, number, f"{_lead(scenario, step, number)}  {_sentence(step.say)}"))
    for number, fault in enumerate(scenario.faults):
        begin = fault.from_us if fault.from_us is not None else earliest.get(fault.after or "", 0)
        lead = f"{clock_text(begin):>5}" if fault.from_us is not None else f"{_UNDER}after {fault.after}"
        rank = 0 if fault.from_us is not None else 2
        rows.append((begin, rank, number, f"{lead}  FAULT {_until(fault, begin)}: {_sentence(fault.say)}"))
    # A step without a moment of its own stands below the one it waits for, even if a fault begins meanwhile.
    rows.sort(key=lambda row: row[:3])
    return [text for *_, text in rows]


def explain_code(code: str) -> str:
    """The page of one code: what it means, a bad and a good example. Raises UsageError for an unknown code."""
    pages = error_pages()
    page = pages.get(code.strip().upper())
    if page is None:
        raise UsageError(f"there is no code '{truncate(code)}'; codes go from {min(pages)} to {max(pages)}")
    lines = [f"{code.strip().upper()}  {page.title}", "", page.meaning, "", "Wrong:", "", *_indented(page.bad)]
    return "\n".join([*lines, "", "Right:", "", *_indented(page.good)]) + "\n"


def explain_word(word: str) -> str:
    """A word of the format or of an alarm, then its rows in the glossary. Raises UsageError where neither knows it."""
    entries, rows = lexicon().get(word.strip(), ()), meanings(word)
    if alarm := alarms().get(word.strip()):
        entries = (*entries, alarm)
    told = {entry.meaning for entry in entries}
    refusals = [said for said in reasons().get(word.strip(), ()) if said not in told]
    if not entries and not rows and not refusals:
        known = (*lexicon(), *reasons(), *alarms(), *(row.term for row in glossary()))
        note = did_you_mean(word, known) or "'ipchain list' shows what there is"
        raise UsageError(f"the format has no word '{truncate(word)}' and the glossary neither; {note}")
    pages = [*(_entry(word.strip(), entry) for entry in entries)]
    pages += [_entry(word.strip(), WordEntry("reason", said)) for said in refusals]
    pages += map(_meaning, rows)
    return "\n\n".join(pages) + "\n"


def _meaning(row: Sense) -> str:
    return f"{row.term}  (glossary: {row.area})\n  {_sentence(row.meaning)}"


def _entry(word: str, entry: WordEntry) -> str:
    lines = [f"{word}  ({entry.place})", f"  {_sentence(entry.meaning)}"]
    if entry.write:
        lines.append(f"  Write {entry.write}.")
    if entry.default:
        lines.append(f"  Default: {entry.default}.")
    if entry.unavailable:
        lines.append("  Not available yet.")
    width = max((len(key) for key, _ in entry.parts), default=0)
    lines += [f"    {key:<{width}}  {meaning}" for key, meaning in entry.parts]
    return "\n".join(lines)


def _who(scenario: Scenario) -> Iterator[str]:
    count = len(scenario.offices)
    named = ", ".join(f"{office.name} ({office.code})" for office in scenario.offices)
    offices, take = ("office", "takes") if count == 1 else ("offices", "take")
    yield f"{number_word(count).capitalize()} {offices} {take} part: {named}."
    if not scenario.ledgers:
        yield _agreement(scenario)
        yield from map(str, validators_in_words(scenario))
        return
    for part in ledgers_of(scenario):
        yield f"The ledger '{part.ledger}' is kept by {joined([one.code for one in part.offices])}. {_agreement(part)}"
        yield from map(str, validators_in_words(part))
    for link in scenario.links:
        signers = f"{link.signatures} members" if link.signatures else "a quorum"
        yield (
            f"The link '{link.id}' joins {joined(list(link.between))}. A packet needs the signatures of {signers} of "
            f"its ledger and expires after {format_duration(link.expires_us)}. Relayers: {link.relayers}."
        )


def _agreement(scenario: Scenario) -> str:
    model = MODELS[scenario.consensus.name]
    members = len(scenario.consensus.members)
    if model.rests_on_one(members):
        hub = scenario.consensus.settings.first_leader or min(scenario.consensus.members)
        return (
            f"They agree by {model.name}: {hub} enters everything. While it is stopped nothing is final; none may lie."
        )
    quorum, tolerated = model.quorum(members), model.tolerated(members)
    offices = "office" if tolerated == 1 else "offices"
    some = number_word(tolerated).capitalize()
    if model.trust == "may lie":
        able = f"{some} {offices} may stop or lie." if tolerated else "No office may stop or lie."
    else:
        able = f"{some} {offices} may stop; none may lie." if tolerated else "No office may stop, and none may lie."
    if len(set(scenario.powers)) > 1:
        needed, votes = model.quorum(sum(scenario.powers)), sum(scenario.powers)
        return f"They agree by {model.name}: offices with {needed} of {votes} votes must confirm each entry."
    confirm = "must confirm" if members > 1 else "confirms"
    return f"They agree by {model.name}: {number_word(quorum)} of {number_word(members)} {confirm} each entry. {able}"


def _lead(scenario: Scenario, step: Step, number: int) -> str:
    """The moment of a step, or `then` where it waits for the one before it."""
    if step.at_us is not None or step.after is None:
        return f"{clock_text(step.at_us or 0):>5}"
    before = scenario.steps[number - 1].id if number else ""
    return f"{_UNDER}then" if step.after == before else f"{_UNDER}after {step.after}"


def _until(fault: Fault, begin: Micros) -> str:
    if fault.from_us is None:
        return f"for {clock_text(fault.for_us)}"
    return f"until {clock_text(begin + fault.for_us)}"


def _holdings(scenario: Scenario) -> Iterator[str]:
    for one in scenario.holdings:
        when = (
            "At the start"
            if one.is_at_start
            else f"After {one.after}"
            if one.after
            else f"At {clock_text(one.at_us or 0)}"
        )
        records = len(one.rights) + len(one.refused)
        left = f"; {len(one.refused):,} of {records:,} records cannot be read and are left out" if one.refused else ""
        rights = format_count(Count(len(one.rights)), "existing right")
        yield f"{when} {one.office} enters {rights} from {joined(list(one.files or ('no file',)))}{left}."


def _costs(scenario: Scenario) -> Iterator[str]:
    if scenario.is_lone:
        yield f"Only {scenario.offices[0].code} runs, without replication; it takes the load of all offices."
    if scenario.clients is not None:
        yield f"The clients of the load have this line: {clients_text(scenario.clients)}."
    if scenario.costs is not None:
        yield f"Work occupies an office's processor: {costs_text(scenario.costs)}."
    if sizes := scenario.signature_sizes:
        yield f"A signature has {sizes.signature:,} bytes, and that of a frame {sizes.frame_signature:,}."
    if scenario.skip_quiet:
        yield "A simulation skips the time in which only heartbeats are due, and counts their traffic."
    if witness := scenario.witness:
        yield f"Every {format_duration(witness.every_us)}, a witness reads the ledger at {joined(list(witness.reads))}."


def _background_load(scenario: Scenario) -> Iterator[str]:
    everybody = {office.code for office in scenario.listed_offices}
    if voting := scenario.voting:
        motions = voting.motions
        span = f"From {clock_text(motions.from_us)} to {clock_text(motions.until_us)}"
        yield f"{span}, about {round(motions.count):,} motions are put to the voters."
    for load in scenario.load:
        whole = load.from_us == 0 and load.until_us >= scenario.duration_us
        when = "All the while" if whole else f"From {clock_text(load.from_us)} to {clock_text(load.until_us)}"
        where = "all offices together" if load.shared else "each office"
        if set(load.at_offices) != everybody:
            where = joined(list(load.at_offices)) + (" together" if load.shared else " each")
            where = where.replace(" each", "") if len(load.at_offices) == 1 else where
        if renewals := load.renewals:
            filed = f"From {clock_text(load.from_us)}, {_often(load)} arrive at {where}, {renewals.count:,} in all."
            yield f"{filed} From {clock_text(renewals.from_us)}, each is renewed at the same pace."
            continue
        yield f"{when} about {_often(load)} arrive at {where}."
        if load.mix:
            yield f"They are mixed: {', '.join(f'{verb} {weight}' for verb, weight in load.mix)}."
        for change in load.changes:
            how = "By" if change.ramp else "From"
            yield f"{how} {clock_text(change.at_us)} they are about {_often(replace(load, rate=change.rate))}."
        if load.clients:
            yield f"At most: each of {load.clients} clients at an office waits until its last request is final."
        if load.acts:
            end = clock_text(load.from_us + load.replay_us)
            yield f"They are the {len(load.acts):,} acts of {load.replay}, and end at {end}."


def _often(load: Load) -> str:
    kind = "filings" if load.kind.value == "trade-mark" else f"{load.kind.value.replace('-', ' ')} filings"
    kind = "requests" if load.mix or load.acts else kind
    for size, unit in ((60, "minute"), (3_600, "hour"), (86_400, "day")):
        if load.rate * size >= 1 or unit == "day":
            return f"{decimal_text(Fraction(load.rate * size))} {kind} per {unit}"
    raise AssertionError(load.rate)


def _checks(scenario: Scenario) -> Iterator[str]:
    count = len(scenario.expect)
    if count:
        things = "thing is" if count == 1 else "things are"
        yield f"{number_word(count).capitalize()} {things} checked. {_severities(scenario.expect)}:"
    else:
        yield "Nothing is checked beyond the built-in guarantees."
    width = len(str(count))
    for number, one in enumerate(scenario.expect, 1):
        yield f" {number:>{width}} {one.required}"
    if not scenario.built_in:
        yield "Built-in guarantees are off."
        return
    written = [number for number, one in enumerate(scenario.expect, 1) if _is_built_in(one)]
    built_in = len({name for part in ledgers_of(scenario) for name in built_in_guarantees(part)})
    built_in += len(link_guarantees(scenario))
    more = built_in - len({one.check for one in scenario.expect if _is_built_in(one)})
    also = f"Also checked without being asked: {number_word(more)} more built-in guarantees"
    if not written:
        yield also.replace(" more", "") + "."
    elif len(written) == 1:
        yield f"{also} (expectation {written[0]} above is built in too)."
    else:
        yield f"{also} (expectations {joined([str(number) for number in written])} above are built in too)."


def _is_built_in(one: Expectation) -> bool:
    """True for a guarantee that covers the whole run. It replaces the built-in check of the same name."""
    return isinstance(one.check, Always) and not (one.during or one.after or one.outside_faults)


def _severities(expect: tuple[Expectation, ...]) -> str:
    must = sum(one.severity == "must" for one in expect)
    should = len(expect) - must
    if not should:
        return "All must hold" if must > 1 else "It must hold"
    if not must:
        return "All should hold" if should > 1 else "It should hold"
    return f"{number_word(must).capitalize()} must hold, {number_word(should)} should"


def _sentence(text: str) -> str:
    text = f"{text[:1].upper()}{text[1:]}"
    return text if text.endswith((".", "!", "?")) else f"{text}."


def _indented(example: str) -> list[str]:
    return [f"    {line}".rstrip() for line in example.strip("\n").split("\n")]
