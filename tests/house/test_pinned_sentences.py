"""Few tests pin the wording of a sentence. `pinned_sentences` states the rule and lists them."""

import pytest
from pinned_sentences import pinned, pinning_tests, triples

SENTENCE = "The run ended before the deadline."


def test_fewer_than_a_hundred_tests_pin_a_sentence():
    assert len(pinning_tests()) < 100, "check keys and facts instead: see tests/sentences/wording.py"


@pytest.mark.parametrize(
    ("source", "count"),
    [
        ("def test_a():\n assert {} in page()", 1),
        ("TEXT = {}\ndef test_a():\n assert page() == TEXT", 1),
        ("@mark.parametrize('text', [{}])\ndef test_a(text):\n assert text in page()", 1),
        ("class TestA:\n def test_a(self):\n  for text in [{}]:\n   assert page().startswith(text)", 1),
        ("def test_a():\n assert page(), {}", 0),
        ("def test_a():\n assert 'The run ended' in page()", 0),
        ("def test_a():\n assert {} in run().stderr", 0),
        ("def test_a():\n with raises(E) as caught: run()\n assert str(caught.value) == {}", 0),
    ],
)
def test_the_counter_finds_a_planted_sentence(source, count):
    found = list(pinned(source.format(repr(SENTENCE)), triples(SENTENCE)))
    assert len(found) == count
