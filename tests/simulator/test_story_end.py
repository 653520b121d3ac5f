"""A story without `duration` runs to its end, and a stalled one ends soon."""

import random
from datetime import date, timedelta

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import HOUR, MINUTE, SECOND
from ipchain.foundation.trace import (
    EntryExecuted,
    FaultEnded,
    ImportBegan,
    MotionDecided,
    OfficeStarted,
    Requested,
    StepDecided,
)
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld

pytestmark = pytest.mark.slow

PROTOCOLS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
HEAD = "ipchain: 1\nparties: [Ann, Bob]\n"
OFFICES = "offices: [EM, GB, JP, US]\n"
SLOW_BLOCKS = "consensus: {protocol: raft, block_interval: 10 s}\n"
LINKED = """offices: [EM, GB, DE, JP, US, KR]
ledgers:
  west: {offices: [EM, GB, DE], consensus: {protocol: raft, block_interval: 5 s}}
  east: {offices: [JP, US, KR], consensus: {protocol: raft, block_interval: 5 s}}
links: [{id: bridge, between: [west, east]}]
"""


def file_mark(number, office="EM"):
    return f"register: {{right: m{number}, kind: trade-mark, at_office: {office}, owner: Ann}}"


def list_filings(count):
    return [f"id: filing-{number}, {file_mark(number)}" for number in range(1, count + 1)]


def add_dates(steps):
    return [f"at: {date(2026, 1, 5) + timedelta(days=day)}, {step}" for day, step in enumerate(steps)]


def write_story(steps, settings=OFFICES):
    return HEAD + settings + "steps:\n" + "".join(f"  - {{{step}}}\n" for step in steps)


def load(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, problems
    return scenario


def play(text, **options):
    return run(load(text), measured=False, **options)


def select(result, kind):
    return [record for part in (result, *result.parts.values()) for record in part.trace.only(kind)]


def list_undecided_steps(result):
    decided_ids = {event.step for _, event in select(result, StepDecided)}
    return [step.id for step in result.scenario.steps if step.id not in decided_ids]


EXTENSION = "extend: {right: m0, at_office: EM, to: [JP]}"
MOTION = "id: motion, propose: {at_office: EM, decision: expel-office, office: US}"
ONE_BALLOT = "vote: {proposal: motion, ballots: {EM: yes}}"
LONG_STORIES = {
    "long blocks": write_story(list_filings(16), OFFICES + SLOW_BLOCKS),
    "blocks longer than the run": write_story(
        list_filings(3), OFFICES + "consensus: {protocol: raft, block_interval: 5 min}\n"
    ),
    "slow links": write_story(
        list_filings(50),
        OFFICES + "consensus: {protocol: raft, election_timeout: [10 s, 20 s]}\nnetwork: {delay: 2 s}\n",
    ),
    "a late start": write_story([f"at: 3 h, {file_mark(99)}", *list_filings(16)], OFFICES + SLOW_BLOCKS),
    "an examination": write_story(
        [file_mark(0), EXTENSION, file_mark(1)], "offices: {EM: {}, GB: {}, JP: {review: 3 h}}\n"
    ),
    "a late vote": write_story([*list_filings(16), MOTION, ONE_BALLOT, file_mark(99)], OFFICES + SLOW_BLOCKS),
    "a vote of one day": write_story(
        [MOTION, ONE_BALLOT, file_mark(0)], OFFICES + "governance: {voting_period: 1 day}\n"
    ),
    "dates as jumps": write_story(
        add_dates(list_filings(16)), OFFICES + SLOW_BLOCKS + "load: [{register: {kind: design}, rate: 2 / min}]\n"
    ),
    "two ledgers": write_story(
        [*list_filings(20), file_mark(0), EXTENSION, *(file_mark(50 + number, "JP") for number in range(9))], LINKED
    ),
    "a counted tail": write_story(list_filings(16), OFFICES + SLOW_BLOCKS + "measure: {idle_tail: yes}\n"),
}
BROAD_STORIES = {"long blocks", "slow links", "a late start", "a late vote"}


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.broad) if name in BROAD_STORIES else name for name in LONG_STORIES]
)
def test_a_long_story_runs_to_its_end_and_its_resolved_file_repeats_it(name):
    result = play(LONG_STORIES[name])
    assert list_undecided_steps(result) == []
    assert result.ok
    assert play(dump_resolved_yaml(result.scenario)).digest == result.digest


def test_the_resolved_file_of_a_scenario_that_has_not_run_keeps_its_end_open():
    assert list_undecided_steps(play(dump_resolved_yaml(load(LONG_STORIES["long blocks"])))) == []


def test_a_story_waits_for_an_examination_of_months():
    offices = "offices: {EM: {}, GB: {}, JP: {review: 60 days}}\n"
    assert list_undecided_steps(play(write_story([file_mark(0), EXTENSION, file_mark(1)], offices))) == []


def test_a_live_story_runs_to_its_end():
    assert list_undecided_steps(play(LONG_STORIES["long blocks"], transport="memory", speed="max")) == []


def write_examinations(count):
    steps = [step for number in range(count) for step in (file_mark(number), EXTENSION.replace("m0", f"m{number}"))]
    return write_story(steps, "offices: {EM: {}, GB: {}, JP: {review: 2 days}}\n")


class StepObserver:
    def __init__(self):
        self.decided_ids = []

    def begin(self, _scenario, _signatures):
        return (StepDecided,)

    def observe(self, _ledger, _now, event):
        self.decided_ids.append(event.step)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("story", [LONG_STORIES["long blocks"], write_examinations(3)], ids=["blocks", "examinations"])
def test_an_observer_sees_the_whole_story_once_and_changes_nothing(story):
    observer = StepObserver()
    result = play(story, observer=observer)
    assert observer.decided_ids == [step.id for step in result.scenario.steps]
    assert result.digest == play(story).digest


def test_the_simulated_time_of_all_trials_is_linear_in_the_length_of_the_story(monkeypatch):
    durations_us = []
    begin = SimulatedWorld.begin

    def note_duration(world, progress=None):
        durations_us.append(world.scenario.duration_us)
        begin(world, progress)

    monkeypatch.setattr(SimulatedWorld, "begin", note_duration)
    result = play(write_examinations(14))
    assert list_undecided_steps(result) == []
    assert sum(durations_us) < 6 * result.ended_at_us


def test_a_vote_that_opens_late_is_decided():
    result = play(write_story([*list_filings(16), MOTION], OFFICES + SLOW_BLOCKS))
    assert select(result, MotionDecided)


def test_what_lasts_to_the_end_lasts_to_the_end_of_the_story():
    settings = "faults: [{at: 5 s, crash: US}]\nload: [{register: {kind: design}, rate: 6 / min, at_offices: [GB]}]\n"
    result = play(write_story(list_filings(30), OFFICES + SLOW_BLOCKS + settings))
    assert list_undecided_steps(result) == []
    assert not any(event.again for _, event in select(result, OfficeStarted))
    assert max(now for now, event in select(result, Requested) if not event.step) > result.ended_at_us - MINUTE


def test_a_fault_that_begins_late_ends_and_the_story_goes_on():
    outage = "faults: [{after: filing-15, for: 1 h, crash: [GB, JP]}]\n"
    result = play(write_story(list_filings(18), OFFICES + SLOW_BLOCKS + outage))
    ((ended_at_us, _),) = select(result, FaultEnded)
    assert ended_at_us > HOUR + 2 * MINUTE
    assert list_undecided_steps(result) == []


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("last_step", "end_us"), [(2, 2 * MINUTE), (150, 5 * MINUTE)])
def test_a_stalled_story_ends_soon(last_step, end_us):
    outage = f"faults: [{{after: filing-{last_step}, crash: [GB, JP]}}]\n"
    result = play(write_story(list_filings(400), OFFICES + outage))
    assert len(list_undecided_steps(result)) == 400 - last_step
    assert result.ended_at_us <= end_us


def test_a_written_duration_is_kept():
    assert play(LONG_STORIES["long blocks"] + "duration: 2 min\n").ended_at_us == 120 * SECOND


def test_a_written_duration_that_no_default_explains_is_kept_without_its_idle_tail():
    settings = OFFICES + "duration: 3 min\nmeasure: {idle_tail: no}\n"
    assert play(write_story([file_mark(0), f"at: 170 s, {file_mark(1)}"], settings)).ended_at_us == 3 * MINUTE


def test_the_limit_on_steps_counts_those_of_the_file():
    assert len(load(write_story(add_dates(list_filings(1001)))).implied_jumps) == 1001
    _, (error,) = parse(write_story(add_dates(list_filings(2001))), "story")
    assert error.message == "2,001 steps are more than 2,000"


def test_the_verdict_on_a_story_that_is_cut_off_counts_the_steps_of_the_file():
    result = play(write_story(add_dates(list_filings(30)), OFFICES + SLOW_BLOCKS + "duration: 1 min\n"))
    assert any("24 of 30 steps" in str(verdict.observed) for verdict in result.verdicts)


def draw_story(seed):
    """Each run of twelve seeds has every protocol with and without dates."""
    rng = random.Random(seed)
    step_count = rng.choice((rng.randint(1, 20), rng.randint(1, 400), rng.randint(130, 400)))
    steps, unsold, unextended = [], [], []
    for number in range(step_count):
        verb = rng.choice(("register", "register", "assign", "extend"))
        if verb == "assign" and unsold:
            steps.append(f"assign: {{right: m{unsold.pop()}, from: Ann, to: Bob, at_office: EM}}")
        elif verb == "extend" and unextended:
            steps.append(f"extend: {{right: m{unextended.pop()}, at_office: EM, to: [{rng.choice(('JP', 'US'))}]}}")
        else:
            steps.append(file_mark(number))
            rng.choice((unsold, unextended)).append(number)

    if seed // len(PROTOCOLS) % 2:
        day = date(2026, 1, 5)
        dated_share = rng.choice((0.01, 0.3, 1))
        for index, step in enumerate(steps):
            if index == 0 or rng.random() < dated_share:
                day += timedelta(days=rng.randint(1, 5))
                steps[index] = f"at: {day}, {step}"

    interval = rng.choice(("200 ms", "1 s", "1 s", "3 s", "10 s"))
    settings = (
        f"seed: {seed}\nconsensus: {{protocol: {PROTOCOLS[seed % len(PROTOCOLS)]}, block_interval: {interval}}}\n"
    )
    settings += rng.choice(("", "network: {delay: 5 ms}\n", "network: {delay: 200 ms}\n"))
    return write_story(steps, OFFICES + settings + "expect: [{always: no-backdating}]\n")


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("seed", range(12))
def test_every_step_of_a_healthy_story_is_decided_on_its_true_date(seed):
    result = play(draw_story(seed))
    assert list_undecided_steps(result) == []
    assert result.finding is Finding.HOLDS


def test_an_import_that_outlasts_the_default_duration_is_finished(tmp_path):
    rows = (
        f"{40100 + number},MARK {number},Registered,2020-01-02,2020-06-02,2030-01-02,Ann\n" for number in range(900)
    )
    header = "Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner\n"
    (tmp_path / "marks.csv").write_text(header + "".join(rows))
    path = tmp_path / "import.ipchain.yaml"
    settings = "consensus: {protocol: raft, block_interval: 1 min, block_size: 1}\nholdings: {EM: {files: marks.csv}}\n"
    path.write_text(HEAD + OFFICES + settings)

    result = run(path, measured=False)

    ((_, began),) = select(result, ImportBegan)
    assert len(began.entries) > 2
    assert {reference for reference, _ in began.entries} <= {
        event.reference for _, event in select(result, EntryExecuted)
    }
