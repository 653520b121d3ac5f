"""The command `ipchain`, also as `python -m ipchain`.

Importing the command line takes a few tenths of a second. Ctrl-C during that time also gets a message and an exit code.
"""

import sys


def main() -> int:
    """Run the command line. Exit code 130 when interrupted."""
    try:
        from ipchain.cli.app import main as command  # noqa: PLC0415 - inside, so that an interrupt is answered

        return command()
    except KeyboardInterrupt:
        sys.stderr.write("interrupted\n")
        return 130


if __name__ == "__main__":
    sys.exit(main())
