"""The reasons for rejecting a frame.

They appear in logs and metrics. They are never sent back, so that invalid frames cannot cause traffic.
"""

from dataclasses import dataclass
from enum import StrEnum

from ipchain.foundation.names import OfficeId


class Reason(StrEnum):
    """Every way a frame can be refused, in the order of the checks."""

    LENGTH = "length"  # shorter than the smallest frame or longer than the largest
    MAGIC = "magic"  # does not begin as our frames do
    VERSION = "version"  # a layout of frames this program does not know
    PAYLOAD_LENGTH = "payload-length"  # the header declares another number of payload bytes than there are
    KIND = "kind"  # a kind of message that this consortium's protocol does not have
    KIND_VERSION = "kind-version"  # a known kind in a version this program does not know
    NETWORK = "network"  # of another network
    EPOCH_UNKNOWN = "epoch-unknown"  # of an epoch whose members this office does not know
    SENDER = "sender"  # from a seat that nobody holds
    TOPIC = "topic"  # came under the topic of another office than the one it names
    RECIPIENT = "recipient"  # meant for another office
    MUTED = "muted"  # from a peer that sent too many wrong signatures lately
    BUDGET = "budget"  # beyond what this peer may send or cost
    DUPLICATE = "duplicate"  # the very same frame, or its number, was seen before
    OLD_SESSION = "old-session"  # from an earlier life of its sender
    OLD_SEQUENCE = "old-sequence"  # older than the numbers that are remembered
    SIGNATURE = "signature"  # not signed by the office it names
    OWN_FRAME = "own-frame"  # this office's own frame, come back
    OWN_KEY_ELSEWHERE = "own-key-elsewhere"  # signed with this office's key by a process that started later: stop
    TRUNCATED = "truncated"  # the payload ends before its values do
    TRAILING = "trailing"  # bytes behind the last value
    DEPTH = "depth"  # arrays nested too deep
    ITEMS = "items"  # too many values
    STRING_LENGTH = "string-length"  # one text or binary too long
    FLOAT = "float"  # a floating-point number
    EXTENSION = "extension"  # an extension type
    MAP = "map"  # a map, and so a nil or repeated key
    RESERVED = "reserved"  # the byte that MessagePack never uses
    NOT_MINIMAL = "not-minimal"  # a number or length in more bytes than needed
    SHAPE = "shape"  # not a message of the kind the header names
    NOT_CANONICAL = "not-canonical"  # decodes, but to a message with other bytes
    RANGE = "range"  # a field outside its range
    VIEW_AHEAD = "view-ahead"  # a vote for a view too far ahead
    EPOCH = "epoch"  # rightly signed, but not of the current epoch


@dataclass(frozen=True, slots=True)
class WireError:
    """A rejected frame. `peer` is the member whose topic it came under, or None.

    Before the signature check, `peer` rests on the broker alone: it is fit for counting, not as evidence.
    """

    reason: Reason
    peer: OfficeId | None
