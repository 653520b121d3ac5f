"""An edited comparison runs with one seed, and with all of them at the press of a button."""

import re

import pytest

from tests.support.cli.commands import ipchain
from tests.support.workbench.checks import downloaded
from tests.support.workbench.tasks import open_link

VOTES = """\
ipchain: 1
title: Two voting rules
duration: 15 s
offices: 4
consensus: {protocol: hub, block_interval: 500 ms}
motions: {rate: 1 / s, arrivals: evenly-spaced, until: 6 s}
voters: {turnout: 2/3, support: 90 %, delay: 1 s}
variants:
  governance:
    two-thirds: {quota: 2/3, voting_period: 5 s}
    unanimity: {quota: 100 %, voting_period: 5 s}
compare:
  axes: {governance: [two-thirds, unanimity]}
  seeds: 1-4
  metrics: [deadlock_rate]
ask: {metric: deadlock_rate}
"""
MANY_SEEDS = VOTES.replace("1-4", "1-900")
"""So many that a test always interrupts them."""

COUNT_REPORT_RUNS = """() => {
  globalThis.reportRuns = 0;
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (request) {
    if (request.name === "page") {
      Worker.prototype.postMessage = postMessage;
      this.addEventListener("message", ({ data }) => (globalThis.reportRuns += data.is === "progress"));
    }
    postMessage.call(this, request);
  };
}"""


def word(user, key):
    return user.run("(key) => SITE.words.en.page[key]", key)


def count_seeds(user):
    """The seeds that were run, and those of the file."""
    basis = re.search(re.sub(r"\{\w+\}", r"(\\d+)", word(user, "seeds-played")), user.read("#answer"))
    return tuple(map(int, basis.groups()))


def read_tables(html):
    return [re.sub(r"<[^>]*>", " ", table).split() for table in re.findall(r"(?s)<table.*?</table>", html)]


@pytest.fixture
def running(user):
    open_link(user, MANY_SEEDS)
    user.press(word(user, "run-all-seeds"))
    user.wait("() => document.querySelector('.status progress')?.value > 0")
    assert user.run("() => document.querySelector('.status progress').max") == 1800
    return user


def test_all_seeds_give_the_report_of_the_command_line_and_do_not_run_again_after_undo(user, tmp_path):
    (tmp_path / "theirs.ipchain.yaml").write_text(VOTES, encoding="utf-8")
    assert ipchain("run", "theirs.ipchain.yaml", "--jobs", "1", cwd=tmp_path).code == 0
    native = read_tables((tmp_path / "runs/theirs/report.html").read_text(encoding="utf-8"))
    open_link(user, VOTES)
    assert count_seeds(user) == (1, 4)

    user.press(word(user, "run-all-seeds"))
    user.wait("() => !document.querySelector('.all-seeds')")
    assert count_seeds(user) == (4, 4)
    for turnout in ("100 %", "80 %"):  # Python remembers two results
        user.type("turnout", turnout)
        user.answer()
    assert count_seeds(user) == (1, 4)
    user.press("Undo")
    user.press("Undo")
    assert count_seeds(user) == (4, 4)

    user.run(COUNT_REPORT_RUNS)
    user.press("Save")
    _, saved = downloaded(user, word(user, "save-page"))
    assert native
    assert read_tables(saved) == native
    user.press("Report")
    assert "--seeds 1-4" in user.page.frame_locator(".page iframe").locator(".command").text_content()
    assert user.run("() => globalThis.reportRuns") == 0


def test_stopping_keeps_one_seed_and_an_edit_while_python_starts_does_not_wait_for_all(running):
    running.press(word(running, "stop"))
    assert word(running, "stopped") in running.see(".status.wrong")
    assert count_seeds(running) == (1, 900)

    running.press(word(running, "again"))
    running.type("turnout", "100 %")
    running.see("main:not(.stale)")
    assert count_seeds(running) == (1, 900)
