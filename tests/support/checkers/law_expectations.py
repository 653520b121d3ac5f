"""Judge an expectation about the law on events that a test makes."""

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.scenario.sections.expectations import Expectation
from tests.support.checkers.made_events import OFFICES, ended, shown, watch

HOLDS, BROKEN, UNTESTED = Finding.HOLDS, Finding.DOES_NOT_HOLD, Finding.NOT_TESTED
END = 600 * SECOND


def expectation(kind, check):
    return Expectation("it", kind, check, "must", "", "", "", 1)


def ledgers(up=OFFICES):
    return [(END, shown(office, 3, up=office in up)) for office in OFFICES]


def judged(checker, records, *, up=OFFICES, why="completed"):
    watch(checker, [*ledgers(up), *records, ended(600, why)])
    return checker.evaluate(END)
