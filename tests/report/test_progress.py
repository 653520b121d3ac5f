import io

import pytest

from ipchain.foundation.names import MINUTE, SECOND
from ipchain.report import progress
from ipchain.sentences.moments import format_run_time, format_terminal_metric, format_wall_time
from ipchain.simulator.runner import Progress
from tests.support.wording.sentences import wording


def at(now_us):
    return Progress(now_us, 10 * MINUTE, 412, 1)


def test_plain_lines_come_at_growing_intervals(monkeypatch):
    gone = [0]
    monkeypatch.setattr(progress.time, "monotonic_ns", lambda: gone[0])
    stream = io.StringIO()
    seen = []
    with progress.show_run_lines(stream, "running") as look:
        for tenth in range(3_000):
            gone[0] = tenth * 100_000_000
            before = stream.tell()
            look(at(tenth * SECOND // 10))
            if stream.tell() > before:
                seen.append(tenth // 10)
    assert seen == [1, 2, 4, 8, 16, 32, 64, 124, 184, 244]


def test_a_short_run_prints_no_progress():
    stream = io.StringIO()
    with progress.show_run_lines(stream, "running") as look:
        look(at(SECOND))
    assert stream.getvalue() == ""


def test_a_line_says_how_far_it_is(monkeypatch):
    gone = [0]
    monkeypatch.setattr(progress.time, "monotonic_ns", lambda: gone[0])
    stream = io.StringIO()
    with progress.show_run_lines(stream, "running") as look:
        gone[0] = 1_500_000_000
        look(at(8 * MINUTE + 12 * SECOND))
    assert stream.getvalue() == "  running  8:12 of 10:00 simulated · 1.5 s · 412 entries committed · 1 fault\n"


def test_a_line_says_how_much_time_is_left():
    stream = io.StringIO()
    with progress.show_run_lines(stream, "running", first_us=0) as look:
        look(Progress(MINUTE, 5 * MINUTE, 0, 0, left_us=200 * SECOND))
    assert wording("progress.left", left="3 min") in stream.getvalue()


def test_a_line_says_that_the_computer_is_too_late(monkeypatch):
    gone = [0]
    monkeypatch.setattr(progress.time, "monotonic_ns", lambda: gone[0])
    stream = io.StringIO()
    with progress.show_run_lines(stream, "running") as look:
        gone[0] = 1_500_000_000
        look(Progress(MINUTE, 5 * MINUTE, 0, 0, is_live=True, late_us=21 * SECOND))
    assert stream.getvalue().endswith("0 faults · " + wording("progress.late", late="21 s") + "\n")


def test_a_line_says_that_the_report_is_being_written(monkeypatch):
    gone = [0]
    monkeypatch.setattr(progress.time, "monotonic_ns", lambda: gone[0])
    stream = io.StringIO()
    with progress.show_run_lines(stream, "running") as look:
        gone[0] = 1_500_000_000
        look(Progress(MINUTE, MINUTE, 0, 0, is_over=True))
    assert stream.getvalue() == "  running  writing the report · 1.5 s\n"


def test_a_bar_is_gone_afterwards():
    class Terminal(io.StringIO):
        def isatty(self):
            return True

    stream = Terminal()
    with progress.show_run_bar(stream, "running") as look:
        look(at(5 * MINUTE))
        look(at(10 * MINUTE))
    assert "10:00 of 10:00" in stream.getvalue()
    assert stream.getvalue().endswith("\x1b[2K")


@pytest.mark.parametrize(
    ("moment", "words"), [(0, "0:00"), (492 * SECOND, "8:12"), (3605 * SECOND, "1:00:05"), (999_999, "0:00")]
)
def test_moments_are_minutes_and_seconds(moment, words):
    assert format_run_time(moment) == words


@pytest.mark.parametrize(
    ("length", "words"), [(940_000, "0.9 s"), (42 * SECOND, "42 s"), (185 * SECOND, "3 min 5 s"), (0, "0.0 s")]
)
def test_real_time_is_as_exact_as_useful(length, words):
    assert format_wall_time(length) == words


@pytest.mark.parametrize(
    ("value", "unit", "words"),
    [
        (1_212_345, "us", "1.212 s"),
        (0.995, "share", "99.5 %"),
        (12, "entries", "12 entries"),
        (1 / 3, "entries/s", "0.3333 entries/s"),
        (1 / 72, "entries/s", "0.01389 entries/s"),
        (1, "entries", "1 entry"),
        (123_456, "B", "123456 B"),
        (123_456.7, "B", "123457 B"),
    ],
)
def test_figures_carry_their_unit(value, unit, words):
    assert format_terminal_metric(value, unit) == words
