"""The command that a message advises, as its reader would type it."""

import re
import shlex

_WORDS = r"(?: (?:'[^'\n]+'|[^\s';]+))*"


def advised(message, start, **placeholders):
    """The words after `ipchain` of the first command that begins so. Only words in capitals are filled in."""
    found = re.search(rf"ipchain ({start}{_WORDS})", message)
    assert found, message
    return [str(placeholders.get(word.replace("-", "_"), word)) for word in shlex.split(found[1])]
