"""Common steps of a legal story, and how to run them and ask about them."""

from ipchain.report.answers.replies import localize_reply, reply_to
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.drawn_stories import played

MARK = {"right": "nova", "kind": "trade-mark", "at_office": "DE", "owner": "ann", "words": "NOVA"}
FILING = {"id": "filing", "register": MARK}
EXTENSION = {"id": "abroad", "extend": {"right": "nova", "at_office": "DE", "to": ["JP", "GB"]}}
ASSIGNMENT = {"id": "sale", "assign": {"right": "nova", "at_office": "DE", "from": "ann", "to": "bob"}}


def run_steps(*steps, **settings):
    scenario = {
        "title": "A scenario",
        "calendar": "2026-03-02",
        "consensus": "hub",
        "offices": ["DE", "JP", "GB"],
        "parties": {"ann": {"name": "Ann", "home": "DE"}, "bob": {"name": "Bob", "home": "DE"}},
        "steps": list(steps),
    }
    return RunFacts(played(scenario | settings))


def ask(facts, **slots):
    question = build_question(slots, facts.scenario)
    return localize_reply(question, reply_to(facts, question))
