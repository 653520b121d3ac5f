"""Every act is declared whole: its meaning, its step, its sentences and its check."""

from typing import get_args

import pytest

from ipchain.analysis.checkers.cross_ledger.one_title import TITLE_CONDITION_BY_VERB
from ipchain.analysis.checkers.second_reading.dealing_refusals import Disposal
from ipchain.analysis.checkers.second_reading.lifecycle import TRANSITIONS_BY_VERB
from ipchain.analysis.checkers.second_reading.periods import VERBS_ENDING_CLASSES
from ipchain.cli.offices.filing import parse_action
from ipchain.errors import UsageError
from ipchain.rights.actions import ALL_VERBS, VERB_OF, VERBS
from ipchain.rights.acts import ACTS, get_act_kind, list_verbs_where
from ipchain.scenario.sections.steps import STEP_VERBS, VERBS_WITHOUT_ENTRY
from ipchain.sentences.catalogue import LANGUAGES, find_template

BY_OFFICES = {"answer", "import", "hand-over", "hand-out"}
"""No step has these names."""

OPEN_A_PART = {"register", "answer", "import"}
OWN_SENTENCES = {
    "caption": {"register": "files", "extend": "extended", "assign": "assigns", "license": "licenses"}
    | {"decide": "decides-for"},
    "rights": {"did-answer": "did-accept", "did-decide": "did-decide-for"},
}


def missing_sentences(verb):
    keys = [("rights", f"did-{verb}"), *([("caption", verb)] if verb not in BY_OFFICES else [])]
    wanted = [(language, part, OWN_SENTENCES[part].get(key, key)) for part, key in keys for language in LANGUAGES]
    return [one for one in (*wanted, ("zh", "word-verb", verb)) if find_template(*one) is None]


def test_every_action_has_its_meaning_and_its_step():
    assert list(ACTS) == list(ALL_VERBS)
    assert {verb for verb, word in STEP_VERBS.items() if word.build_action} == ACTS.keys() - BY_OFFICES
    assert VERBS_WITHOUT_ENTRY.isdisjoint(ACTS)


@pytest.mark.parametrize("verb", ACTS)
def test_an_act_has_its_sentences_in_every_language(verb):
    assert missing_sentences(verb) == []


def test_an_act_without_sentences_is_noticed():
    assert len(missing_sentences("bequeath")) == 2 * len(LANGUAGES) + 1


@pytest.mark.parametrize("verb", sorted(ACTS.keys() - OPEN_A_PART))
def test_the_checker_knows_the_transitions_of_an_act(verb):
    assert ACTS[verb].event in {None, *TRANSITIONS_BY_VERB[verb]}


def declared_title_condition(act):
    if act.moves_title:
        return "held"
    return "not-leaving" if act.is_dealing else "none"


def test_the_title_checker_classifies_every_act_as_it_is_declared():
    assert {verb: declared_title_condition(act) for verb, act in ACTS.items()} == TITLE_CONDITION_BY_VERB


def test_the_oracle_agrees_on_the_acts_that_need_consent_or_end_classes():
    assert {VERB_OF[action] for action in get_args(Disposal)} == set(list_verbs_where(lambda act: act.needs_consent))
    assert set(list_verbs_where(lambda act: act.can_end_part)) == VERBS_ENDING_CLASSES


@pytest.mark.sampled(7)
@pytest.mark.parametrize("verb", ACTS)
def test_required_fields_are_fields_of_the_action(verb):
    assert set(ACTS[verb].required_fields) <= set(ALL_VERBS[verb].__struct_fields__)


def test_a_verb_that_is_no_act_has_no_property():
    assert list_verbs_where(lambda act: act.has_legal_effect) == ("extend", "assign", "license", "pledge")
    assert not get_act_kind("vote").has_legal_effect


@pytest.mark.parametrize("verb", VERBS)
def test_the_command_line_reads_every_field_of_an_act(verb):
    """Each value is readable or is refused as the user's mistake; no type is unknown."""
    for field in VERBS[verb].__struct_fields__:
        with pytest.raises(UsageError):
            parse_action(verb, (f"{field}=1", f"{field}=1"))
