"""What is stored is what ran: resolved scenarios load again, and archives reproduce without confidential texts."""

import base64
import hashlib
import json
import re

import pytest

from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load
from tests.support.cli.archives import archive_latest_run, reproduce
from tests.support.cli.commands import ipchain, write

pytestmark = pytest.mark.slow

SECRET = "Launch in May zq7"
HEAD = "ipchain: 1\ntitle: A sale\noffices: [EM, GB, JP, US]\nparties: [Ann, Bob]\n"
STEPS = f"""\
steps:
  - id: filing
    at: 3 s
    register: {{right: nova, kind: trade-mark, at_office: JP, owner: Ann}}
    confidential:
      text: |
        {SECRET}
        and in June
      to: [JP]  # reads "{SECRET}"
  - {{id: sale, at: 8 s, assign: {{right: nova, at_office: JP, from: Ann, to: Bob}}}}
"""
EXPECT = "expect:\n  - {id: filed, outcome: {step: filing, is: final}}\n"
STORY = HEAD + "duration: 30 s\n" + STEPS + EXPECT
DATED = HEAD + STEPS.replace("3 s", "2026-03-02 09:00").replace("8 s", "2026-03-03 09:00") + EXPECT
CUT = "faults:\n  - {id: cut, at: 6 s, until: 12 s, partition: {isolate: JP}}\n"
CHAOS = "faults:\n  - {id: storm, chaos: {count: 2, between: [5 s, 12 s]}}\n"
MODELS = "variants: {consensus: {raft: raft, hub: hub}}\ncompare: {axes: {consensus: [raft, hub]}, seeds: [1]}\n"
DATING = "variants: {dated_by: {a: receipt, b: order}}\ncompare: {axes: {dated_by: [a, b]}, seeds: [1]}\n"
LEDGERS = """\
ledgers: {west: {offices: [EM, GB]}, east: {offices: [JP, US]}}
links: [{between: [west, east]}]
"""
EXTENDING = "ipchain: 1\nextends: base.ipchain.yaml\n"
NEW_TEXT = f"steps.filing.confidential.text={SECRET * 20}"

CASES = {
    "single-run": (STORY,),
    "chinese": (STORY + CUT + "language: zh\n",),
    "dated": (DATED,),
    "several-ledgers": (STORY + LEDGERS,),
    "chaos": (STORY + CHAOS + "ask: {owner: nova, but_for: [storm, storm-1, storm+sale]}\n", "--seed", "4"),
    "but-for": (STORY + CUT + "ask: {owner: nova, but_for: [cut.until, consensus.protocol=pbft, central=EM]}\n",),
    "switched-off": (STORY + CUT + "dated_by: receipt\nswitched_off: [cut, dated_by]\n",),
    "switched-off-strict": (STORY + CUT + "switched_off: [sale]\n", "--strict"),
    "overrides": (STORY + CUT, "--set", "faults.cut.until=10 s", "--set", "consensus.protocol=pbft"),
    "text-in-override": (STORY, "--set", NEW_TEXT),
    "mapping-in-override": (STORY, f"--set=steps.sale.confidential={{to: [JP], text: {SECRET}}}"),
    "text-in-change": (STORY + f"ask: {{owner: nova, but_for: [filing.confidential.text={SECRET * 20}]}}\n",),
    "extends": (EXTENDING + "seed: 3\n",),
    "import": (STORY + "holdings: {JP: register.csv}\n",),
    "comparison": (STORY + MODELS, "--trace", "all"),
    "comparison-with-chaos": (STORY + CHAOS + MODELS + "ask: {owner: nova, but_for: [storm]}\n", "--trace", "all"),
    "comparison-with-override": (STORY + CUT + MODELS, "--set", "faults.cut.until=10 s", "--set", NEW_TEXT),
    "comparison-that-extends": (EXTENDING + MODELS,),
    "dated-comparison": (DATED + DATING,),
}
REGISTER = "number,mark,owner,filed,status\n40101,CONFIDENTIAL,confidential,2020-01-06,registered\n"


def run_and_archive(folder, *arguments):
    """Run a scenario, and return its exit code and the files of its archive `a.zip`."""
    first = ipchain("run", *arguments, "--jobs", "1", cwd=folder)
    assert first.code in {0, 1, 3}, first.all
    return first.code, archive_latest_run(folder)


def list_settings(resolved_yaml):
    return [re.sub(r" +# .*", "", line) for line in resolved_yaml.splitlines() if not line.startswith("#")]


def read_summary(folder):
    return json.loads((folder / "summary.json").read_bytes())


@pytest.fixture(scope="module", params=CASES)
def stored(request, tmp_path_factory):
    folder = tmp_path_factory.mktemp("author")
    text, *options = CASES[request.param]
    write(folder, story=text, base=STORY)
    (folder / "register.csv").write_text(REGISTER)
    return folder, *run_and_archive(folder, "story.ipchain.yaml", *options)


@pytest.mark.sampled_in_ci(19)
def test_an_archive_reproduces(stored):
    folder, exit_code, _ = stored
    again = reproduce(folder)
    assert "\nReproduced " in f"\n{again.out}", again.all
    assert again.code == exit_code


@pytest.mark.sampled_in_ci(7)
def test_no_file_of_an_archive_has_a_confidential_text(stored):
    _, _, files = stored
    # Ledgers and traces have their bytes in base64, at any of three offsets.
    encodings = [base64.b64encode(SECRET.encode()[offset:][:12]) for offset in range(3)]
    assert [name for name, content in files.items() if any(part in content for part in (b"zq7", *encodings))] == []


@pytest.mark.sampled_in_ci(19)
def test_every_resolved_scenario_of_a_folder_resolves_to_itself_and_gives_the_same_trace(stored, tmp_path):
    folder, _, _ = stored
    (tmp_path / "register.csv").write_text(REGISTER)
    run_folder = (folder / "runs/latest").resolve()
    before = read_summary(run_folder)
    paths = list(run_folder.rglob("scenario.resolved.yaml"))
    assert paths
    for path in paths:
        resolved_yaml = path.read_text("utf-8")
        write(tmp_path, story=resolved_yaml)
        reloaded = load(tmp_path / "story.ipchain.yaml")
        assert list_settings(dump_resolved_yaml(reloaded)) == list_settings(resolved_yaml), path

    write(tmp_path, story=(run_folder / "scenario.resolved.yaml").read_text("utf-8"))
    ipchain("run", "story.ipchain.yaml", "--jobs", "1", cwd=tmp_path)
    after = read_summary(tmp_path / "runs/latest")
    hash_key = "runs_sha256" if "runs_sha256" in before else "trace_sha256"
    assert after[hash_key] == before[hash_key]


def test_a_comparison_with_a_confidential_text_cites_the_lines_of_the_authors_file(tmp_path):
    write(tmp_path, story=STORY + MODELS)
    ipchain("run", "story.ipchain.yaml", "--jobs", "1", cwd=tmp_path)
    checks = read_summary(tmp_path / "runs/latest")["checks"]
    assert [check["line"] for check in checks if check["id"] == "filed"] == [len(STORY.splitlines())]


def test_a_dated_comparison_of_an_earlier_build_with_metrics_that_it_cannot_measure_is_reproduced(tmp_path):
    write(tmp_path, story=DATED + DATING)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("ipchain.scenario.loading.comparison.drop_continuous_metrics", lambda plan: plan)
        patch.setattr("ipchain.report.provenance.code_sha256", lambda: "0" * 64)
        _, files = run_and_archive(tmp_path, "story.ipchain.yaml")
    assert b"throughput" in files["runs/story/scenario.resolved.yaml"]

    assert reproduce(tmp_path).out.splitlines()[-1].startswith("Reproduced")
    assert load(tmp_path / "reader/runs/latest/scenario.resolved.yaml").compare.figures


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize(
    ("text", "file", "old", "new"),
    [
        (STORY, "scenario.yaml", b"withheld: 1", b"withheld: 2"),
        (STORY, "scenario.yaml", b"is: final", b"is: refused"),
        (STORY, "summary.json", b'"checks": 1,', b'"checks": 2,'),
        (EXTENDING, "beside/base.ipchain.yaml", b"at: 8 s", b"at: 9 s"),
        (DATED + DATING, "scenario.yaml", b"2026-03-03", b"2026-03-04"),
        (DATED + DATING, "data/runs.csv", b",1,", b",2,"),
    ],
    ids=["length", "expectation", "summary", "base-file", "date", "table"],
)
def test_a_planted_change_is_not_reproduced(tmp_path, text, file, old, new):
    write(tmp_path, story=text, base=STORY)
    ipchain("run", "story.ipchain.yaml", "--jobs", "1", cwd=tmp_path)
    run_folder = tmp_path / "runs/latest"
    content = (run_folder / file).read_bytes()
    assert old in content
    (run_folder / file).write_bytes(content.replace(old, new))
    provenance = json.loads((run_folder / "provenance.json").read_bytes())
    provenance["files_sha256"][file] = hashlib.sha256(content.replace(old, new)).hexdigest()
    (run_folder / "provenance.json").write_text(json.dumps(provenance))

    assert ipchain("archive", "--out", "a.zip", cwd=tmp_path).code == 0
    again = reproduce(tmp_path)
    assert (again.code, "NOT reproduced" in again.out) == (1, True), again.all
