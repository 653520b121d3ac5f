"""Play the 28 use cases of the index, and print each first line with its processor time and what was checked of it.

    python -m tests.campaigns.use_cases
    python -m tests.campaigns.use_cases --lang zh --only 5 27

`first` tells how many answers, and clauses of a failure, the models judged, of how many. `changed` tells how many
first lines with one changed fact they found false, of how many; the others are listed, for a change can leave a line
true. `legal` counts the clauses that `legal_model` judged in grounds, remarks and steps' lines; it judges none after a
split, and of several ledgers only the claims between them. The run with a central database is checked likewise.
Of a comparison, the slowest cell is timed, and the first cell with a broken register is told.
The exit code is 1 if a use case is missing, something is false, a clause of a failure is not judged, an
expectation fails, or a run takes 5 s.
"""

import argparse
import re
import sys
import time
from collections import Counter
from typing import NamedTuple

from msgspec.structs import replace

from ipchain.report.answers.causes import find_listed_causes
from ipchain.report.answers.compose import build_answer, build_draft
from ipchain.report.answers.replies import reply_to
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.files import find_shipped_folder
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers.answer_oracle import falsehoods
from tests.support.answers.changed_facts import changed
from tests.support.answers.first_line_model import Judged, holds, judge
from tests.support.answers.legal_model import Model, contradicted
from tests.support.answers.legal_properties import clauses_of, wrong_in
from tests.support.answers.raw_run import Run

NUMBERS = set(range(1, 29))
MOST_SECONDS = 5
ANSWER = "an answer"
_ROW = re.compile(r"^(\d+) \| \[[^]]+\]\(([\w/-]+)\.ipchain\.yaml\) \| ([^|]+) \| ([a-z ]+)$", re.MULTILINE)


class Row(NamedTuple):
    number: int
    name: str
    answer: str
    stream: str


def rows():
    """The numbered rows of the index."""
    index = (find_shipped_folder("scenarios") / "README.md").read_text(encoding="utf-8")
    return sorted(Row(int(number), *rest) for number, *rest in _ROW.findall(index))


def answer_to(result, *changes):
    """With only these of the changes under `but_for`; `test_but_for.py` judges all."""
    facts = RunFacts(result)
    questions = (
        replace(one, but_for=tuple(change for change in one.but_for if change in changes))
        for one in list_questions(result.scenario)
    )
    return build_answer(facts, [find_listed_causes(facts, one, reply_to(facts, one)) for one in questions])


def failure_of(result):
    """The sentences that come before the question, with their keys and facts."""
    told = build_draft(RunFacts(result)).failure
    return tuple(filter(None, (told.main_clause, told.extra_clause))) if told else ()


def central_of(result):
    """The change under `but_for` that plays a central database, if there is one."""
    changes = (change for question in list_questions(result.scenario) for change in question.but_for)
    return next((change for change in changes if change.startswith("central=")), None)


def under_hub(name, change):
    overrides = ("consensus.protocol=hub", f"consensus.first_leader={change.partition('=')[2]}")
    return run(load(name, overrides=overrides), measured=False, keep_messages=False)


def judged(result, answer=None):
    """What is false in the answer, and how many legal clauses the model judged."""
    facts, model, seen = RunFacts(result), Model(result), Counter()
    answers = [(part, answer_to(part)) for part in result.parts.values()] or [(result, answer or answer_to(result))]
    wrong = [one for pair in answers for one in falsehoods(*pair)]
    for question, reply in zip(list_questions(result.scenario), build_draft(facts).replies, strict=True):
        wrong += wrong_in(model, question, reply, seen)
    if facts.history.fork is None:
        wrong += contradicted(model, clauses_of(facts), seen)
    return wrong, sum(count for key, count in seen.items() if isinstance(key, str) and not key.startswith("("))


def judged_first(result):
    """What the models make of the first lines and their grounds, and whether they notice each changed fact.

    An answer counts as one clause. One that cannot be judged is not changed.
    """
    reading, line = Run(result), failure_of(result)
    count, unjudged, false = judge(reading, line)
    noticed = {". ".join(other): bool(judge(reading, other).false) for other in changed(reading, line)}
    for question, reply in zip(list_questions(result.scenario), build_draft(RunFacts(result)).replies, strict=True):
        seen = Counter()

        def is_true(answer, question=question, reply=reply, seen=seen):
            wrong = wrong_in(reading.model, question, replace(reply, answer=answer, grounds=()), seen)
            return not wrong and not judge(reading, (reply.question, answer)).false

        false += [reply.answer] * (not is_true(reply.answer)) + judge(reading, reply.grounds).false
        if seen["judged", question.kind]:
            noticed |= {other: not holds(is_true, other) for other in changed(reading, reply.answer)}
        else:
            unjudged.append(ANSWER)
        count += 1
    return Judged(count, unjudged, false), noticed


def played(scenario):
    """The result, its answer with the central database, and the processor time of both."""
    began = time.process_time()
    result = run(scenario)
    return result, answer_to(result, central_of(result)), time.process_time() - began


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lang", default="en")
    parser.add_argument("--only", type=int, nargs="+", default=NUMBERS, metavar="NUMBER")
    asked = parser.parse_args()
    misses = [f"use case {number} has no scenario" for number in sorted(NUMBERS - {row.number for row in rows()})]
    totals, passed = Counter(), []
    print("No. | Scenario | s | first | changed | legal | First line | Central database\n" + " | ".join(["---"] * 8))
    for row in (row for row in rows() if row.number in asked.only):
        runs = [played(cell) for cell in load_all_cells(load(row.name))]
        result, answer, _ = next((one for one in runs if one[1].register != "whole"), runs[0])
        seconds, (wrong, legal) = max(one[2] for one in runs), judged(result, answer)
        first, noticed = judged_first(result)
        wrong += [*first.false, *(f"{key} is not judged" for key in first.unjudged if key != ANSWER)]
        central = "not played"
        if change := central_of(result):
            wrong += judged(under_hub(row.name, change))[0]
            causes = (cause for one in answer.questions for cause in one.but_for if cause.change == change)
            central = next(causes).said.in_language(asked.lang)
        wrong += ["an expectation fails"] * (not all(one[0].ok for one in runs))
        wrong += [f"takes {seconds:.1f} s"] * (seconds >= MOST_SECONDS)
        misses += [f"{row.name}: {one}" for one in wrong]
        passed += [f"{row.name}: {line}" for line, is_noticed in noticed.items() if not is_noticed]
        count, found = first.clauses - len(first.unjudged), sum(noticed.values())
        totals.update(rows=1, judged=count, clauses=first.clauses, found=found, changed=len(noticed), legal=legal)
        figures = (f"{seconds:.1f}", f"{count} of {first.clauses}", f"{found} of {len(noticed)}", legal)
        print(
            row.number, row.name.rpartition("/")[2], *figures, answer.text(asked.lang), central, sep=" | ", flush=True
        )
    print(f"\n{totals['rows']} scenarios, {len(misses)} misses; {totals['legal']} legal clauses judged in all lines.")
    print(f"First lines: {totals['judged']} of {totals['clauses']} clauses judged.")
    print(f"Changed facts: {totals['found']} of {totals['changed']} noticed.")
    print(*(f"Not found false: {one}" for one in passed), sep="\n")
    print(*misses, sep="\n")
    return int(bool(misses))


if __name__ == "__main__":
    sys.exit(main())
