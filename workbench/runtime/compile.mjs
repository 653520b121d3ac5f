// node compile.mjs FOLDER: turn the Python files in the folder into bytecode, so that the browser need not compile them.
// Bytecode belongs to one version of Python, so Pyodide's own makes it.
import { loadPyodide } from "pyodide";

const folder = process.argv[2];
const pyodide = await loadPyodide({ env: { PYTHONNODEBUGRANGES: "1" } }); // columns in tracebacks cost a tenth of the size
pyodide.mountNodeFS("/folder", folder);
pyodide.globals.set("is_stdlib", folder.endsWith("stdlib"));
pyodide.runPython(`
import ast, marshal, re
from importlib.util import MAGIC_NUMBER
from pathlib import Path

# These stay source, which is smaller: a simulation in the browser seldom imports them, if ever.
RARE = re.compile(
    "networkx|_pydecimal|_pydatetime|_pyio|encodings/(cp|mac_|iso)"
    "|argparse|concurrent/interpreters|configparser|ctypes|email/(_header_value_parser|headerregistry|mime)|http/"
    "|multiprocessing/(dummy|forkserver|heap|managers|pool|popen|resource|shared)|socketserver|tarfile|urllib/request"
    "|ipchain/(api/plots|consensus/audit|node|simulator/live|tools/archive)"
    "|ipchain/report/(comparison/)?terminal/"
    # The first register file waits for its readers to compile. The exceptions are imported at every start.
    "|ipchain/register_files/(?!(__init__|csv_lines|delimited|records)[.]py)"
)
# A report describes a built-in plugin by its docstring, so the modules that define one stay whole.
PLUGINS = re.compile("ipchain/(consensus/[a-z]+/core|governance/voting_rules|scenario/driver/(load|network|voters))[.]py")
# PEP 552: bytecode with a hash that is never checked.
HEADER = MAGIC_NUMBER + (1).to_bytes(4, "little") + bytes(8)


def shrink(node, is_ours):
    """Reduce docstrings to a dash. Unlike -OO, this keeps assertions, and dataclasses do not generate their own.

    ipchain's functions also lose their annotations, which Python compiles into a further function each.
    """
    if ast.get_docstring(node, clean=False):
        node.body[0].value.value = "-"
    if is_ours and isinstance(node, ast.FunctionDef):
        node.returns = None
        for child in ast.iter_child_nodes(node.args):
            if isinstance(child, ast.arg):
                child.annotation = None
    for statement in node.body:
        if isinstance(statement, ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef):
            shrink(statement, is_ours)
    return node


for file in list(Path("/folder").rglob("*.py")):
    name = file.relative_to("/folder").as_posix()
    is_ours = name.startswith("ipchain/")
    source = file.read_bytes()
    if RARE.match(name):
        file.write_text(ast.unparse(shrink(ast.parse(source), is_ours)), encoding="utf-8")
        continue
    if is_stdlib or PLUGINS.match(name):
        code = compile(source, name, "exec", dont_inherit=True, optimize=2 if is_stdlib else 0)
    else:
        code = compile(shrink(ast.parse(source), is_ours), name, "exec", dont_inherit=True)
    file.with_suffix(".pyc").write_bytes(HEADER + marshal.dumps(code))
    file.unlink()
`);
