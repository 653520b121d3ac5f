from pathlib import Path

import pytest
from msgspec.structs import replace

from ipchain.report.markdown import DIFFERENCES, EARLY_END_MESSAGES
from ipchain.report.summary import Differs
from ipchain.report.terminal.batch_details import format_run_details
from ipchain.report.terminal.header import format_header
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.terminal.run import format_single_run
from ipchain.report.terminal.verdict import format_conclusion
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.models import describe_model_caution
from tests.support.report.results import NASTY, check, summary
from tests.support.report.terminal_text import spoken
from tests.support.wording.sentences import wording


def shown(made=None, outcome="new"):
    made = made or summary()
    return PrintableRun(made, Path("runs/story-7"), outcome, "ipchain run story --seed 7", 1_250_000)


def with_overrides(made, *overrides):
    return replace(made, made_from=replace(made.made_from, overrides=overrides))


def test_the_header_says_what_was_run():
    title, settings = spoken(
        format_header(shown(with_overrides(summary(), "network.loss=1 %")), verbose=0)
    ).splitlines()
    assert title == "FAILED: Filings arrive at three offices"
    assert settings == "3 simulated nodes · Raft, quorum 2 of 3 · seed 7 · network.loss=1 %"


def test_an_office_alone_is_one_node():
    alone = summary(nodes=summary().nodes[:1])
    assert "\n1 simulated node · " in spoken(format_header(shown(alone), verbose=0))


def test_guarantees_are_left_out_until_one_breaks_or_more_is_asked():
    text = spoken(format_single_run(shown(), verbose=0))
    assert "one-owner" not in text
    assert "one-owner" in spoken(format_single_run(shown(), verbose=1))
    broken = summary((check("one-owner", "does-not-hold", built_in=True, line=0),))
    assert "FAILED     one-owner" in spoken(format_single_run(shown(broken), verbose=0))


def test_a_raft_run_says_whom_it_trusts_and_every_run_that_it_is_simulated():
    text = spoken(format_single_run(shown(), verbose=0))
    assert "Raft trusts its members." in text
    assert describe_model_caution("raft") in spoken(format_single_run(shown(), verbose=1))
    assert "Simulated, no legal effect." in text


def test_the_conclusion_has_verdict_count_place_command_and_code():
    text = spoken(format_conclusion(shown(), 1))
    assert text == (
        "  FAILED     2 of 5 expectations; 2 not tested, 1 holds · runs/story-7/report.html\n"
        "  Reproduce: ipchain run story --seed 7  # exit 1\n"
    )


def test_an_interrupted_run_is_marked():
    cut = summary((check("kept"),), "holds", ended="interrupted")
    assert EARLY_END_MESSAGES["interrupted"] in spoken(format_single_run(shown(cut), verbose=0))


@pytest.mark.parametrize(
    ("outcome", "said"),
    [
        ("identical", wording("run-view.identical-run")),
        ("replaced", wording("run-view.replaced-run", folder="runs/story-7")),
    ],
)
def test_a_repeat_says_so(outcome, said):
    assert said in spoken(format_single_run(shown(outcome=outcome), verbose=0))


def test_a_changed_run_says_what_differs():
    beside = summary(differs=Differs("story-7", ("scenario_sha256", "ipchain")))
    text = spoken(format_single_run(shown(beside, "beside"), verbose=0))
    assert (
        wording(
            "run-view.beside-run",
            folder="story-7",
            what=f"{DIFFERENCES['scenario_sha256']} and {DIFFERENCES['ipchain']}",
        )
        in text
    )


def test_texts_of_a_user_cannot_forge_lines_or_obey_escapes():
    made = summary((check(NASTY, "does-not-hold", observed=NASTY, why=NASTY),), title=NASTY)
    made = with_overrides(replace(made, nodes=(replace(made.nodes[0], name=LocalizedText(en=NASTY)),) * 3), NASTY)
    lines = [
        *format_single_run(shown(made), verbose=2),
        *format_run_details(shown(made), verbose=1, names_seed=True),
    ]
    text = spoken(lines)
    assert "\x1b" not in text
    assert "\u202e" not in text
    assert "\n::error" not in text
    assert r"\x1b[2J" in text


def test_colour_only_repeats_the_words():
    import re

    coloured = spoken(format_single_run(shown(), verbose=0), colour=True)
    assert "\x1b[" in coloured
    plain = [line.rstrip() for line in re.sub(r"\x1b\[[0-9;]*m", "", coloured).splitlines()]
    assert plain == spoken(format_single_run(shown(), verbose=0)).splitlines()
