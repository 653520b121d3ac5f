"""Runs a function of the page's TypeScript in Node, for tests that need Python's data but no browser."""

import json
import subprocess

from ipchain.tools.workbench.syntax import describe_syntax
from tests.support.paths import ROOT

WORKBENCH = ROOT / "workbench"
SOURCE = WORKBENCH / "src"
ESBUILD = WORKBENCH / "node_modules" / ".bin" / "esbuild"


def call_in_node(imports, function, argument):
    """Apply the function to the argument, and return its result. Both travel as JSON."""
    script = f"{imports}\nconsole.log(JSON.stringify(({function})(ARGUMENT)));"
    bundle = _run((ESBUILD, "--bundle", "--minify", "--platform=node", "--external:yaml"), script)
    read_input = 'const [SITE, ARGUMENT] = JSON.parse(require("node:fs").readFileSync(0, "utf8"));'
    site = {"syntax": describe_syntax()}
    return json.loads(_run(("node", "--eval", read_input + bundle), json.dumps([site, argument])))


def _run(command, stdin):
    done = subprocess.run(command, input=stdin, cwd=SOURCE, capture_output=True, encoding="utf-8", check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout
