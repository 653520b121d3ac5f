"""V17: liveness under partial connectivity (Ng et al., Omni-Paxos, EuroSys 2023).

In each case one office, the hub, reaches a quorum:
- quorum lost: only the hub's links stay up, and another office leads;
- constrained election: the same, but the leader is gone and the hub has missed an entry;
- chained: one link is down, between the leader and an office other than the hub.

An entry arrives every second. A protocol is live if it still decides after ninety election timeouts. It is observed for
forty more, so that a rotation reaches the one office in five that can lead.

Raft is measured with and without pre-vote and check-quorum. Unpublished outcomes follow from the message pattern: PBFT
and Tendermint need a fully connected quorum, HotStuff only a connected leader, and authority rotation forwards blocks.

Not here: Byzantine offices.
"""

from collections.abc import Iterator, Mapping
from typing import Final, Literal

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.generated_scenarios import office_codes
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, SECOND, Micros, OfficeId

Case = Literal["quorum lost", "constrained election", "chained"]
Outcome = Literal["goes on", "stalls"]

_PLAIN: Final = {"pre_vote": False, "check_quorum": False}

PUBLISHED: Final[Mapping[Case, Mapping[str, tuple[str, Mapping[str, bool], Outcome]]]] = {
    "quorum lost": {
        "raft, plain": ("raft", _PLAIN, "goes on"),
        "raft, pre-vote": ("raft", {"check_quorum": False}, "stalls"),
        "raft, quorum check": ("raft", {"pre_vote": False}, "goes on"),
        "raft, both": ("raft", {}, "goes on"),
        "pbft": ("pbft", {}, "stalls"),
        "tendermint": ("tendermint", {}, "stalls"),
        "hotstuff": ("hotstuff", {}, "goes on"),
        "authority": ("authority", {}, "goes on"),
    },
    "constrained election": {
        "raft, plain": ("raft", _PLAIN, "stalls"),
        "raft, pre-vote": ("raft", {"check_quorum": False}, "stalls"),
        "raft, quorum check": ("raft", {"pre_vote": False}, "stalls"),
        "raft, both": ("raft", {}, "stalls"),
        "pbft": ("pbft", {}, "stalls"),
        "tendermint": ("tendermint", {}, "stalls"),
        "hotstuff": ("hotstuff", {}, "goes on"),
        "authority": ("authority", {}, "goes on"),
    },
    "chained": {
        "raft, plain": ("raft", _PLAIN, "goes on"),
        "raft, pre-vote": ("raft", {"check_quorum": False}, "goes on"),
        "raft, quorum check": ("raft", {"pre_vote": False}, "goes on"),
        "raft, both": ("raft", {}, "goes on"),
        "pbft": ("pbft", {}, "goes on"),
        "tendermint": ("tendermint", {}, "goes on"),
        "hotstuff": ("hotstuff", {}, "goes on"),
        "authority": ("authority", {}, "goes on"),
    },
}
"""By case: each protocol, its changed settings and its outcome."""

_LINE: Final = Lines(40 * MILLISECOND)
_CUT_AT: Final[Micros] = 10 * SECOND
_STILL: Final[Micros] = _CUT_AT + 90 * SECOND
_END: Final[Micros] = _CUT_AT + 130 * SECOND


def play(model: str, case: Case, changes: Mapping[str, bool]) -> tuple[Outcome, str]:
    """The outcome, and a remark with the time without decisions and the number of leaders."""
    leader, _, hub = office_codes(3)
    running = Running(usual(model, first_leader=leader, **changes), _members(model, case), _LINE)
    if case == "constrained election":
        running.connect(_CUT_AT - 3 * SECOND // 2, lambda sender, receiver: hub not in {sender, receiver})
    running.connect(_CUT_AT, lambda sender, receiver: _is_open(case, {sender, receiver}))
    for number in range(1, _END // SECOND):
        running.file(number * SECOND, number)
    running.run(_END)
    since_cut = [one.at for one in running.decisions if one.entries and min(one.entries) * SECOND >= _CUT_AT]
    leaders = sum(moment > _CUT_AT for moment, _ in running.leaders)
    if not since_cut or since_cut[-1] < _STILL:
        return "stalls", ""
    return "goes on", f"after {(since_cut[0] - _CUT_AT) / SECOND:.1f} s, new leaders: {leaders}"


def _members(model: str, case: Case) -> int:
    return 5 if case != "chained" else max(3, MODELS[model].smallest)


def _is_open(case: Case, pair: set[OfficeId]) -> bool:
    leader, other, hub = office_codes(3)
    if case == "chained":
        return pair != {leader, other}
    return hub in pair and not (case == "constrained election" and leader in pair)


def rerun(_extent: Extent) -> Iterator[Row]:
    """Every case with every protocol; it takes seconds, so the quick slice is the whole."""
    for case, by_name in PUBLISHED.items():
        for name, (model, changes, published) in by_name.items():
            if model in MODELS:
                ours, remark = play(model, case, changes)
                yield equal(f"{case}: {name}", published, ours, remark=remark)


PARTIAL_LINES: Final = Measurement(
    "V17",
    "Partial connectivity",
    "Ng et al., Omni-Paxos, EuroSys 2023; Howard and Abraham, Raft does not Guarantee Liveness, 2020",
    "5 offices, or 3 and 4 in a chain; an entry every second for 130 election timeouts after the lines went down",
    rerun,
)
