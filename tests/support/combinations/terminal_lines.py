"""Derives from summary.json the lines that the terminal must print.

A line is a list of texts that stand side by side.
"""

from ipchain.sentences.catalogue import load_section
from tests.support.combinations.run_outputs import list_texts
from tests.support.wording.sentences import pattern, wording

QUESTIONS_WITH_VALUE = {"metric", "always", "confidential", "noticed", "decision", "power"}


def list_expected_lines(outputs):
    """Yield the answer, and the steps: in the timeline unless it says that it omits rows, or as facts and ballots."""
    language = outputs.combination["language"]
    summary = outputs.summary
    yield from list_answer_lines(summary["answer"], language)
    if not has_timeline(summary):
        yield from list_fact_lines(summary, language)
        yield from list_ballot_lines(summary, language)
        yield from list_step_lines(list_uncovered_rows(outputs), language)
    elif not pattern("timeline.omitted", language).search(outputs.run.text):
        yield from list_step_lines(outputs.rows, language)


def has_timeline(summary):
    return bool(summary["faults"] or summary["live"]) or summary["answer"]["register"] != "whole"


def list_answer_lines(answer, language):
    questions_by_answer = {question["answer"]["en"]: question for question in answer["questions"]}
    for sentence in answer["sentences"]:
        if question := questions_by_answer.get(sentence["en"]):
            yield from list_value_lines(question, language)
        else:
            yield list_texts(sentence, language)


def list_value_lines(question, language):
    """Yield the table or the value that answers a question, or else its sentence."""
    if question["table"]:
        for row in question["table"]["rows"]:
            yield [row[key][language] for key in ("place", "value", "record", "ground") if row[key]]
            yield from ([text] for text in list_texts([row["details"], row["citation"]], language))
    elif question["vote"] and question["kind"] == "power":
        yield from list_blocker_lines(question["vote"], language)
    elif question["vote"]:
        yield [wording(f"votes.answer-{question['vote']['outcome']}", language)]
    elif question["kind"] in QUESTIONS_WITH_VALUE and question["brief"]:
        yield [wording(f"value-answers.{question['kind']}", language), question["brief"][language]]
    else:
        yield from ([text] for text in list_texts(question["parts"] or question["answer"], language))


def list_blocker_lines(vote, language):
    names = {voter["office"]: voter["name"][language] for voter in vote["voters"]}
    if all(group["size"] > 1 for group in vote["blocking_groups"]):
        yield [wording("votes.nobody-alone", language)]
    for group in vote["blocking_groups"]:
        size = group["size"]
        offices = [names[office] for office in group["offices"]]
        is_any_office = size < len(offices) == vote["entitled"]
        if is_any_office and size == 1:
            yield [wording("votes.any-office", language)]
        elif is_any_office:
            yield [wording("votes.any-offices", language, count=size)]
        elif size == 1:
            plural = {"count": len(offices)} if language == "en" else {}
            yield [*offices, wording("votes.alone", language, offices="", **plural)]
        else:
            yield [*offices, wording("votes.such-as", language, offices="", count=size)]


def list_step_lines(rows, language):
    for row in rows:
        if row["kind"] != "step":
            continue
        line = [row.get("event", row["text"])[language].rstrip(".。")]
        if outcome := row.get("outcome"):
            line.append(name_outcome(outcome, language))
        yield line
        yield list_texts(row.get("detail"), language)


def name_outcome(outcome, language):
    timeline_word = load_section(language, "run-timeline").get(f"outcome-{outcome}")
    return timeline_word or load_section(language, "word-outcome").get(outcome, outcome)


def list_uncovered_rows(outputs):
    """List the rows of steps that the stored facts and ballots lack, so that no step can vanish with them."""
    covered_ids = {fact["step"] for fact in outputs.summary["case_facts"]["facts"]}
    covered_ids |= {motion["step"] for ledger in outputs.summary["votes"] for motion in ledger["motions"]}
    covered_ids |= {step["id"] for step in outputs.scenario["steps"] if "vote" in step}
    return [row for row in outputs.rows if row["kind"] == "step" and row["subject"] not in covered_ids]


def list_fact_lines(summary, language):
    """Yield the facts that bear on the question, and the count of the others."""
    case = summary["case_facts"]
    facts = [fact for fact in case["facts"] if fact.get("is_on_subject", True)]
    for fact in facts:
        yield [fact["caption"][language]]
        yield from (list_texts(result, language) for result in fact.get("results", []))

    omitted_count = len(case["facts"]) - len(facts)
    if omitted_count and case["subject"]:
        yield [wording("case-note.facts-about", language, subject=case["subject"][language], count=omitted_count)]
    elif omitted_count:
        yield [wording("case-note.facts-shortened", language, count=omitted_count)]


def list_ballot_lines(summary, language):
    votes = (motion["vote"] for ledger in summary["votes"] for motion in ledger["motions"])
    for vote in votes:
        yield [vote["proposer"][language], vote["purpose"][language]]
        for voter in vote["voters"]:
            if any(voter["votes"]):
                yield [voter["name"][language], wording(f"votes.ballot-{voter['ballot']}", language)]
