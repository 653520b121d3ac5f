"""What Windows does otherwise, by its documentation. These tests imitate it; none of them runs there."""

import io
from contextlib import redirect_stdout
from pathlib import Path
from types import SimpleNamespace

import pytest

from ipchain.cli.app import main
from ipchain.report.certificate_files import write_certificates
from ipchain.report.folder import resolve_latest, update_latest_link
from ipchain.simulator import processes
from ipchain.simulator.comparisons import workers
from tests.support.cli.commands import HEALTHY, write


@pytest.mark.parametrize("links_stay_allowed", [True, False])
def test_latest_follows_although_no_link_can_be_renamed_over(tmp_path, monkeypatch, links_stay_allowed):
    def replace(source, target, replace=Path.replace):
        if target.is_dir():
            raise PermissionError(5, "Access is denied")
        return replace(source, target)

    def refuse(*_, **__):
        raise OSError(1314, "A required privilege is not held by the client")

    monkeypatch.setattr(Path, "replace", replace)
    for name in ("first", "second", "third"):
        (tmp_path / name).mkdir()
        update_latest_link(tmp_path, name)
        assert Path(resolve_latest(str(tmp_path / "latest"))).resolve().name == name
        if not links_stay_allowed:
            monkeypatch.setattr(Path, "symlink_to", refuse)
    assert not list(tmp_path.glob(".*"))


def test_certificates_whose_steps_differ_in_case_get_files_of_their_own(tmp_path):
    story = tmp_path / "story.ipchain.yaml"
    story.write_text("""ipchain: 1
title: Two proofs
duration: 1 min
offices: [EM, DE, GB]
parties: {lumen: {name: Lumen, home: DE}}
steps:
  - {register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen}}
  - {id: proof, certify: {right: nova, at_office: DE}}
  - {id: Proof, certify: {right: nova, at_office: EM}}
""")
    first, second = write_certificates(story, tmp_path / "out")
    assert first.path.name.casefold() != second.path.name.casefold()
    assert first.path.name.startswith("story-proof.")
    assert first.path.read_bytes() != second.path.read_bytes()


def test_workers_are_as_many_as_asked_for_up_to_the_handles_that_can_be_waited_for(monkeypatch):
    monkeypatch.setattr(workers, "count_usable_cpus", lambda: 128)
    monkeypatch.setattr(processes, "sys", SimpleNamespace(platform="win32"))
    asked = (workers.WorkerPool(jobs).process_count for jobs in (4, None))
    assert [processes.ProcessPool(abs, count).max_workers for count in asked] == [4, 61]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("code_page", "written_in"), [("cp1252", "utf-8"), ("gbk", "gbk")])
def test_redirected_chinese_can_be_read(tmp_path, monkeypatch, code_page, written_in):
    write(tmp_path, small=HEALTHY)
    monkeypatch.chdir(tmp_path)
    with redirect_stdout(io.TextIOWrapper(io.BytesIO(), code_page)) as stream:
        assert main(["run", "small.ipchain.yaml", "--lang", "zh"]) == 0
    stream.flush()
    assert "共识" in stream.buffer.getvalue().decode(written_in)
