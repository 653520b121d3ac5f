"""Rules that compare the timeline of a single run with its trace. Each yields the contradictions that it finds."""

import re
from collections import Counter

from tests.support.combinations.combined_scenarios import HOME, NEW_NAME, OFFICE_NAMES, WORDS, get_right_id
from tests.support.combinations.run_outputs import list_texts
from tests.support.combinations.terminal_lines import list_expected_lines
from tests.support.wording.sentences import pattern

OFFICE_NAME = f"(?:{'|'.join(OFFICE_NAMES.values())})"
OFFICE_LIST = re.compile(rf"(?P<offices>{OFFICE_NAME}(?:(?:,| and) {OFFICE_NAME})*)(?:, the leader,)?")
BALLOT_SIDE = re.compile(rf"{OFFICE_LIST.pattern} (?P<choice>yes|no)\b(?! [a-z])")
UNCOUNTED_BALLOTS = re.compile(rf"ballots? of {OFFICE_LIST.pattern}")


def find_named_offices(text):
    return {code for code, name in OFFICE_NAMES.items() if re.search(rf"\b{name}\b", text)}


def check_shown_texts(outputs):
    """The terminal and the report have the answer of summary.json, and the terminal its steps, unless it says so."""
    language = outputs.combination["language"]
    stored = outputs.summary["answer"]
    lists = {asked["answer"]["en"]: asked["parts"] for asked in stored["questions"] if asked["parts"]}
    answer = [lists.get(sentence["en"], sentence) for sentence in stored["sentences"]]
    page = remove_spaces(outputs.page)
    for text in list_texts(answer, language):
        if remove_spaces(text) not in page:
            yield f"report.html lacks: {text}"

    printed_lines = [remove_spaces(line) for line in outputs.run.text.splitlines()]
    for texts in list_expected_lines(outputs):
        if not any(all(remove_spaces(text) in line for text in texts) for line in printed_lines):
            yield f"the terminal lacks: {' | '.join(texts)}"


def remove_spaces(text):
    return "".join(text.split())


def check_step_outcomes(outputs):
    """The row of a step is marked as refused if the ledger refused it, and as open only if it was not decided."""
    for ledger in outputs.ledgers:
        for decision in ledger.select_events("StepDecided"):
            row = outputs.find_step_row(decision["step"])
            if row is None:
                continue
            tone = row.get("tone", "done")
            is_refusal_hidden = decision["outcome"] == "refused" and tone != "refused"
            if is_refusal_hidden or (decision["outcome"] == "committed" and tone == "open"):
                yield f"the trace says {decision['outcome']}, but the row is {tone}: {row['text']['en']}"


def check_ballots(outputs):
    """A row lists exactly the ballots that the ledger accepted. The report lists others only with their fate."""
    ballots = outputs.ledgers[0].select_events("BallotTaken")
    for step in outputs.scenario["steps"]:
        row = outputs.find_step_row(step["id"])
        if "vote" not in step or row is None:
            continue
        motion = step["vote"]["proposal"]
        accepted = {(ballot["voter"], ballot["choice"]) for ballot in ballots if ballot["motion"] == motion}
        sides = BALLOT_SIDE.finditer(row["text"]["en"])
        listed = {(voter, side["choice"]) for side in sides for voter in find_named_offices(side["offices"])}
        if listed != accepted:
            yield f"the ledger accepted {sorted(accepted)}: {row['text']['en']}"

    for side in BALLOT_SIDE.finditer(outputs.page):
        passage = outputs.page[side.start() : side.end() + 300]
        uncounted = find_named_offices(" ".join(UNCOUNTED_BALLOTS.findall(passage)))
        if find_named_offices(side["offices"]) - uncounted - {ballot["voter"] for ballot in ballots}:
            yield f"report.html has ballots that the ledger did not accept: {passage[:120]}"


def check_crashes(outputs):
    """A row says that an office crashes only while a crash fault is aimed at it."""
    for row in outputs.rows:
        for count in (1, 2):
            if crash := pattern("timeline.crash", offices=OFFICE_LIST, count=count).search(row["text"]["en"]):
                if not find_named_offices(crash["offices"]) <= find_crash_targets(outputs, row["at_us"]):
                    yield f"no crash was injected at {row['at_us']} us: {row['text']['en']}"
                break


def find_crash_targets(outputs, at_us):
    targets = set()
    for ledger in outputs.ledgers:
        ended_us = {end["fault"]: end["at"] for end in ledger.select_events("FaultEnded")}
        for start in ledger.select_events("FaultBegan"):
            if start["kind"] == "crash" and start["at"] <= at_us <= ended_us.get(start["fault"], at_us):
                targets.update(start["targets"])
    return targets


def list_election_rows(outputs, ledger):
    rows = (row for row in outputs.rows if row["kind"] in ("election", "reelection"))
    return [row for row in rows if row.get("subject", "") == ledger.name]


def classify_succession(ledger, row):
    """Say from the trace how the leader in this row came to lead: `first`, `change`, `same`, or `unchosen`.

    It is `turn` if the office succeeds itself, but the rounds between were another's, who never took them up.
    """
    named = find_named_offices(row["text"]["en"])
    choices = ledger.select_events("LeaderChosen")
    moments = [choice["at"] if choice["office"] in named else None for choice in choices]
    if row["at_us"] not in moments:
        return "unchosen"
    index = moments.index(row["at_us"])
    if index == 0:
        return "first"

    current = choices[index]
    previous = max(reversed(choices[:index]), key=lambda choice: choice["round"])
    if previous["office"] != current["office"]:
        return "change"
    for entered in ledger.select_events("RoundEntered"):
        is_between = previous["round"] < entered["round"] < current["round"]
        if is_between and entered["leader"] not in (None, current["office"]):
            return "turn"
    return "same"


def check_successions(outputs):
    """The office that a row names has just been chosen, and does not take over from itself."""
    for ledger in outputs.ledgers:
        for row in list_election_rows(outputs, ledger):
            text = row["text"]["en"]
            succession = classify_succession(ledger, row)
            if succession == "unchosen":
                yield f"the trace has no such choice at {row['at_us']} us: {text}"
            elif succession in ("first", "same") and pattern("timeline.takes-over").search(text):
                yield f"no other office led before {row['at_us']} us: {text}"


def check_leader_changes(outputs):
    """The metric counts the rows in which one office succeeds another. A row may stand for several changes."""
    for ledger in outputs.ledgers:
        measured = ledger.find_statistic("leader_changes", "total")
        successions = Counter()
        for row in list_election_rows(outputs, ledger):
            successions[classify_succession(ledger, row)] += row.get("count", 1)
        changes = successions["change"]
        if measured is not None and not changes <= measured <= changes + successions["turn"]:
            yield f"leader_changes is {measured}, but the rows show {dict(successions)}"


def check_holder_name(outputs):
    """An office that has recorded a change of name answers a query with the new name."""
    row = outputs.find_step_row("later")
    if outputs.combination["question"] != "holder_name" or row is None or row.get("tone") == "open":
        return
    for decision in outputs.ledgers[0].select_events("StepDecided"):
        is_recorded = (decision["step"], decision["outcome"]) == ("act", "committed") and decision["at"] < row["at_us"]
        if is_recorded and NEW_NAME not in row["text"]["en"]:
            yield f"{HOME} has recorded the name {NEW_NAME}: {row['text']['en']}"


def check_name_of_right(outputs):
    """The answer and the rows call the right by its id or by its words, unless a text has the two side by side."""
    right = rf"\b{get_right_id(outputs.combination)}\b"
    texts = list_texts([outputs.summary["answer"], outputs.rows])
    if any(re.search(rf"{right}\W+{WORDS}|{WORDS}\W+{right}", text) for text in texts):
        return
    by_id = [text for text in texts if re.search(right, text)]
    by_words = [text for text in texts if WORDS in text]
    if by_id and by_words:
        yield f"one right has two names: {by_id[0]} / {by_words[0]}"


TIMELINE_RULES = (
    check_shown_texts,
    check_step_outcomes,
    check_ballots,
    check_crashes,
    check_successions,
    check_leader_changes,
    check_holder_name,
    check_name_of_right,
)
