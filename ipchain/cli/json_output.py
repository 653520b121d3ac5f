"""Print JSON that is valid under every locale."""

import codecs
import json
import re
import sys

from ipchain.sentences.visible_text import escape_json_controls


def print_json(document: bytes) -> None:
    """Print encoded JSON. Unless standard output is UTF-8, all characters beyond ASCII become JSON escapes."""
    text = escape_json_controls(document).decode().removesuffix("\n")
    if codecs.lookup(sys.stdout.encoding or "utf-8").name != "utf-8":
        text = re.sub(r"[^\x00-\x7f]+", lambda match: json.dumps(match[0])[1:-1], text)
    print(text)
