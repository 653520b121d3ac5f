"""`ipchain run --watch`, as a process whose output is piped."""

import re
import shutil

import pytest

from tests.campaigns import watched_edits
from tests.support.cli.commands import HEALTHY, ipchain
from tests.support.cli.watching import save_by_replacing, start_watch
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

FILE = "nova.ipchain.yaml"
REGISTER = "number,mark,owner,filing date,status\n{number},NOVA,Ann,2020-01-15,registered\n"


def list_folders(runs):
    return sorted(path.name for path in runs.iterdir() if not path.is_symlink() and not path.name.startswith("."))


def retitle(title):
    return HEALTHY.replace("A mark is registered while nothing goes wrong", title)


def test_a_command_that_no_edit_can_correct_ends(tmp_path):
    assert ipchain("run", "--watch", cwd=tmp_path).code == 2
    assert ipchain("run", "--watch", FILE, "--jobs", "0", cwd=tmp_path).code == 2
    (tmp_path / "run.zip").touch()
    assert "--watch" in ipchain("run", "--watch", "run.zip", cwd=tmp_path).err


def test_after_edits_the_files_equal_those_of_a_fresh_run(tmp_path):
    measurement = watched_edits.measure(tmp_path, edits=2)
    assert measurement.passes, measurement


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


def test_a_save_during_a_run_starts_another_and_ctrl_c_ends_one(tmp_path):
    plugin = "import pathlib, time\n\ndef act(trace):\n    {}\n    return 1\n"
    waiting_plugin = plugin.format("print('in the run', flush=True); time.sleep(100)")
    (tmp_path / "study.py").write_text(plugin.format(f"pathlib.Path('study.py').write_text({waiting_plugin!r})"))
    (tmp_path / FILE).write_text(f"{HEALTHY}  - act\nplugins:\n  act: {{check: study.py:act}}\n")
    with start_watch(".", "--allow-code", "--exit-zero", "--junit", "results.xml", cwd=tmp_path) as watch:
        assert "Changed: study.py\n" in watch.read_until("in the run")
        exit_code, output = watch.interrupt()
    assert (exit_code, "Traceback" in output) == (130, False)


def test_open_shows_a_report_whenever_it_is_in_another_folder(tmp_path):
    failing = f"{HEALTHY}  - limit: {{metric: commit_latency, stat: median, below: 1 ms}}\n"
    (tmp_path / FILE).write_text(HEALTHY)
    with start_watch(FILE, "--open", "--save", "failures", cwd=tmp_path, BROWSER="echo") as watch:
        outputs = [watch.read_run()]
        for text in (failing, f"{failing}# same folder", failing.replace("seed: 5", "seed: 6")):
            save_by_replacing(tmp_path / FILE, text)
            outputs.append(watch.read_run())
    opened_folders = [re.findall(r"file://.*/(.*)/report.html", output) for output in outputs]
    assert opened_folders == [[], ["nova-5"], [], ["nova-6"]]


def test_a_new_register_in_a_named_folder_and_an_edited_office_file_take_effect(tmp_path):
    # A checkout keeps the law beside the package.
    checkout, work = tmp_path / "checkout", tmp_path / "work"
    shutil.copytree(ROOT / "ipchain", checkout / "ipchain")
    shutil.copytree(ROOT / "nodes", checkout / "nodes")
    office_file = checkout / "nodes" / "offices" / "AU.yaml"
    (work / "marks").mkdir(parents=True)
    (work / "marks" / "a.csv").write_text(REGISTER.format(number=1))
    (work / FILE).write_text(f"{HEALTHY}holdings: {{AU: marks}}\n")

    with start_watch(FILE, cwd=work, PYTHONPATH=str(checkout)) as watch:
        assert "Reproduce:" in watch.read_run()
        (work / "marks" / "b.csv").write_text(REGISTER.format(number=2))
        watch.read_run()
        assert (work / "runs" / "latest" / "beside" / "marks" / "b.csv").is_file()

        office_text = office_file.read_text(encoding="utf-8")
        save_by_replacing(office_file, f"{office_text}\nregisters: [")
        assert "Reproduce:" not in watch.read_run()
        save_by_replacing(office_file, office_text.replace("city: Canberra", "city: Wagga Wagga"))
        watch.read_run()

    assert list_folders(work / "runs") == ["nova-5"]
    assert "Wagga Wagga" in (work / "runs" / "nova-5" / "scenario.resolved.yaml").read_text(encoding="utf-8")
