"""What a message about a register advises can be copied into a scenario, and then the register is read."""

import re

import pytest

from ipchain.cli.app import main
from ipchain.scenario.loader import examine, load
from tests.support.scenario.register_files import table

HEAD = "ipchain: 1\ntitle: T\nduration: 3 s\noffices: [DE, FR, IT]\n"
LONG = 'Held over: see "the file", which the clerk of the second chamber has taken home with him'

# The table, which of the advised settings is taken, and what the user writes for its word in capitals.
ADVISED = {
    "no header": ("Ügy,Gazda,Status,Owner\n7,X,Filed,A\n", "columns", "Ügy"),
    "no number": ("Ügy,Mark,Status,Owner\n7,X,Filed,A\n", "columns", "Ügy"),
    "no owner, by column": ("Number,Gazda,Status\n7,A,Filed\n", "columns", "Gazda"),
    "no owner, for all": ("Number,Mark,Status\n7,X,Filed\n", "owner", "A"),
    "no status, by column": ("Number,Owner,Állapot\n7,A,Filed\n", "columns", "Állapot"),
    "no status, for all": ("Number,Owner,Mark\n7,A,X\n", "status", ""),
    "owner or mark": ("Number,Name,Status\n7,A,Filed\n", "columns", ""),
    "two statuses": ('Number,Owner,Filed,"Now, {1}",Then\n7,A,2020-01-01,Filed,Expired\n', "columns", ""),
    "two columns": ("Number,Owner,Status,Filed,Filing date\n7,A,Filed,2020-01-01,2020-01-02\n", "columns", "Filed"),
    "an empty owner": (table({"owner": ""}), "owner", "A"),
    "only an agent": ("Number,Status,Role,Party name\n7,Filed,agent,B\n", "owner", "A"),
    "an empty status": (table({"status": ""}), "status", ""),
    "a long status": (table({"status": LONG}), "statuses", "filed"),
    "a status of signs": (table({"status": "??"}), "statuses", "filed"),
    "a status with decimals": (table({"status": "12,0"}), "statuses", "filed"),
    "a status of two lines": (table({"status": "held\nover"}), "statuses", "filed"),
    "a live right": ("Number,Owner,Status\n7,A,Live\n", "statuses", "filed"),
    "day or month": (table({"filed": "03/04/2016"}), "dates", ""),
    "a short year": (table({"filed": "24/03/16"}), "dates", ""),
    "an end before the grant": ("Number,Owner,Registered,Lapse date\n7,A,2025-01-01,2024-01-01\n", "status", ""),
    "another office": ("Office,Number,Owner,Status\nFR,7,A,Filed\n", "ignore", "Office"),
    "no kind": ("Number,Title,Status,Owner\n7,X,Filed,A\n", "kind", "patent"),
    "another office's number": (table({"number": "FR7"}), "ignore", ""),
    "a renewal date": ("Number,Owner,Status,Renewal date\n7,A,Registered,2020-01-01\n", "ignore", ""),
    "an encoding": (table({"owner": "Аврора"}).encode("cp1251"), "encoding", ""),
    "a later filing": (table({"filed": "2027-01-01"}), "calendar", ""),
    "no common number": (
        {"a.csv": "Number,Status\n7,Filed\n", "b.csv": "Registration number,Owner\n7,A\n"},
        "columns",
        "Registration number",
    ),
}


@pytest.mark.sampled(16)
@pytest.mark.parametrize("case", ADVISED)
def test_the_advised_setting_lets_the_register_be_read(case, tmp_path):
    content, key, word = ADVISED[case]
    files = content if isinstance(content, dict) else {"a.csv": content}
    for name, text in files.items():
        (tmp_path / name).write_bytes(text if isinstance(text, bytes) else text.encode())
    path = tmp_path / "s.ipchain.yaml"
    holdings = f"holdings:\n  DE:\n    files: [{', '.join(files)}]\n"
    if key != "kind":
        holdings += "    kind: trade-mark\n"
    path.write_text(f"{HEAD}calendar: 2026-12-01\n{holdings}")
    (problem,) = examine(path)[1]
    advised = re.search(rf"'({key}: .*?)'(?:[ ,.]|$)", " ".join((problem.note, *problem.advice)))[1]
    setting = re.sub("NAME|STATE|KIND", word, advised)
    top, own = (setting, "") if key == "calendar" else ("calendar: 2026-12-01", setting)
    path.write_text(f"{HEAD}{top}\n{holdings}    {own}\n", encoding="utf-8")
    assert len(load(path).holdings[0].rights) == 1


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", ["商标\uff081\uff09\u3000.csv", "~Müller & Söhne \u2013 (1), #2; 100%.csv"])
def test_a_file_of_any_name_goes_from_the_preview_to_a_run_and_its_archive(name, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / name).write_text(table({}))
    assert main(["import", f"../{tmp_path.name}/{name}", "--office", "DE", "--calendar", "2026-12-01"]) == 0
    lines = capsys.readouterr().out.partition("In a scenario beside the files\n")[2].splitlines()
    (tmp_path / "s.ipchain.yaml").write_text(HEAD + "\n".join(line[2:] for line in lines), encoding="utf-8")
    assert main(["run", "s.ipchain.yaml"]) == 0
    assert main(["archive", "runs/s-1", "--out", "all.zip"]) == 0
    assert main(["run", "all.zip"]) == 0
