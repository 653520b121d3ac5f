"""`ipchain explain`: describe a scenario, a keyword of scenario files, an office or an error code in plain language."""

import sys
from io import TextIOWrapper
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import AllowLarge, flag
from ipchain.foundation.folder_search import has_suffix
from ipchain.foundation.names import OfficeId
from ipchain.foundation.scenario_search import SCENARIO_SUFFIXES, YAML_SUFFIXES
from ipchain.scenario.data.law_editions import format_cited_facts
from ipchain.scenario.data.offices import index_office_names, is_real_office, list_real_offices
from ipchain.scenario.describing import explain as explanations
from ipchain.scenario.describing.editable import dump_editable_yaml
from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.glossary import find_meanings
from ipchain.sentences.visible_text import escape_controls


def explain(
    what: Annotated[str, Parameter(help="A scenario (file or shipped name), a word, an office, or an error code.")],
    /,
    *,
    resolved: Annotated[bool, flag("--resolved", help="The scenario with every default filled in, as YAML.")] = False,
    timeline: Annotated[bool, flag("--timeline", help="Only what happens when.")] = False,
    allow_large: AllowLarge = False,
) -> Exit:
    """Explain a scenario, a keyword or an error code in plain language."""
    topic = _resolve_local_scenario(what)
    if not _is_scenario(topic):
        return _print_text(explain_topic(topic))

    scenario = expand_random_faults(load(topic, allow_large=allow_large, on_advice=print_warnings)).restore_series()
    if resolved:
        if isinstance(sys.stdout, TextIOWrapper) and not sys.stdout.isatty():
            sys.stdout.reconfigure(encoding="utf-8")  # it becomes a scenario file, whatever the locale
        return _print_text(dump_editable_yaml(scenario))
    if timeline:
        return _print_text("\n".join(explanations.format_timeline(scenario)))
    return _print_text(explanations.explain_scenario(scenario))


def explain_topic(topic: str) -> str:
    """Explain an office, a keyword or an error code. Raises UsageError for anything else."""
    office = _describe_office(topic)
    if not office:
        return explanations.explain(topic)
    # An office's name can be a glossary term too, such as "International Bureau".
    return "\n\n".join((office, *map(explanations.format_glossary_sense, find_meanings(topic))))


def _resolve_local_scenario(topic: str) -> str:
    """Return the scenario file of this name in the working directory, or the topic unchanged if there is none."""
    if "\0" in topic or "/" in topic:
        return topic
    files = (topic + suffix for suffix in SCENARIO_SUFFIXES)
    return next((file for file in files if Path(file).is_file()), topic)


def _is_scenario(topic: str) -> bool:
    """Return whether the topic is a path or the name of a shipped scenario, rather than a keyword or code."""
    if has_suffix(topic, YAML_SUFFIXES) or "/" in topic or "\\" in topic:
        return True
    shipped_names = {name.rpartition("/")[2] for name, _ in list_shipped_scenarios(with_large=True)}
    return topic in shipped_names or ("\0" not in topic and Path(topic).is_file())


def _describe_office(topic: str) -> str:
    """Describe the office with this code or name, and its law. Empty if the topic names no office.

    No keyword of scenario files is also the name of an office, so this hides none.
    """
    code = topic if is_real_office(topic) else index_office_names().get(topic.casefold(), "")
    if not code:
        return ""
    introduction = f"{list_real_offices()[OfficeId(code)]}. Scenario files write its WIPO ST.3 code, {code}."
    hint = "'ipchain explain licence.effect' explains one legal fact, and 'ipchain explain assume' how to change it."
    return "\n  ".join((f"{code}  (office)", introduction, *format_cited_facts(OfficeId(code)), hint))


def _print_text(text: str) -> Exit:
    for line in text.splitlines():
        print(escape_controls(line))
    return Exit.SUCCESS
