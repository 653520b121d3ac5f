"""`ipchain init`: a folder with a scenario that works and a page that says what to do with it."""

import shlex
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, flag
from ipchain.cli.scenarios import SCHEMA_FILE, example, with_schema, write_files
from ipchain.errors import UsageError
from ipchain.report.visible_text import visible_text

_FIRST_FILE: Final = "my-question.ipchain.yaml"
_FIRST: Final = b"""\
ipchain: 1
title: Who owns a design that is sold while its office is down?
answers: birch-owns-it           # the expectation that answers the title
duration: 2 min
offices: [JP, KR, GB]            # more: ipchain list offices

parties:
  alder: {name: Alder Lamps (invented), home: JP}
  birch: {name: Birch Interiors (invented), home: GB}

steps:                           # what happens
  - id: filing
    at: 10 s
    say: Alder registers the design of a lamp in Japan
    register: {right: lamp, kind: design, at_office: JP, owner: alder}

  - id: sale
    at: 40 s
    say: Alder sells the design to Birch
    assign: {right: lamp, at_office: JP, from: alder, to: birch}

faults:                          # what goes wrong; more: ipchain list faults
  - id: outage
    at: 30 s
    for: 30 s
    say: The computer of the Japanese office is down
    crash: JP                    # try KR, or [KR, GB]: does the sale still wait?

expect:                          # what you believe; more: ipchain list checks
  - id: birch-owns-it
    at_end: {right: lamp, owner: birch, at_offices: all}

  - id: the-sale-waits-under-a-minute
    outcome: {step: sale, is: final}
    within: 1 min                # try 10 s
"""

_README: Final = """\
# A scenario of ipchain

Everything here is simulated and has no legal effect.

`{file}` says who takes part, what happens, what goes wrong and what must hold.

Run it and read the answer:

```console
$ ipchain run {file}
```

The results are in `runs/`; begin with `report.html`, which `--open` shows in your browser.

Read the scenario in plain language:

```console
$ ipchain explain {file}
```

Write your own question into `title`, and change the offices, the steps or how long a fault lasts.
An editor with a YAML language server completes and explains the words, from `{schema}`.
Check the file before you run it:

```console
$ ipchain check {file}
```

Play it on a worse network, or with other random seeds:

```console
$ ipchain run {file} --set "network.loss=1 %"
$ ipchain run {file} --seeds 1-3
```

The words a scenario may use: `ipchain list faults`, `ipchain list checks`, `ipchain list metrics`.
More scenarios: `ipchain list examples`.
"""


def init(
    folder: Annotated[Path, Parameter(help="The folder to make.")] = Path("demo"),
    /,
    *,
    template: Annotated[str, flag("--template", help="Start from one of 'ipchain list examples'.")] = "",
    force: Force = False,
) -> Exit:
    """Create a folder with a short scenario to change."""
    file, content = example(template) if template else (_FIRST_FILE, _FIRST)
    if folder.exists() and not folder.is_dir():
        raise UsageError(f"{folder} is a file; name a folder to make")
    readme = _README.format(file=file, schema=SCHEMA_FILE).encode()
    write_files({**with_schema(folder / file, content), folder / "README.md": readme}, force=force)
    print(visible_text(f"made {folder} with {file}, README.md and {SCHEMA_FILE} (for your editor)"))
    print(visible_text(f"Now: ipchain run {shlex.quote(str(folder / file))} --open"))
    return Exit.HELD
