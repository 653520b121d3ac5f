"""A load plays its `mix` as stated, or is refused."""

from collections import Counter

import pytest

from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.actions import Extend
from ipchain.scenario.driver.load_acts import LoadActGenerator
from ipchain.scenario.loader import parse

LEDGERS = "ledgers: {west: {offices: [EM, GB]}, east: {offices: [JP, US]}}\nlinks: [{between: [west, east]}]\n"


def read(keys, more=""):
    return parse(f"ipchain: 1\noffices: [EM, GB, JP, US]\nload: {{rate: 1 / s, {keys}}}\n{more}", "mix")


@pytest.mark.parametrize(
    ("keys", "more", "register_weight"),
    [
        ("mix: {register: 1, extend: 9}, at_offices: [EM], to: [JP]", "", 9),
        ("mix: {register: 1, extend: 9}, at_offices: [EM], to: [JP, US]", "", 5),
        ("mix: {register: 1, extend: 1}, to: [JP]", "", 2),
        ("mix: {register: 1, move: 2}, at_offices: [EM], to: [JP, US]", LEDGERS, 2),
    ],
)
def test_a_mix_with_too_few_filings_is_refused_with_the_least_weight_that_suffices(keys, more, register_weight):
    _, (problem,) = read(keys, more)

    assert (problem.code, problem.spot.marked) == ("E302", "mix")
    assert problem.note == f"write 'register: {register_weight}' or more"
    assert read(keys.replace("register: 1", f"register: {register_weight}"), more)[0] is not None


@pytest.mark.parametrize(
    ("keys", "more"),
    [
        ("at_offices: [EM], to: [EM]", ""),
        ("to: [JP, US]", "consensus: {protocol: hub, alone: yes}"),
        ("to: [JP, US]", "consensus: hub\nsweep: {consensus.alone: [no, yes]}"),
    ],
)
def test_extensions_without_a_destination_are_refused(keys, more):
    scenario, problems = read(f"mix: {{register: 9, extend: 1}}, {keys}", more)

    assert scenario is None
    assert [problem.line for problem in problems if problem.severity == "error"] == [3]


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("keys", "more"),
    [
        ("mix: {register: 1, extend: 1}, at_offices: [EM], to: [JP]", ""),
        ("mix: {register: 1, extend: 3}, at_offices: [EM], to: [GB, JP, US]", ""),
        ("mix: {register: 2, extend: 1}, to: [JP]", ""),
        ("mix: {register: 2, assign: 2, extend: 2, move: 1}, at_offices: [EM, GB], to: [JP, US]", LEDGERS),
    ],
)
def test_the_acts_of_a_load_have_the_shares_of_its_mix(keys, more):
    (load,) = read(keys, more)[0].load
    generator = LoadActGenerator(load, None, dict.fromkeys(load.to, "link" if more else ""))
    stream = RandomStream(1, "mix")
    offices = load.at_offices
    acts = [generator.draw_act(offices[count % len(offices)], count, stream) for count in range(3000)]

    counts = Counter(type(act).__name__.lower().replace("sendpacket", "move") for act in acts)
    total_weight = sum(weight for _, weight in load.mix)
    for verb, weight in load.mix:
        assert counts[verb] / len(acts) == pytest.approx(weight / total_weight, abs=0.03)
    assert len({act for act in acts if isinstance(act, Extend)}) == counts["extend"]
