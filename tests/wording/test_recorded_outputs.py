"""The wording of terminals and pages, compared with recordings. `make rewrite` regenerates them; review the diff."""

import difflib
import tomllib
from pathlib import Path

import pytest

from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.version import VERSION, code_sha256
from tests.support.wording.recording import mask, read_page_part, record_session

SESSIONS = tomllib.loads(Path(__file__).with_name("sessions.toml").read_text("utf-8"))
SLOW_SESSIONS = {"terminal-comparison", "terminal-grid", "terminal-folder"}
RECORDINGS = Path(__file__).with_name("recorded")
REMEDY = "If that is intended, run 'make rewrite' and review the diff."


def check_recording(path, output, *, rewrite=False):
    if rewrite:
        path.parent.mkdir(exist_ok=True)
        path.write_text(output, "utf-8", newline="\n")
    if not path.exists():
        pytest.fail(f"{path.name} is missing. {REMEDY}", pytrace=False)
    recording = path.read_text("utf-8")
    if output != recording:
        diff = difflib.unified_diff(recording.split("\n"), output.split("\n"), "recorded", "now", n=1, lineterm="")
        pytest.fail("\n".join([f"The output differs from {path.name}. {REMEDY}", *diff]), pytrace=False)


def check_stale_recordings(folder, *, rewrite=False):
    # macOS adds hidden files such as "._holds.txt".
    stale_paths = sorted(path for path in folder.glob("[!.]*.txt") if path.stem not in SESSIONS)
    if stale_paths and not rewrite:
        pytest.fail(f"No session writes {', '.join(path.name for path in stale_paths)}. {REMEDY}", pytrace=False)
    for path in stale_paths:
        path.unlink()


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.slow if name in SLOW_SESSIONS else ()) for name in SESSIONS]
)
def test_the_output_is_as_recorded(name, tmp_path, pytestconfig):
    output = record_session(SESSIONS[name], tmp_path)
    assert "Traceback" not in output
    check_recording(RECORDINGS / f"{name}.txt", output, rewrite=pytestconfig.getoption("--rewrite"))


def test_every_recording_has_its_session(pytestconfig):
    check_stale_recordings(RECORDINGS, rewrite=pytestconfig.getoption("--rewrite"))


def test_a_missing_changed_or_stale_recording_fails_until_it_is_rewritten(tmp_path):
    path = tmp_path / "planted.txt"
    with pytest.raises(pytest.fail.Exception, match=r"missing.*make rewrite"):
        check_recording(path, "old\n")

    check_recording(path, "old\n", rewrite=True)
    with pytest.raises(pytest.fail.Exception, match=r"(?s)make rewrite.*\n-old\n\+new"):
        check_recording(path, "new\n")

    with pytest.raises(pytest.fail.Exception, match=r"planted\.txt.*make rewrite"):
        check_stale_recordings(tmp_path)
    check_stale_recordings(tmp_path, rewrite=True)
    assert not path.exists()


def test_the_build_and_progress_are_masked_but_dates_are_not():
    output = f"  running  50 %\n{VERSION}, {NEWEST_EDITION}, {code_sha256()[:12]}, {NEWEST_EDITION}-01"
    assert mask(output) == f"<version>, <edition>, <hash>, {NEWEST_EDITION}-01"


def test_a_part_of_a_page_is_read_as_lines_without_its_drawings():
    table = "<table><tr><th>A</th><td><p>1</p></td></tr></table>"
    page = f'<p>before</p><div id="part"><p>x &amp; <b>y</b></p><svg><text>0</text><g/></svg>{table}</div>after'
    assert read_page_part(page, "part") == "x & y\nA | 1\n"
