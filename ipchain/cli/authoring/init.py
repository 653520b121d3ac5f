"""`ipchain init`: create a folder with an example scenario, and a README that says how to use it."""

import shlex
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.authoring.scenarios import SCHEMA_FILE, build_files_with_schema, read_example
from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, flag
from ipchain.cli.tool_inputs import NEEDS_FILES
from ipchain.errors import UsageError
from ipchain.foundation.user_files import Output, write_files
from ipchain.scenario.files import NEEDS_SUFFIX
from ipchain.sentences.visible_text import escape_controls

_DEFAULT_SCENARIO_FILE: Final = "my-question.ipchain.yaml"
_DEFAULT_SCENARIO: Final = b"""\
ipchain: 1
title: Who owns a design that is sold while its office is down?
ask:                             # the question to answer; see: ipchain explain ask
  owner: lamp
  but_for: [sale, outage]        # rerun without each, to see if it mattered
duration: 2 min                  # simulated time
offices: [JP, KR, GB]            # one node each; see: ipchain list offices

parties:
  alder: {name: Alder Lamps (invented), home: JP}
  birch: {name: Birch Interiors (invented), home: GB}

steps:                           # filings, assignments, licences, votes
  - id: filing
    at: 10 s
    label: Alder registers the design of a lamp in Japan
    register: {right: lamp, kind: design, at_office: JP, owner: alder}

  - id: sale
    at: 40 s
    label: Alder sells the design to Birch
    assign: {right: lamp, at_office: JP, from: alder, to: birch}

faults:                          # what goes wrong; see: ipchain list faults
  - id: outage
    at: 30 s
    for: 30 s
    label: The node of the Japanese office crashes
    crash: JP                    # try KR, or [KR, GB]: does the sale still wait?

expect:                          # what must hold; see: ipchain list checks
  - id: birch-owns-it
    at_end: {right: lamp, owner: birch, at_offices: all}

  - id: the-sale-waits-under-a-minute
    outcome: {step: sale, is: committed}
    within: 1 min                # try 10 s to see a check fail
"""

_README: Final = """\
# An ipchain scenario

Everything here is simulated and has no legal effect.

`{file}` describes a network of offices, the steps they take, the faults that occur, and what must hold.

Run it and read the answer:

```console
$ ipchain run {file}
```

The results are saved in `runs/`. Start with `report.html`; `--open` opens it in your browser.

Read the scenario in plain language:

```console
$ ipchain explain {file}
```

Write your own question under `ask`, and change the offices, the steps or how long a fault lasts.
An editor with a YAML language server completes and explains the keys, using `{schema}`.
Check the file before you run it:

```console
$ ipchain check {file}
```

Run it on a lossy network, or with other random seeds:

```console
$ ipchain run {file} --set "network.loss=1 %"
$ ipchain run {file} --seeds 1-3
```

In CI, add `--strict`, so that optional checks count too:

```console
$ ipchain run {file} --strict -q --junit results.xml
```

A scenario that is meant to fork then needs a `violates` for each invariant that it violates.

What a scenario can use: `ipchain list faults`, `ipchain list checks`, `ipchain list metrics`.
More scenarios: `ipchain list examples`.
"""


def init(
    folder: Annotated[Path, Parameter(help="The folder to create.")] = Path("demo"),
    /,
    *,
    template: Annotated[
        str,
        flag(
            "--template", help="Start from one of 'ipchain list examples'; 'needs' writes a file for 'ipchain advise'."
        ),
    ] = "",
    force: Force = False,
) -> Exit:
    """Create a folder with a short example scenario."""
    file, content = _read_template(template)
    if folder.exists() and not folder.is_dir():
        raise UsageError(f"{folder} is a file; name a folder to make")

    if file.endswith(NEEDS_SUFFIX):
        write_files(build_files_with_schema(folder / file, content, is_needs=True), force=force)
        print(escape_controls(f"Created {folder} with {file} and its schema (for your editor)"))
        print(escape_controls(f"Next: ipchain advise {shlex.quote(str(folder / file))} --open"))
        return Exit.SUCCESS

    readme = _README.format(file=file, schema=SCHEMA_FILE).encode()
    files = build_files_with_schema(folder / file, content)
    write_files(files | {Output(folder / "README.md", follows_link=False): readme}, force=force)
    print(escape_controls(f"Created {folder} with {file}, README.md and {SCHEMA_FILE} (for your editor)"))
    print(escape_controls(f"Next: ipchain run {shlex.quote(str(folder / file))} --open"))
    return Exit.SUCCESS


def _read_template(name: str) -> tuple[str, bytes]:
    """Return the file name and content of a template. Raises UsageError if it is unknown."""
    if not name:
        return _DEFAULT_SCENARIO_FILE, _DEFAULT_SCENARIO
    if name == "needs":
        return NEEDS_FILES.load().template
    return read_example(name)
