"""Names the wrong clock that shortened or prolonged a vote. Votes end by ledger time, which proposers' clocks set."""

from collections.abc import Mapping

from ipchain.foundation.names import SECOND, Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted
from ipchain.foundation.trace.events import ClocksCompared
from ipchain.scenario.driver.office_clock import ClockError
from ipchain.scenario.sections.faults import ClockSkew
from ipchain.sentences.clauses import answer_clause, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.records import Motion
from ipchain.simulator.facts.run_facts import RunFacts

_NOTABLE_ERROR_US = SECOND

_FirstCommits = Mapping[Height, tuple[Micros, BlockCommitted]]


def describe_wrong_clock(run: RunFacts, motion: Motion) -> Sentence | None:
    """Say which clock moved the vote's deadline, or kept an office from the vote. None if none did."""
    if not any(span.fault.component == "clock" for span in run.faults.spans):
        return None
    commits: dict[Height, tuple[Micros, BlockCommitted]] = {}
    for at_us, block in run.events.select(BlockCommitted):
        commits.setdefault(block.height, (at_us, block))
    if motion.opened.height not in commits:
        return None

    if jump := _describe_jump(run, commits, motion.opened.height):
        return jump
    if motion.decided is not None and motion.decided.ended == "ballots":
        return None

    last_height = motion.decided.height if motion.decided else max(commits)
    opened_us, _ = commits[motion.opened.height]
    ended_us = motion.decided_us or run.end_us
    proposers = {block.proposer for _, block in commits.values() if motion.opened.height <= block.height <= last_height}
    return (
        _describe_jump(run, commits, last_height)
        or _describe_exclusion(run, opened_us, ended_us)
        or _describe_lag(run, proposers, opened_us, ended_us)
    )


def _describe_jump(run: RunFacts, commits: _FirstCommits, height: Height) -> Sentence | None:
    """Name the proposer whose fast clock had put ledger time ahead of the true time at this block. None if none had."""
    if height not in commits:
        return None
    committed_us, block = commits[height]
    if block.ledger_time - committed_us < _NOTABLE_ERROR_US:
        return None

    # After ledger time has jumped ahead, it advances by only a microsecond a block. Go back to the block that jumped.
    while block.height - 1 in commits and commits[block.height - 1][1].ledger_time == block.ledger_time - 1:
        committed_us, block = commits[block.height - 1]
    if not any(span.fault.component == "clock" and block.proposer in span.targets for span in run.faults.spans):
        return None
    ahead_us = round_duration(block.ledger_time - committed_us)
    return answer_clause("motion-clock-ahead", office=run.names.office(block.proposer), time=ahead_us)


def _describe_exclusion(run: RunFacts, opened_us: Micros, ended_us: Micros) -> Sentence | None:
    """Name the offices that were excluded for a wrong clock at any time during the vote. None if none was."""
    excluded: set[OfficeId] = set()
    for at_us, comparison in run.events.select(ClocksCompared):
        if at_us <= opened_us:
            excluded = set(comparison.excluded)
        elif at_us < ended_us:
            excluded.update(comparison.excluded)
    if not excluded:
        return None
    return answer_clause("motion-clock-excluded", offices=run.names.offices(sorted(excluded)))


def _describe_lag(run: RunFacts, proposers: set[OfficeId], opened_us: Micros, ended_us: Micros) -> Sentence | None:
    """Name a proposer whose clock was behind during the vote."""
    for span in run.faults.spans:
        skew = span.fault.what
        offices = sorted(proposers.intersection(span.targets))
        if not isinstance(skew, ClockSkew) or not offices or span.from_us > ended_us or span.until_us < opened_us:
            continue
        error = ClockError(span.from_us, skew.offset_us, skew.drift_ppm, skew.is_frozen)
        moments = (max(span.from_us, opened_us), min(span.until_us, ended_us))
        behind_us = skew.coarse_us - min(map(error.compute_offset_us, moments))
        if behind_us >= _NOTABLE_ERROR_US:
            return answer_clause(
                "motion-clock-behind", office=run.names.office(offices[0]), time=round_duration(behind_us)
            )
    return None
