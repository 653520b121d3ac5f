"""The JSON keys of each kind of event in `data/events.jsonl`. `make.py` stores them."""

import json

import msgspec

from ipchain.foundation.trace.events import KINDS
from ipchain.foundation.trace.journal import Trace
from tests.support.released.releases import NEWEST, RELEASED

FILE_NAME = "event-keys.json"


def encode_line(kind, fields):
    """Return the journal's line for an event in which these fields are set, and all others have their defaults."""
    trace = Trace()
    trace.compact.append((0, kind(**{field.name: "some value" for field in fields})))
    return json.loads(next(trace.journal_lines()))


def describe_event_keys():
    """Map each event's tag to its keys. A key ends in `?` if it is omitted at its default value."""
    keys_by_tag = {}
    for kind in KINDS:
        fields = msgspec.structs.fields(kind)
        shortest = encode_line(kind, [field for field in fields if field.required])
        keys_by_tag[shortest["event"]] = [key if key in shortest else f"{key}?" for key in encode_line(kind, fields)]
    return keys_by_tag


def read_event_keys():
    """Return the last release's rows of tag and keys."""
    return json.loads((RELEASED / NEWEST / FILE_NAME).read_bytes())
