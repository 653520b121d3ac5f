"""Print the title, questions, answers and grounds of the shipped scenarios, as one text for a reader to judge.

    python tests/campaign/shipped_answers.py                         all of them, which takes several minutes
    python tests/campaign/shipped_answers.py --lang zh cable-cut     only these, in Chinese

The text has what a first screen shows, without the timeline. A comparison is run with one seed.
`answers.py` checks whether the answers are true.
"""

import argparse
from concurrent.futures import ProcessPoolExecutor
from functools import partial

from ipchain.report.answers.compose import build_answer
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.questions import build_short_reply
from ipchain.report.document.terminal_layout import lay_out_block
from ipchain.report.terminal.answer import format_answers
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import ENGLISH, LANGUAGES
from ipchain.sentences.translation import translate_text
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run


def describe_run(scenario, language):
    answer = build_answer(RunFacts(run(scenario)))
    blocks = format_answers(answer, language)
    return [line.plain.rstrip() for block in blocks for line in lay_out_block(block, None)]


def describe_comparison(scenario, language):
    comparison = compare(scenario, seeds=(1,), where=WorkerPool(1, None), reader=build_short_reply)
    summary = summarize_comparison(comparison)
    answer = summary.answer
    rows = [(sentence,) for sentence in answer.sentences]
    if answer.table:
        rows.append((answer.table.title, *answer.table.headings))
        rows.extend((row.option, *(field.text for field in row.fields)) for row in answer.table.rows)
    rows.extend((note,) for note in answer.list_table_notes())
    return [" | ".join(text.in_language(language) for text in row) for row in rows]


def describe_scenario(name, language):
    scenario = load(name)
    describe = describe_comparison if scenario.compare else describe_run
    return "\n".join((f"## {name}", translate_text(scenario.title, language), "", *describe(scenario, language), ""))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", help="scenarios, by name or path; by default all shipped ones")
    parser.add_argument("--lang", default=ENGLISH, choices=LANGUAGES)
    parser.add_argument("--jobs", type=int, default=1, help="how many scenarios run at once")
    arguments = parser.parse_args()

    names = arguments.names or [name for name, _ in list_shipped_scenarios()]
    with ProcessPoolExecutor(arguments.jobs) as pool:
        for text in pool.map(partial(describe_scenario, language=arguments.lang), names):
            print(text, flush=True)


if __name__ == "__main__":
    main()
