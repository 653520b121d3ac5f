// Stands in for site.js in the unit tests, which need only the format's syntax and no build.
import { execFileSync } from "node:child_process";

const SCRIPT = "import json, ipchain.tools.workbench.syntax as syntax; print(json.dumps(syntax.describe_syntax()))";
const output = execFileSync(process.env.VENV_PYTHON ?? "../.venv/bin/python", ["-c", SCRIPT], { encoding: "utf8" });
Object.assign(globalThis, { SITE: { syntax: JSON.parse(output) as unknown } });
