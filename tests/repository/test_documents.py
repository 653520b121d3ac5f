"""The documents tell the truth: links lead somewhere, commands exist, the output and the picture are real ones."""

import io
import pkgutil
import re
import shlex
import subprocess
from contextlib import redirect_stdout
from functools import cache
from pathlib import Path

import pytest

from docs._tools.site_sources import list_children
from tests.maintenance.picture import PICTURE, TERMINAL_PICTURE, digest_output, run_demo, words_of
from tests.support.paths import ROOT
from tests.support.repository.documents import anchors, broken_links, commands, links, missing_code, missing_pages
from tests.support.repository.files import PACKAGE, repository_files

DOCUMENTS = [
    path for path in repository_files() if path.suffix == ".md" and "tests" not in path.relative_to(ROOT).parts
]

PLANTED = """\
# A title, with `code` & more

## Twice
## Twice

[good](#a-title-with-code--more) [second](#twice-1) [no such heading](#thrice) [no such file](nowhere.md)
[file](test_bans.py) [outside](https://example.org/x) `[in code](gone.md)`

```text
[in a block](gone.md)
```

```sh
make setup   # once
ipchain run healthy \\
  --seed 1
```

```console
$ ipchain list offices
answer
```
"""


def read(path):
    return path.read_text(encoding="utf-8")


@pytest.mark.slow
def test_every_link_and_anchor_leads_somewhere():
    broken = {str(path.relative_to(ROOT)): broken_links(path, read(path)) for path in DOCUMENTS}

    assert {path: targets for path, targets in broken.items() if targets} == {}


def test_a_planted_broken_link_is_seen_and_a_good_one_is_not():
    assert broken_links(Path(__file__), PLANTED) == ["#thrice", "nowhere.md"]
    assert "https://example.org/x" in links(PLANTED)
    assert anchors(PLANTED) == {"a-title-with-code--more", "twice", "twice-1"}


@pytest.mark.slow
def test_every_page_that_a_docstring_a_comment_or_a_message_names_exists():
    sources = [path for path in repository_files() if path.suffix in {".py", ".toml", ".yaml", ".j2", ".conf"}]
    missing = {str(path.relative_to(ROOT)): missing_pages(ROOT, read(path)) for path in sources}

    assert {path: pages for path, pages in missing.items() if pages} == {}


def test_a_planted_docstring_with_a_missing_page_is_seen():
    gone = [f"docs/{page}" for page in ("storage.md", "reference/metrics.md#nowhere", "decisions/0027")]

    assert missing_pages(ROOT, f"See docs/reference/errors.md#exit-codes, {gone[0]}, {gone[1]} ({gone[2]}).") == gone


def test_the_indexes_of_the_site_list_every_page_once():
    listed = [ROOT / "docs" / "index.md"]
    for page in listed:  # grows with each index
        listed += list_children(page)

    pages = [path for path in DOCUMENTS if path.is_relative_to(ROOT / "docs")]
    assert [str(path.relative_to(ROOT)) for path in pages if listed.count(path) != 1] == []


def test_commands_are_read_from_shell_blocks_only():
    assert commands(PLANTED) == ["make setup", "ipchain run healthy    --seed 1", "ipchain list offices"]


def test_every_document_can_be_reached_from_the_readme():
    reached, open_ends = set(), [ROOT / "README.md"]
    while open_ends:
        path = open_ends.pop()
        if path in reached or path.suffix != ".md" or not path.is_file():
            continue
        reached.add(path)
        open_ends += [(path.parent / link.split("#")[0]).resolve() for link in links(read(path)) if "://" not in link]

    assert [str(path.relative_to(ROOT)) for path in DOCUMENTS if path not in reached] == []


@pytest.mark.slow
def test_every_name_a_document_gives_for_a_file_is_defined_there():
    missing = {str(path.relative_to(ROOT)): missing_code(path, read(path)) for path in DOCUMENTS}

    assert {path: names for path, names in missing.items() if names} == {}
    assert len(re.findall(r"\.py\)\s+`", read(ROOT / "docs" / "project" / "code-tour.md"))) > 10, (
        "the walk names functions"
    )


def test_a_planted_wrong_name_is_seen():
    text = "[here](files.py) `name_of` and [here](files.py) `no_such_function` and [x](bans.py) `found`"

    assert missing_code(ROOT / "tests/support/repository/files.py", text) == ["files.py no_such_function"]


@pytest.mark.parametrize(
    "page", sorted((ROOT / "docs" / "concepts" / "protocols").glob("*.md")), ids=lambda page: page.stem
)
def test_every_name_in_the_map_from_a_paper_to_the_code_exists(page):
    table = read(page).partition(" to the code\n")[2].partition("\n## ")[0]
    named = re.findall(r"`([a-z_]+)\.([\w.]+)`", table)

    assert len(named) > 3
    for module, name in named:
        pkgutil.resolve_name(f"ipchain.consensus.{page.stem}.{module}:{name}")


# ---- commands -----------------------------------------------------------------------------------


@cache
def help_of(*verb):
    """In this process: a dozen starts of the program would say no more."""
    from ipchain.cli.app import main

    with redirect_stdout(io.StringIO()) as told:
        assert main([*verb, "--help"]) == 0
    return told.getvalue()


@cache
def make_targets():
    return set(re.findall(r"^([a-z-]+):", read(ROOT / "Makefile"), re.MULTILINE))


def fault_of(command):
    """What is wrong with a command of a document; an empty word when it exists."""
    from ipchain.cli.app import VERBS

    words = shlex.split(command)
    if words[0] == "make":
        wrong = [word for word in words[1:] if "=" not in word and word not in make_targets()]
        return f"no target {wrong[0]}" if wrong else ""
    if words[0] != "ipchain" or words[1:] in (["--version"], ["--help"], []):
        return ""
    if words[1] not in {verb.name for verb in VERBS}:
        return f"no verb {words[1]}"
    # A verb that has verbs of its own says its flags there.
    has_verbs = any(verb.name == words[1] and not verb.exit_codes_help for verb in VERBS) and not words[2].startswith(
        "-"
    )
    page = help_of(*words[1 : 3 if has_verbs else 2])
    known = set(re.findall(r"--[a-z][a-z-]*|(?<=\s)-[a-z]\b", page)) | {"--help"}
    wrong = [word.split("=")[0] for word in words[2:] if word.startswith("-") and word.split("=")[0] not in known]
    if wrong:
        return f"no flag {wrong[0]}"
    return _fault_of_argument(words)


def is_explained(topic):
    from ipchain.cli.app import main

    with redirect_stdout(io.StringIO()):
        return main(["explain", topic]) == 0


def _fault_of_argument(words):
    from ipchain.scenario.files import list_shipped_cases, list_shipped_scenarios

    if words[1] == "list" and not re.search(rf"\b{words[2]}\b", help_of("list")):
        return f"nothing to list: {words[2]}"
    name = words[2] if words[1] in {"run", "check", "explain"} and len(words) > 2 else ""
    if not re.fullmatch(r"[a-z0-9-]+", name):
        return f"no file {name}" if "/" in name and not (ROOT / name).is_file() else ""
    if words[1] == "explain":
        return "" if is_explained(name) else f"no topic {name}"
    examples = {
        name.rpartition("/")[2] for name, _ in (*list_shipped_scenarios(with_large=True), *list_shipped_cases())
    }
    return "" if name in examples else f"no scenario {name}"


@pytest.mark.slow
def test_every_command_in_the_documents_exists():
    asked = [(path, command) for path in DOCUMENTS for command in commands(read(path))]
    faults = {f"{path.relative_to(ROOT)}: {command}": fault_of(command) for path, command in asked}

    assert {command: fault for command, fault in faults.items() if fault} == {}
    assert sum(path == ROOT / "README.md" for path, _ in asked) > 3


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("command", "fault"),
    [
        ("make demo", ""),
        ("make campaign SEEDS=1-5", ""),
        ("make sandwiches", "no target sandwiches"),
        ("ipchain run healthy --seed 3 -q", ""),
        ("ipchain run healthy --set consensus.protocol=pbft", ""),
        ("ipchain fly", "no verb fly"),
        ("ipchain run healthy --sead 3", "no flag --sead"),
        ("ipchain run sickly", "no scenario sickly"),
        ("ipchain explain sickly", "no topic sickly"),
        ("ipchain check scenarios/none.ipchain.yaml", "no file scenarios/none.ipchain.yaml"),
        ("ipchain run first/first.ipchain.yaml", "no file first/first.ipchain.yaml"),
        ("ipchain list sandwiches", "nothing to list: sandwiches"),
    ],
)
def test_a_command_that_does_not_exist_is_seen(command, fault):
    assert fault_of(command) == fault


def test_every_make_target_says_what_it_does():
    listed = subprocess.run(["make", "help"], cwd=ROOT, capture_output=True, text=True, check=True).stdout

    assert set(re.findall(r"make ([a-z-]+) ", listed)) == make_targets()


# ---- the picture --------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("repetitions", [0, pytest.param(1, marks=pytest.mark.broad)])
def test_the_documents_show_what_the_demo_prints_and_draws_and_it_fits_43_lines(repetitions, tmp_path):
    """Out of date? `make docs` renews them."""
    first_output = run_demo(tmp_path)

    assert digest_output(first_output) in TERMINAL_PICTURE.read_bytes()
    assert words_of(tmp_path) in PICTURE.read_bytes()
    assert any(f"images/{PICTURE.name}" in read(path) for path in DOCUMENTS)

    for output in (first_output, *(run_demo(tmp_path) for _ in range(repetitions))):
        lines = output.splitlines()
        assert len(lines) <= 43
        assert max(map(len, lines)) <= 100
    assert lines[-2].endswith("ipchain run tour --signatures ed25519 --transport memory")
    assert lines[-1].endswith("ipchain run crash-recovery --where offices=4 --seeds 1-9")


# ---- the project alone --------------------------------------------------------------------------

ELSEWHERE = [
    "".join(parts)
    for parts in (
        ("/wo", "rk/"), ("/ro", "ot/"), ("/ho", "me/[a-z]"), ("/Us", "ers/[a-z]"), (r"[A-Z]:\\\\?Us", "ers"),
        ("bash", "_jobs"), ("py", r"pi\.org"), ("python", "hosted"), ("npm", r"js\.(?:org|com)"), (r"debian\.", "org"),
        ("Co-auth", "ored-by"), (r"\bAI ", "assist"), ("language ", "model"), (r"\bpro", r"mpt\b.*\bagent"),
    )
]  # fmt: skip


def strays(text):
    return [match[0] for pattern in ELSEWHERE for match in re.finditer(pattern, text)]


@pytest.mark.slow
def test_the_repository_speaks_of_the_project_alone():
    """No folder of a machine, no host of a registry, nobody's tools."""
    told = {}
    for path in repository_files():
        try:
            found = strays(read(path))
        except UnicodeDecodeError:
            continue
        if found:
            told[str(path.relative_to(ROOT))] = found

    assert told == {}


def test_a_planted_stray_is_seen():
    assert strays("see /wo" + "rk/main, /ho" + "me/someone and py" + "pi.org") == [
        "/wo" + "rk/", "/ho" + "me/s", "py" + "pi.org",
    ]  # fmt: skip


def test_the_package_says_it_has_types():
    assert (PACKAGE / "py.typed").is_file()
