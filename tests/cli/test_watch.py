"""`ipchain run --watch`, as a process whose output is piped."""

import pytest

from tests.support.cli.commands import HEALTHY, ipchain
from tests.support.cli.watching import save_by_replacing, start_watch

pytestmark = pytest.mark.slow

FILE = "nova.ipchain.yaml"


def list_folders(runs):
    return sorted(path.name for path in runs.iterdir() if not path.is_symlink() and not path.name.startswith("."))


def retitle(title):
    return HEALTHY.replace("A mark is registered while nothing goes wrong", title)


def test_a_command_that_no_edit_can_correct_ends(tmp_path):
    assert ipchain("run", "--watch", cwd=tmp_path).code == 2
    assert ipchain("run", "--watch", FILE, "--jobs", "0", cwd=tmp_path).code == 2
    (tmp_path / "run.zip").touch()
    assert "--watch" in ipchain("run", "--watch", "run.zip", cwd=tmp_path).err


def test_watching_goes_on_after_errors_and_removes_only_its_own_unedited_folders(tmp_path):
    runs = tmp_path / "runs"
    base = tmp_path / "base.ipchain.yaml"
    (runs / "nova-5").mkdir(parents=True)
    with start_watch(FILE, "--exit-zero", cwd=tmp_path) as watch:
        output = watch.read_run()
        assert "there is no file" in output
        assert f"Watching {FILE}. " in output
        (tmp_path / FILE).write_text("ipchain: 1\nextends: base.ipchain.yaml\n")
        assert base.name in watch.read_run()
        base.write_text(retitle("First"))
        assert "Reproduce:" in watch.read_run()

        base.write_text("offices: [EM")
        assert "Reproduce:" not in watch.read_run()
        assert list_folders(runs) == ["nova-5", "nova-5-2"]

        save_by_replacing(base, retitle("Second"))
        watch.read_run()
        assert list_folders(runs) == ["nova-5", "nova-5-2"]

        (runs / "nova-5-2" / "notes.txt").write_text("mine")
        save_by_replacing(base, retitle("Third"))
        watch.read_run()
        (runs / "nova-5-3" / "report.html").write_text("mine")
        save_by_replacing(base, retitle("Fourth"))
        watch.read_run()
        exit_code, output = watch.interrupt()

    assert list_folders(runs) == ["nova-5", "nova-5-2", "nova-5-3", "nova-5-4"]
    assert (runs / "nova-5-2" / "notes.txt").read_text() == (runs / "nova-5-3" / "report.html").read_text() == "mine"
    assert (exit_code, "Traceback" in output) == (130, False)
