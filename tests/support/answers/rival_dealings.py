"""Runs in which an owner deals with one right several times."""

from collections import Counter

from ipchain.report.answers.replies import reply_to
from ipchain.scenario.loading.questions import build_question
from tests.support.answers.legal_model import Model
from tests.support.answers.legal_properties import wrong_in
from tests.support.answers.step_runs import MARK, run_steps

PARTIES = ["Ann", "Bob", "Cleo", "Dan"]
MONTH = {"jump": "1 month"}


def license_to_cleo(office="DE", name="licence", **details):
    terms = {"right": "nova", "at_office": office, "from": "ann", "to": "cleo", "territory": ["DE", "GB", "JP"]}
    return {"id": name, "license": terms | details}


def assign(assignor="ann", assignee="bob", office="GB", **details):
    terms = {"right": "nova", "at_office": office, "from": assignor, "to": assignee}
    return {"id": f"to-{assignee}", "assign": terms | details}


def run_dealings(*steps, **settings):
    filing = {"register": MARK | {"nice_classes": [9, 25]}}
    extension = {"extend": {"right": "nova", "at_office": "DE", "to": ["GB", "JP"], "route": "direct"}}
    return run_steps(filing, extension, {"jump": "1 year"}, *steps, parties=PARTIES, **settings)


def find_falsehoods(facts, **slots):
    question = build_question(slots, facts.scenario)
    return wrong_in(Model(facts.result), question, reply_to(facts, question), Counter())
