"""What no module may do, found in its syntax tree; `found` says what and where.

A name is followed to what was imported: `from time import monotonic as now` is as visible as `time.monotonic`.
"""

import ast
import re

COMMANDS = (
    "ipchain.cli",
    "ipchain.tools.archive.command",
    "ipchain.tools.findings.command",
    "ipchain.tools.gateway.command",
    "ipchain.tools.gateway.tokens_command",
    "ipchain.tools.search.exploration.command",
    "ipchain.tools.search.fuzz.command",
    "ipchain.tools.search.shrinking.command",
    "ipchain.tools.validation.command",
)

CLOCK = (
    "ipchain.node",
    "ipchain.simulator.live",
    "ipchain.tools.gateway",
    "ipchain.simulator.runner",
    "ipchain.simulator.comparisons.cluster",
    "ipchain.simulator.comparisons.comparison",
    "ipchain.simulator.comparisons.workers",
    "ipchain.foundation.plugins.child",
    *COMMANDS,
    "ipchain.report",
)
"""May read a clock of this computer: to show progress, to keep a budget, to date a provenance."""

WORDS = (*COMMANDS, "ipchain.report")
"""May print."""

TOOL_COMMAND = re.compile(r"ipchain\.tools\..*[._]command")
"""The command of a tool may do what `ipchain.cli` may."""

ANSWERS = "ipchain.report.answers"
"""Answers follow from the run alone, so they may do neither, unlike the rest of `ipchain.report`."""

YAML_PARSER = "ipchain.scenario.yaml.parser"
YAML_EVENTS = {"parse", "BaseLoader", "CBaseLoader", "YAMLError", "__with_libyaml__"}
"""One module may use PyYAML, and only its event parser, which constructs no objects."""

PLUGIN_MODULES = "ipchain.foundation.plugins.modules"
"""One module may compile and execute text: the files of a plugin that the user has allowed."""

NEVER_IMPORTED = {"pickle", "cPickle", "dill", "marshal", "shelve", "yaml", "uuid"}
NEVER_CALLED = {
    "eval", "exec", "compile", "hash", "__import__", "os.system", "os.popen", "os.urandom", "tempfile.mktemp",
    "builtins.eval", "builtins.exec", "builtins.hash",
}  # fmt: skip
READS_THE_CALENDAR = {"now", "today", "utcnow"}

_CANDIDATE = re.compile(
    rf"(import|from) .*\b(random|secrets|time|os|tempfile|builtins|{'|'.join(NEVER_IMPORTED)})\b"
    rf"|(eval|exec|compile|hash|__import__|print)\(|shell=|(random|secrets|time)\.\w|\.({'|'.join(READS_THE_CALENDAR)})\b"
)
"""Parsing only the modules that match saves most of the time."""

_JUDGED_NODES = {ast.Import, ast.ImportFrom, ast.Attribute, ast.Name, ast.Call}


def found(source, module):
    """Every breach in the source of this module, as `line: what`."""
    if not _CANDIDATE.search(source):
        return []
    nodes = [node for node in ast.walk(ast.parse(source)) if type(node) in _JUDGED_NODES]
    names = _imported_names(nodes)
    return [f"{node.lineno}: {what}" for node in nodes for what in _breaches(node, names, module)]


def _imported_names(nodes):
    names = {}
    for node in nodes:
        if isinstance(node, ast.Import):
            for alias in node.names:
                top = alias.name.split(".")[0]
                names[alias.asname or top] = alias.name if alias.asname else top
        elif isinstance(node, ast.ImportFrom) and node.module and not node.level:
            names |= {alias.asname or alias.name: f"{node.module}.{alias.name}" for alias in node.names}
    return names


def _breaches(node, names, module):
    match node:
        case ast.Name() | ast.Attribute():
            return _bad_name(_dotted(node, names), module)
        case ast.Call():
            return _bad_call(node, _dotted(node.func, names), module)
    return _bad_imports(node, module)


def _bad_imports(node, module):
    whole = [alias.name for alias in node.names] if isinstance(node, ast.Import) else [node.module or ""]
    for name in whole:
        top = name.split(".")[0]
        if top in NEVER_IMPORTED and (module, name) != (YAML_PARSER, "yaml"):
            yield f"imports {top}"
        if top == "time" and not _is_allowed(module, CLOCK):
            yield "imports time"
    if isinstance(node, ast.ImportFrom) and node.module == "random":
        for alias in node.names:
            if alias.name != "Random":
                yield f"uses random.{alias.name}"


def _bad_name(dotted, module):
    parts = dotted.split(".")
    if parts[0] == "random" and len(parts) > 1 and parts[1] != "Random":
        yield f"uses {dotted}"
    if module == YAML_PARSER and parts[0] == "yaml" and len(parts) > 1 and parts[1] not in YAML_EVENTS:
        yield f"uses {dotted}"
    if parts[0] == "secrets" and len(parts) > 1:
        yield f"uses {dotted}"
    if parts[0] == "time" and len(parts) > 1 and not _is_allowed(module, CLOCK):
        yield f"uses {dotted}"
    clock_of = parts[0] == "datetime" or (len(parts) > 1 and parts[-2] in {"datetime", "date"})
    if clock_of and parts[-1] in READS_THE_CALENDAR and not _is_allowed(module, CLOCK):
        yield f"uses {dotted}"


def _bad_call(node, dotted, module):
    if dotted in NEVER_CALLED and not (module == PLUGIN_MODULES and dotted in {"compile", "exec"}):
        yield f"calls {dotted}"
    if dotted == "print" and not _is_allowed(module, WORDS):
        yield "calls print"
    for keyword in node.keywords:
        if keyword.arg == "shell" and not (isinstance(keyword.value, ast.Constant) and keyword.value.value is False):
            yield "calls with shell="


def _dotted(node, names):
    if isinstance(node, ast.Name):
        return names.get(node.id, node.id)
    if isinstance(node, ast.Attribute):
        return f"{_dotted(node.value, names)}.{node.attr}"
    return "?"


def _is_allowed(module, places):
    if _in(module, [ANSWERS]):
        return False
    return _in("ipchain.cli" if TOOL_COMMAND.fullmatch(module) else module, places)


def _in(module, places):
    return any(module == place or module.startswith(f"{place}.") for place in places)
