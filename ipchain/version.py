"""The version number, and a digest that also tells apart two builds of one version."""

import hashlib
from functools import cache
from pathlib import Path
from typing import Final

VERSION: Final = "0.1.0"
PACKAGE: Final = Path(__file__).parent


@cache
def code_sha256() -> str:
    """SHA-256 over the code, the sentences, and the data of offices and networks; in hexadecimal."""
    installed = PACKAGE / "shipped" / "nodes"
    nodes = installed if installed.is_dir() else PACKAGE.parent / "nodes"
    whole = hashlib.sha256()
    for root, pattern in ((PACKAGE, "*.py"), (PACKAGE / "sentences", "*.toml"), (nodes, "*.yaml"), (nodes, "*.csv")):
        for path in sorted(root.rglob(pattern)):
            name = path.relative_to(root).as_posix()
            whole.update(f"{name}\0{hashlib.sha256(path.read_bytes()).hexdigest()}\n".encode())
    return whole.hexdigest()
