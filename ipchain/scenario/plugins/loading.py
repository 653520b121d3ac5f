"""Read the files of a plugin, and run them if the user has allowed it.

A file runs if `CodeAccess` names it or allows all. An installed entry point needs no permission, because the user has
installed it; nor does ipchain's own code. Opening a stored run runs none of them: the plugin gets its stored
description, and refuses to be played. Parameters of an installed plugin that runs a program need the permission too.
"""

from dataclasses import replace
from functools import partial
from typing import Final

from ipchain.plugins.imports import files_of
from ipchain.plugins.mistakes import PluginError
from ipchain.plugins.plugin import BUILT_IN, INSTALLED, Plugin, installed
from ipchain.problems import Position
from ipchain.scenario.files import NotReadable, ScenarioSource
from ipchain.scenario.plugins.interfaces import arguments_of, description_of, is_bridge
from ipchain.scenario.plugins.section import DESCRIPTIONS, read_descriptions
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.suggestions import format_short_list

_ADVICE: Final = "Code can do whatever you can do on this computer. In Python write allow_code=True."


def loaded(wanted: Plugin, spot: Position, found: ScenarioSource, report: ProblemReport) -> Plugin | None:
    """The plugin with its files, arguments and description; None after an error, which is in the report."""
    file, _, attribute = wanted.reference.rpartition(":")
    is_installed = wanted.reference.startswith(INSTALLED)
    is_file = file.endswith(".py")
    if not is_file and not is_installed and BUILT_IN.get(wanted.reference) != wanted.kind:
        own = [reference for reference, kind in BUILT_IN.items() if kind == wanted.kind]
        note = f"write one of {', '.join(own)}" if own else "write its name"
        report.add("E121", spot, f"'{wanted.reference}' is no built-in {wanted.kind}", note)
        return None
    try:
        files = files_of(file, found.neighbour(file), partial(_if_there, found)) if is_file else ()
        if found.code.is_stored:
            description = read_descriptions(found.neighbour(DESCRIPTIONS)).get(wanted.name)
            if description is not None:
                return replace(wanted, files=files, description=description)
            report.add("E121", spot, f"{DESCRIPTIONS} does not describe '{wanted.name}'")
            return None
    except NotReadable as refused:
        report.add("E103", spot, str(refused), "name a file in this folder or below")
        return None
    except PluginError as error:
        report.add("E121", spot, str(error))
        return None
    if is_installed and attribute not in installed(wanted.kind):
        said = f"no installed package has the {wanted.kind} '{attribute}'"
        report.add("E121", spot, said, f"install the one with this entry point in 'ipchain.{wanted.kind}'")
        return None
    if not all(found.code.allows(name) for name, _ in files):
        names = format_short_list([f"'{name}'" for name, _ in files])
        report.add("E120", spot, f"this would run the code in {names}", "read it, then add --allow-code", _ADVICE)
        return None
    plugin = replace(wanted, files=files, is_allowed=True)
    try:
        if (
            is_installed
            and plugin.written
            and not found.code.allows(plugin.reference)
            and is_bridge(plugin.definition())
        ):
            given = format_short_list([f"{key}: {text!r}" for key, text in plugin.written])
            said = f"this would let '{plugin.name}' run a program with {given}"
            report.add("E120", spot, said, "read it, then add --allow-code", _ADVICE)
            return None
        plugin = replace(plugin, arguments=arguments_of(plugin))
        return replace(plugin, description=description_of(plugin))
    except PluginError as error:
        report.add("E121", spot, str(error))
        return None


def _if_there(found: ScenarioSource, name: str) -> bytes | None:
    try:
        return found.neighbour(name)
    except NotReadable:
        return None
