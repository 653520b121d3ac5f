"""Every transcript in `conversations/` is what the offices say today. `--rewrite` renews them."""

import pytest

from ipchain.consensus.hotstuff.three_chain import ThreeChain
from ipchain.consensus.raft import rules
from tests.support.consensus.conversation import NotUnderstood, play
from tests.support.paths import ROOT

FOLDER = ROOT / "tests/consensus/conversations"
TRANSCRIPTS = sorted(FOLDER.glob("*.txt"))


@pytest.mark.sampled(4)
@pytest.mark.parametrize("transcript", TRANSCRIPTS, ids=lambda path: path.stem)
def test_the_offices_say_what_was_recorded(transcript, request):
    recorded = transcript.read_text(encoding="utf-8")
    today = play(recorded)
    if request.config.getoption("--rewrite"):
        transcript.write_text(today, encoding="utf-8")
    else:
        assert today == recorded


def answers(name):
    return play((FOLDER / f"{name}.txt").read_text(encoding="utf-8"))


def test_a_raft_leader_that_counts_replicas_of_an_earlier_term_is_seen(monkeypatch):
    """The planted fault of figure 8."""
    lawful = answers("raft-entry-of-an-earlier-term")

    def counted(matches, voters, commit, term, log):
        return max(commit, rules.held_by_quorum(matches, voters))

    monkeypatch.setattr(rules, "commit_by_counting", counted)
    before, after = (
        said.partition("# AA, AB and AC hold x now") for said in (lawful, answers("raft-entry-of-an-earlier-term"))
    )
    assert "decides 2: x" not in before[0]
    assert "AA  decides 2: x" in after[0]


def test_a_hotstuff_replica_that_overlooks_a_gap_is_seen(monkeypatch):
    monkeypatch.setattr(ThreeChain, "final_by", lambda _, certified: certified.parent and certified.parent.parent)
    recorded = (FOLDER / "hotstuff-gap-in-the-views.txt").read_text(encoding="utf-8")

    assert play(recorded) != recorded


@pytest.mark.parametrize(
    ("script", "says"),
    [
        ("> wait 1s", "line 1"),
        ("> offices 3 raft\n> dance", "line 2: '> dance' is no command here"),
        ("> offices 3 raft\n> crash ZZ", "nobody here is called ZZ"),
        ("> offices 3 raft\n> timeout AA view", "these run: ['election']"),
        ("> offices 3 chance", "line 1"),
    ],
)
def test_a_line_that_is_no_command_is_named(script, says):
    with pytest.raises(NotUnderstood, match="line") as refused:
        play(script)
    assert says in str(refused.value)
