"""A valid example of each kind of fault."""

from ipchain.scenario.reading.binding import KeyGroup, OneOf, ShapeByYamlForm
from ipchain.scenario.sections.faults import FAULT_DECLARATIONS

VALUES = {
    "office": "QX",
    "selection": "QX",
    "duration": "300 ms",
    "share": "50 %",
    "slowing": "+200 ms",
    "link": "bridge",
}
BY_HAND = {
    "partition": "{isolate: QX}",
    "latency": "{office: QX, delay: +200 ms}",
    "clock_skew": "{office: QX, drift: 90000 ppm}",
    "retry_storm": "{office: QX, every: 50 ms, elsewhere: yes}",
}
"""Words whose required keys alone change nothing."""


def example(shape):
    if isinstance(shape, ShapeByYamlForm):
        return example(shape.scalar_shape)
    if isinstance(shape, KeyGroup):
        return "{" + ", ".join(f"{key.name}: {example(key.shape)}" for key in shape.fields if key.is_required) + "}"
    return next(iter(shape.keywords)) if isinstance(shape, OneOf) else VALUES[shape.kind]


def write_example(kind):
    return BY_HAND.get(kind) or example(FAULT_DECLARATIONS[kind].key.shape)
