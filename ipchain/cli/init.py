"""`ipchain init`: a folder with a scenario that works and a page that says what to do with it."""

from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import Force, flag
from ipchain.cli.scenarios import example, write_files
from ipchain.errors import UsageError
from ipchain.report.visible_text import visible_text

_README: Final = """\
# A scenario of ipchain

Everything here is simulated and has no legal effect.

`{file}` says who takes part, what happens, what goes wrong and what must hold.

Run it and read the verdict:

```console
$ ipchain run {file}
```

The results are in `runs/`; begin with `report.html`.

Read the scenario in plain language:

```console
$ ipchain explain {file}
```

Change something in the file, for example how long a fault lasts, and check it before you run it:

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
    template: Annotated[str, flag("--template", help="A name of 'ipchain list examples'.")] = "cable-cut",
    force: Force = False,
) -> Exit:
    """Create a folder with a commented example scenario."""
    file, content = example(template)
    if folder.exists() and not folder.is_dir():
        raise UsageError(f"{folder} is a file; name a folder to make")
    readme = _README.format(file=file).encode()
    write_files({folder / file: content, folder / "README.md": readme}, force=force)
    print(visible_text(f"made {folder} with {file} and README.md"))
    print(visible_text(f"Now: ipchain run {folder / file}"))
    return Exit.HELD
