"""Read the files of a plugin, and run them if the user has allowed it.

A file runs if `CodeAccess` names it or allows all. An installed entry point needs no permission, because the user has
installed it. Opening a stored run runs neither: the plugin gets its stored description, and refuses to be played.
"""

from contextlib import suppress
from dataclasses import replace

from ipchain.plugins.mistakes import PluginError
from ipchain.plugins.modules import Files, imports_of, sibling
from ipchain.plugins.plugin import INSTALLED, Plugin, installed
from ipchain.scenario.files import Found, NotReadable
from ipchain.scenario.parsed import ProblemReport
from ipchain.scenario.plugins.interfaces import arguments_of, description_of
from ipchain.scenario.plugins.section import DESCRIPTIONS, read_descriptions
from ipchain.scenario.yaml.problems import Position


def loaded(wanted: Plugin, spot: Position, found: Found, report: ProblemReport) -> Plugin | None:
    """The plugin with its files, arguments and description; None after an error, which is in the report."""
    file, _, attribute = wanted.reference.rpartition(":")
    is_installed = wanted.reference.startswith(INSTALLED)
    try:
        files = () if is_installed else _files(file, found)
        if found.code.is_stored:
            description = read_descriptions(found.neighbour(DESCRIPTIONS)).get(wanted.name)
            if description is not None:
                return replace(wanted, files=files, description=description)
            report.add("E121", spot, f"{DESCRIPTIONS} does not describe '{wanted.name}'")
            return None
    except NotReadable as refused:
        report.add("E103", spot, str(refused), "name a file in this folder or below")
        return None
    if is_installed and attribute not in installed(wanted.kind):
        said = f"no installed package has the {wanted.kind} '{attribute}'"
        report.add("E121", spot, said, f"install the one with this entry point in 'ipchain.{wanted.kind}'")
        return None
    if not all(found.code.allows(name) for name, _ in files):
        names = " and ".join(f"'{name}'" for name, _ in files)
        advice = "Code can do whatever you can do on this computer. In Python write allow_code=True."
        report.add("E120", spot, f"this would run the code in {names}", "read it, then add --allow-code", advice)
        return None
    plugin = replace(wanted, files=files, is_allowed=True)
    try:
        plugin = replace(plugin, arguments=arguments_of(plugin))
        return replace(plugin, description=description_of(plugin))
    except PluginError as error:
        report.add("E121", spot, str(error))
        return None


def _files(first: str, found: Found) -> Files:
    """The file and all files beside it that it imports, directly or not. Raises NotReadable."""
    files, waiting = {first: found.neighbour(first)}, [first]
    while waiting:
        file = waiting.pop()
        for name in (sibling(file, module) for module in imports_of(files[file])):
            if name not in files:
                with suppress(NotReadable):
                    files[name] = found.neighbour(name)
                    waiting.append(name)
    return tuple(files.items())
