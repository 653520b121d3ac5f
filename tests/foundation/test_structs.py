"""A replaceable struct serves the functions of `dataclasses` as the dataclass with its fields does."""

import copy
import dataclasses
import pickle
import pprint

import pytest
from msgspec import Struct

from ipchain.analysis.metrics.metric import Sample, SampleFilter
from ipchain.foundation.structs import replaceable
from ipchain.office import queries
from ipchain.problems import Problem
from ipchain.rights.view import LicenceView, RightView
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario
from ipchain.tools.search.fuzz.campaign import Breach, Played


@replaceable
class AsStruct(Struct, frozen=True):
    name: str
    count: int = 1
    notes: dict = {}

    def __post_init__(self):
        if self.count < 0:
            raise ValueError(self.count)


@dataclasses.dataclass(frozen=True, slots=True)
class AsDataclass:
    name: str
    count: int = 1
    notes: dict = dataclasses.field(default_factory=dict)


def test_it_has_the_fields_and_defaults_of_the_dataclass():
    def described(kind):
        return [(one.name, one.type, one.default, one.default_factory) for one in dataclasses.fields(kind)]

    assert described(AsStruct) == described(AsDataclass)
    assert dataclasses.asdict(AsStruct("a")) == dataclasses.asdict(AsDataclass("a"))
    assert "count=1" in pprint.pformat(AsStruct("a" * 100))


def test_a_replaced_value_is_checked_like_a_new_one():
    assert dataclasses.replace(AsStruct("a"), count=2) == AsStruct("a", 2)
    with pytest.raises(ValueError, match="-1"):
        dataclasses.replace(AsStruct("a"), count=-1)


@pytest.mark.parametrize("kind", [AsStruct, AsDataclass])
def test_it_refuses_a_change_with_the_error_of_the_dataclass(kind):
    value = kind("a")
    with pytest.raises(dataclasses.FrozenInstanceError, match="count"):
        value.count = 2
    with pytest.raises(dataclasses.FrozenInstanceError, match="count"):
        del value.count
    assert copy.deepcopy(value) == pickle.loads(pickle.dumps(value)) == kind("a")


def test_a_required_keyword_may_follow_a_default():
    @replaceable
    class Named(Struct, frozen=True, kw_only=True):
        count: int = 1
        name: str

    assert [one.default for one in dataclasses.fields(Named)] == [1, dataclasses.MISSING]


def test_the_parts_of_a_scenario_can_be_replaced():
    scenario = load("cable-cut")
    step, fault = scenario.steps[0], scenario.faults[0]
    for part in (step, step.act, fault, fault.what, scenario.load[0], scenario.expect[0], scenario.offices[0].legal):
        assert dataclasses.replace(part) == part


def test_the_values_of_a_metric_can_be_replaced():
    assert dataclasses.replace(SampleFilter((), 1), end=2) == SampleFilter((), 2)
    assert dataclasses.replace(Sample(0, 1, 5), value=6) == Sample(0, 1, 6)


QUERIES = ["CertificateQuery", "CertificateCheck", "RightQuery", "ContentsQuery", "ContentsCheck", "Answer"]


@pytest.mark.parametrize(
    "kind", [Breach, Played, LicenceView, RightView, Problem, *(getattr(queries, name) for name in QUERIES)]
)
def test_a_released_dataclass_can_be_extended_by_a_dataclass(kind):
    """No struct can, so these must stay dataclasses."""

    @dataclasses.dataclass(frozen=True)
    class Noted(kind):
        notes: list = dataclasses.field(default_factory=list)

    assert Noted(*[None for _ in dataclasses.fields(kind)]).notes == []


def test_a_scenario_can_be_extended_by_a_dataclass():
    @dataclasses.dataclass(frozen=True, kw_only=True)
    class Noted(Scenario):
        note: str

    scenario = load("cable-cut")
    noted = Noted(note="mine", **{field.name: getattr(scenario, field.name) for field in dataclasses.fields(scenario)})

    assert (noted.name, noted.note) == ("cable-cut", "mine")
