"""Every "but for" of the shipped files is true when its change is written and played as a file of its own.

    python -m tests.campaigns.causes [--why] [NAME ...]

Each change is made to the file's text, as an author would make it, and that file is played to its end with all built-in
checks. Nothing of `changes` or `replays` is used for that. With `--why`, the findings of the search are judged too.
A line is true if the file gives the value that the line has, and the words that it says. Times of waiting may differ,
and a figure by a tenth: in the file, what waited for a missing step comes sooner.
The exit code is 1 if a line is false.
"""

import argparse
import re
import shutil
import sys
import tempfile
from pathlib import Path

from msgspec.structs import replace

from ipchain.report.answers.causes import find_all_causes
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.statements import state_counterfactual
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import LANGUAGES
from ipchain.sentences.clauses import join_clauses
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.search.shrinking.plain_data import format_scenario_data, parse_scenario_data

FILES = {name.rpartition("/")[2]: Path(str(file)) for name, file in list_shipped_scenarios()}
DAY = re.compile(r"\d+ [A-Z][a-z]+ \d{4}")
WAIT = re.compile(r"\d[\d.]* ?(ms|min|s|h|毫秒|分钟|分|秒|小时)(?![a-z])")


def judged(path, *, searches=False):
    """Each line of a file's run, with what is wrong with it; empty if it is true."""
    scenario = load(path)
    if scenario.compare or not (searches or any(one.but_for for one in list_questions(scenario))):
        return []
    facts, played = RunFacts(run(scenario)), {}
    lines = []
    for question, causes in zip(list_questions(scenario), find_all_causes(facts, searches=searches), strict=True):
        for cause in causes:
            if cause.change not in played:
                played[cause.change] = RunFacts(run(own_file(path, scenario, cause.change)))
            lines.append((cause, wrong_in(cause, reply_to(facts, question), reply_to(played[cause.change], question))))
    return lines


def wrong_in(cause, before, after):
    if not is_alike(cause.value, after.value):
        return f"the file gives {after.value}, not {cause.value}"
    if cause.finding != "unknown" and (cause.finding == "same") != is_alike(before.value, after.value):
        return f"the answer goes from {before.value} to {after.value}"
    if cause.finding == "same" and DAY.findall(before.answer) != DAY.findall(after.answer):
        is_told = cause.changes_details and all(day in cause.said.en for day in DAY.findall(after.answer))
        return "" if is_told else f"the dates change: {after.answer}"
    if cause.finding != "decides":
        return ""

    if cause.said.en.endswith("; elsewhere nothing would change."):
        old_clauses, new_clauses = (reply.answer.arguments["clauses"] for reply in (before, after))
        after = replace(after, answer=join_clauses(clause for clause in new_clauses if clause not in old_clauses))
    statement = state_counterfactual(after) or after.answer
    for language in LANGUAGES:
        if words(statement.text(language)) not in words(cause.said.in_language(language)):
            return f"the file says: {statement.text(language)}"
    return ""


def is_alike(one, other):
    if isinstance(one, float) and isinstance(other, float):
        return min(one, other) >= 0.9 * max(one, other)
    return one == other


def words(text):
    return re.sub(r"\W", "", WAIT.sub("", text)).lower()


def own_file(path, scenario, change):
    """The changed file, loaded from a copy of its folder. A setting is given as `--set`."""
    file = parse_scenario_data(path.read_text(encoding="utf-8"))
    file = {key: value for key, value in file.items() if key not in {"ask", "answers", "expect"}}
    for section, loaded in (("steps", scenario.steps), ("faults", scenario.faults)):
        for entry, one in zip([one for one in file.get(section, ()) if "chaos" not in one], loaded, strict=True):
            entry["id"] = one.id
    if not scenario.clock.is_dated:
        file["duration"] = f"{scenario.duration_us // 1000} ms"
    entries = {one["id"]: one for one in (*file.get("steps", ()), *file.get("faults", ())) if "id" in one}
    path_of_key, _, value = change.partition("=")
    name, _, key = path_of_key.partition(".")
    overrides = ()
    if name == "central":
        overrides = ("consensus.protocol=hub", f"consensus.first_leader={value}")
    elif name in entries and key:
        set_key(entries[name], key, value)
    elif value:
        overrides = (change,)
    else:
        for one in change.split("+"):
            take_away(file, entries[one])
    with tempfile.TemporaryDirectory() as folder:
        copy = Path(shutil.copytree(path.parent, Path(folder) / "beside")) / path.name
        copy.write_text(format_scenario_data({key: one for key, one in file.items() if one != []}), encoding="utf-8")
        return load(copy, overrides=overrides)


def set_key(entry, key, value):
    (details,) = (one for name, one in entry.items() if isinstance(one, dict) and name != "confidential")
    place = entry if key in entry else details
    if value:
        place[key] = value
    else:
        del place[key]


def take_away(file, entry):
    """What waited for a step waits for what that step waited for. A thief's steps go with the theft."""
    steps, faults = file.get("steps", []), file.get("faults", [])
    if entry in faults:
        faults.remove(entry)
        keys = [one["key"] for one in faults if "key" in one]
        stolen = {key["office"] for key in keys if key["event"] == "stolen"}
        for step in [one for one in steps if one.get("signed_by") == "thief"]:
            if next(one["at_office"] for one in step.values() if isinstance(one, dict)) not in stolen:
                take_away(file, step)
        return
    for filing in (one["register"] for one in steps if "register" in one and "pay" in entry):
        if filing["right"] == entry["pay"]["right"] and entry["pay"]["for"] != "royalty":
            filing["fees"] = "played"  # else a fee that no step pays counts as paid
    place = steps.index(entry)
    start = {key: entry[key] for key in ("at", "after", "reaches") if key in entry}
    if not start.keys() & {"at", "after"}:
        start |= {"after": steps[place - 1]["id"]} if place else {"at": "0 s"}
    following = [one for one in steps[place + 1 : place + 2] if not one.keys() & {"at", "after"}]
    for one in (*following, *(one for one in (*steps, *faults) if one.get("after") == entry["id"])):
        one.pop("after", None)
        one.pop("reaches", None)
        one.update(start)
    del steps[place]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", default=list(FILES), help="shipped scenarios or paths")
    parser.add_argument("--why", action="store_true", help="also judge what the search finds")
    asked = parser.parse_args()
    count = files = false = 0
    for name in asked.names:
        lines = judged(FILES.get(name) or Path(name), searches=asked.why)
        for cause, wrong in lines:
            print(name, cause.change, cause.said.en, f"FALSE: {wrong}" if wrong else "true", sep=" | ", flush=True)
        count, files, false = count + len(lines), files + bool(lines), false + sum(bool(wrong) for _, wrong in lines)
    print(f"\n{count} lines of {files} files, {false} false.")
    return int(bool(false))


if __name__ == "__main__":
    sys.exit(main())
