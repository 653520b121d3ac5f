"""The generated pages of the reference are current and complete."""

import re

import pytest

from docs._tools.commands_page import collect_commands
from docs._tools.count_words import count_written_words
from docs._tools.generated_pages import FORMATTERS, REFERENCE
from docs._tools.markdown_text import escape, format_table
from docs._tools.protocol_diagrams import IMAGES, PROTOCOLS, draw_diagrams
from ipchain.cli.exit_codes import Exit
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.repository.files import MODULES


def read_page(name):
    return (REFERENCE / name).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=[pytest.mark.slow] if name == "commands.md" else []) for name in FORMATTERS]
)
def test_a_generated_page_is_current(name):
    is_current = read_page(name) == FORMATTERS[name]()  # pytest would take minutes to compare the texts

    assert is_current, "run 'make docs'"


@pytest.mark.slow
def test_every_environment_variable_follows_the_rule_or_is_listed():
    options = [option for command in collect_commands().values() for option in command.options]
    names = {"--allow-code", *(option.names[0] for option in options)}
    by_rule = {"IPCHAIN_" + name.removeprefix("--").upper().replace("-", "_") for name in names}
    listed = re.findall(r"^\| `(IPCHAIN_\w+)`", read_page("commands.md"), re.MULTILINE)

    source = "".join(module.read_text(encoding="utf-8") for module in MODULES)
    variables = {*re.findall(r"\bIPCHAIN_[A-Z_]+", source), *(name for option in options for name in option.env_var)}

    assert variables - by_rule == set(listed)


def test_every_exit_code_is_listed():
    listed = re.findall(r"^\| (\d+) \|", read_page("errors.md"), re.MULTILINE)

    assert list(map(int, listed)) == list(Exit)


def test_the_opening_example_holds_without_warnings():
    (text,) = re.findall(r"```yaml\n(.*?)```", read_page("scenario-format.md"), re.DOTALL)
    scenario, problems = parse(text, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


def test_text_from_the_code_cannot_become_markup():
    table = format_table(["Text"], [[escape("*.yaml |\n<a> `[b]`")]])

    assert table.splitlines()[-1] == r"| \*.yaml \| \<a> `[b]` |"


def test_generated_words_are_not_counted():
    assert count_written_words("one two <!-- generated -->\nthree\n<!-- end --> four") == 3
    assert count_written_words(read_page("glossary.md")) == 0
    assert count_written_words(read_page("python.md")) == 0


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_the_message_diagrams_of_the_manual_are_current(protocol):
    outdated = [name for name, drawing in draw_diagrams(protocol).items() if (IMAGES / name).read_bytes() != drawing]

    assert outdated == [], "run 'make docs'"
