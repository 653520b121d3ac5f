"""What a report finds through an index or in one sweep, against a plain scan of random input."""

from random import Random
from types import SimpleNamespace

from ipchain.report.data.name_search import NameSearch
from ipchain.report.run_tables import _format_active_faults
from ipchain.simulator.facts.records import FaultSpan

ALPHABET = b"ab-]^\\[&\n\x00\xff"
"""Few bytes, so that names occur by chance. Most have a meaning in a pattern."""


def test_a_name_is_found_wherever_it_occurs():
    for seed in range(100):
        rng = Random(seed)
        alphabet = rng.sample(ALPHABET, 3)
        names = [bytes(rng.choices(alphabet, k=rng.randint(1, 5))) for _ in range(rng.randrange(5))]
        search = NameSearch(names)
        for length in range(12):
            text = bytes(rng.choices(alphabet, k=length))
            assert search.matches(text) == any(name in text for name in names), (names, text)


def test_unsorted_moments_get_the_faults_that_are_active_then():
    for seed in range(100):
        rng = Random(seed)
        spans = []
        for number, from_us in enumerate(sorted(rng.choices(range(20), k=rng.randrange(6)))):
            ended_us = None if rng.random() < 0.2 else from_us + rng.randrange(8)
            spans.append(FaultSpan(SimpleNamespace(id=f"fault-{number}"), (), from_us, 30, ended_us))
        moments = rng.choices(range(30), k=10)
        expected = {
            moment: " ".join(span.fault.id for span in spans if span.is_active_at(moment)) for moment in moments
        }

        assert _format_active_faults(spans, moments) == expected, seed
