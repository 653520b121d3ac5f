"""Messages of every kind, generated from the very ranges the wire admits."""

from hypothesis import strategies as st

from ipchain.node.wire.fields import (
    FIELDS,
    ArrayRange,
    BooleanRange,
    BytesRange,
    ChoiceRange,
    IntegerRange,
    OfficeCodeRange,
    StructRange,
    UnionRange,
)

SHORT = 200
"""Bytes of a generated body; its limit is tested by itself."""
FEW = 4

CODES = st.text("ABCDEFGHIJKLMNOPQRSTUVWXYZ", min_size=2, max_size=2)


def values(allowed):
    """A strategy for what this range admits, ends included."""
    match allowed:
        case IntegerRange(least, most):
            return st.one_of(st.integers(least, most), st.sampled_from([least, least + 1, most - 1, most]))
        case BooleanRange():
            return st.booleans()
        case OfficeCodeRange():
            return CODES
        case ChoiceRange(choices):
            return st.sampled_from(choices)
        case BytesRange(least, most):
            return st.binary(min_size=least, max_size=min(most, max(least, SHORT)))
        case ArrayRange(each, least, most, rising):
            several = st.lists(values(each), min_size=least, max_size=min(most, FEW), unique=rising)
            return several.map(sorted).map(tuple) if rising else several.map(tuple)
        case StructRange():
            return structs(allowed)
        case UnionRange(among):
            return st.one_of(*map(structs, among))


def structs(fields):
    """A strategy for a whole struct; signers and signatures in equal number."""
    parts = {name: values(allowed) for name, allowed in fields.ranges.items()}
    if not fields.has_paired_signatures:
        return st.builds(fields.kind, **parts)
    return parts["signers"].flatmap(
        lambda signers: st.builds(
            fields.kind,
            **parts
            | {
                "signers": st.just(signers),
                "signatures": st.tuples(*[st.binary(min_size=64, max_size=64)] * len(signers)),
            },
        )
    )


MESSAGES = {kind: structs(fields) for kind, fields in FIELDS.items()}
ANY_MESSAGE = st.one_of(*MESSAGES.values())
