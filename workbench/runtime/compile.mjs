// node compile.mjs FOLDER: add bytecode to the Python files in the folder, so that the browser need not compile them.
// Bytecode belongs to one version of Python, so Pyodide's own makes it.
import { loadPyodide } from "pyodide";

const folder = process.argv[2];
const pyodide = await loadPyodide({ env: { PYTHONNODEBUGRANGES: "1" } }); // columns in tracebacks cost a tenth of the size
pyodide.mountNodeFS("/folder", folder);
pyodide.globals.set("is_stdlib", folder.endsWith("stdlib"));
const isCompiled = pyodide.runPython(`
import compileall, py_compile, re

# These stay source: a simulation in the browser seldom imports them, if ever.
RARE = re.compile(
    "^/folder/(networkx|_pydecimal|_pydatetime|_pyio|encodings/(cp|mac_|iso)|ipchain/(node|live))"
)
compileall.compile_dir(
    "/folder",
    ddir="",
    quiet=1,
    rx=RARE,
    invalidation_mode=py_compile.PycInvalidationMode.UNCHECKED_HASH,
    legacy=True,  # bytecode takes the place of the source
    optimize=2 if is_stdlib else 0,
)
`);
process.exit(isCompiled ? 0 : 1);
