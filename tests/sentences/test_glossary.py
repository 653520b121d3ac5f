"""The glossary is a table that a program reads: `ipchain explain WORD`."""

import re

import pytest
from msgspec.structs import asdict

from ipchain.cli.authoring.explain import explain_topic
from ipchain.errors import UsageError
from ipchain.scenario.describing.explain import explain
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.sentences.catalogue import LANGUAGES, load_section
from ipchain.sentences.glossary import find_meanings, load_glossary


def rows():
    return [asdict(row) for row in load_glossary()]


def test_no_row_is_there_twice():
    assert len(set(load_glossary())) == len(load_glossary()) > 100


def test_the_false_friends_are_there_with_a_meaning_for_each_side():
    for word in ("term", "grant", "transfer", "block", "register", "office", "commit"):
        areas = {row["area"] for row in rows() if row["term"] == word}
        assert len(areas) > 1, word


def test_meanings_are_one_or_two_sentences():
    for row in rows():
        assert row["meaning"].endswith("."), row
        assert len(re.findall(r"[.!?](?: |$)", row["meaning"])) <= 3, row
        assert len(row["meaning"]) < 240, row


def test_rows_stand_in_the_order_of_the_alphabet():
    terms = [row["term"].lower() for row in rows()]
    assert terms == sorted(terms)


@pytest.mark.slow
def test_explain_knows_every_row():
    for row in rows():
        assert f"{row['term']}  (glossary: {row['area']})\n  {row['meaning']}" in explain_topic(row["term"])


def test_no_shipped_scenario_hides_a_term_from_explain():
    names = {name.rpartition("/")[2] for name, _ in list_shipped_scenarios(with_large=True)}

    assert names.isdisjoint(row.term for row in load_glossary())


@pytest.mark.parametrize(
    ("word", "meaning_count"),
    [("held", 1), ("parked", 1), ("skipped", 1), ("title", 2), ("lag", 2), ("live", 2), ("transaction", 3)],
)
def test_a_word_of_the_manual_is_explained_in_each_of_its_senses(word, meaning_count):
    assert explain_topic(word).count("(glossary: ") == meaning_count


@pytest.mark.parametrize(
    "word",
    ["ledger", "quorum", "certificate", "HOLDS", "FAILED", "not tested", "not-tested", "NOT TESTED", "samples",
     "guarantee", "DOES NOT HOLD"],
)  # fmt: skip
def test_the_words_of_our_own_output_are_explained(word):
    assert "(glossary: " in explain(word)


@pytest.mark.parametrize(
    ("word", "term"),
    [
        ("sale", "assignment"),
        ("trademarks", "trade mark"),
        ("exclusive license", "exclusive licence"),
        ("time to final", "commit latency"),
        ("GDPR", "data protection"),
        ("备案", "recordal"),
        ("区块链", "blockchain"),
    ],
)
def test_a_synonym_a_us_spelling_and_a_chinese_word_lead_to_the_term(word, term):
    assert [row.term for row in find_meanings(word)] == [term]


def test_a_topic_outside_the_simulator_is_explained_as_such():
    assert "(glossary: not modelled)" in explain("NFTs")


def test_synonyms_keys_and_related_terms_belong_to_rows():
    row_keys = {row.key for row in load_glossary()}
    sections = ("word-synonyms", "word-format-keys", "word-related-terms")

    assert {key for language in LANGUAGES for name in sections for key in load_section(language, name)} <= row_keys
    assert {key for row in load_glossary() for key in row.related} <= row_keys
    assert [row.key for row in load_glossary() if row.area == "not modelled" and not row.related] == []


def test_a_false_friend_is_explained_for_each_area():
    assert explain("Block").count("(glossary: ") == 3


def test_a_word_of_the_format_is_explained_first_and_its_glossary_row_after_it():
    text = explain("partition")
    assert 0 < text.index("  (") < text.index("(glossary: network)")


def test_an_unknown_word_gets_the_nearest_of_the_glossary_too():
    with pytest.raises(UsageError, match="did you mean 'heartbeat_interval'"):
        explain("heartbeet")
    with pytest.raises(UsageError, match="did you mean 'membership proof'"):
        explain("membership-prof")
