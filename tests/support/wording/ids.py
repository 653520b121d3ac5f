"""Find the ids (`ipchain.foundation.vocabulary`) in a text that people read."""

import re

from ipchain.foundation.vocabulary import TERMS

# An id such as `model` or `share` is also an ordinary word, or a name in another scope.
_UNAMBIGUOUS_IDS = {term.id for term in TERMS if re.search("[-_]", term.id)} - {term.name for term in TERMS}
_ID = re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, sorted(_UNAMBIGUOUS_IDS)))})(?![\w-])", re.ASCII)


def find_ids(text):
    return set(_ID.findall(text))
