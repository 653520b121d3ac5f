"""Run a script of this checkout's `tests` with the `ipchain` of another checkout.

    PYTHONPATH=CHECKOUT python -P tests/support/other_checkout.py MODULE [ARGUMENT...]

`python -m` would take both packages from the same place: the working directory, or else PYTHONPATH.
The script may import only paths of ipchain that the other checkout has.
"""

import runpy
import sys
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path


def build_arguments(module, *arguments):
    """Return the arguments of Python that run this module with the ipchain in PYTHONPATH."""
    return ("-P", __file__, module, *arguments)


if __name__ == "__main__":
    spec = spec_from_file_location("tests", Path(__file__).resolve().parents[1] / "__init__.py")
    sys.modules["tests"] = module_from_spec(spec)
    runpy.run_module(sys.argv.pop(1), run_name="__main__", alter_sys=True)
