"""Decides for each warning code whether it bears on the result of a run. `ipchain run` prints those that do."""

from collections.abc import Mapping
from typing import Final

BEARS_ON_RESULT: Final[Mapping[str, bool]] = {
    "W601": False,  # every result under such a protocol says that it assumes honest offices
    "W602": True,
    "W603": True,
    "W604": True,
    "W605": False,  # the comparison judges the seeds that it ran, which `--seeds` can change
    "W607": False,  # the spelling has only one meaning
    "W608": True,
    "W609": True,
    "W610": True,
    "W611": True,
    "W612": True,
    "W613": True,
    "W614": True,
    "W615": True,
    "W616": True,
    "W617": True,
    "W618": True,
    "W619": True,
    "W620": True,
    "W621": True,
    "W627": False,  # only the wall time is affected
    "W630": True,
    "W631": True,
    "W632": True,
    "W640": True,
    "W641": True,
    "W642": True,
    "W650": True,
    "W651": True,
    "W652": True,
    "W660": True,
    "W661": True,
    "W662": True,
    "W663": True,
    "W664": True,
    "W665": True,
}
"""By code. `error_pages.toml` explains each."""
