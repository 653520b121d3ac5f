"""Metamorphic test: under `registers: separate`, no other office changes the answer for a country.

    python -m tests.campaigns.separate_registers --seeds 1-100 --families spaced,honest,rival

Each random story has three offices and a few dealings in one mark. It is compared with

- `alone`: a run of one office under `one-title`, with only the requests that this office receives. A designation runs
  with WIPO, which receives them in its place.
- `renamed`: the same story, with each step naming another of its offices.

Compared are the acceptance of each request, the owners in law of each class, each dealing's effect and validity, and
the assignees whom it does not bind: at the end, and on one earlier day.

In the family `one-office`, each dealing is sent to one office. The lone office gets the others years later, and only
its entries and owners are compared. There and with pledges, a buyer may deal before its purchase is recorded. That
counts only under `separate`, so the lone office keeps that setting.

Both sides apply the same national rules, so the test cannot show that these are right. Exits with 1 on a difference.
"""

import argparse
import json
import random
import sys
import warnings
from datetime import date, timedelta
from typing import NamedTuple

import ipchain
from ipchain.report.answers.effects import classify_effect
from ipchain.report.answers.later_assignees import judge_later_assignees, list_free_assignees
from ipchain.report.answers.owners_in_law import find_owners_in_law

OFFICES = ("US", "EM", "JP", "CN", "KR", "GB", "DE", "FR")
PARTIES = ("Alder", "Birch", "Cedar", "Damson", "Elm", "Fir", "Gorse")
CLASSES = (9, 11, 35)
FIRST_DAY = date(2028, 3, 1)
LAST_DAY = date(2030, 1, 1)
WIPO = "IB"


class Family(NamedTuple):
    """A kind of story. `gap_days` lie between two dealings; with `has_rivals`, former owners deal again."""

    gap_days: tuple[int, int]
    has_rivals: bool = False
    has_classes: bool = False
    has_local_acts: bool = False
    route: str = "direct"
    recordal: str = "each-office"


FAMILIES = {
    "spaced": Family((70, 120)),
    "honest": Family((1, 30)),
    "rival": Family((1, 30), has_rivals=True),
    "classes": Family((1, 30), has_classes=True),
    "pledges-and-disputes": Family((1, 30), has_rivals=True, has_local_acts=True),
    "madrid": Family((1, 30), has_rivals=True, route="madrid"),
    "one-office": Family((1, 90), has_rivals=True, recordal="one-office"),
}


class Request(NamedTuple):
    id: str
    day: date
    verb: str
    act: dict


class Story(NamedTuple):
    """`times` are the offices' processing times in days. The first office is that of origin."""

    times: dict[str, int]
    requests: list[Request]
    earlier_day: date


# ---- stories ------------------------------------------------------------------------------------


def draw_story(name, seed):
    rng = random.Random(f"{name}-{seed}")
    family = FAMILIES[name]
    # Dealings are entered on even days and local acts on odd ones, so that no two race within a day.
    unit = 2 if family.has_local_acts else 1
    times = {office: unit * rng.choice((2, 7, 10, 14, 30, 60)) for office in rng.sample(OFFICES, 3)}
    owners = [PARTIES[0]]
    classes_by_owner = {PARTIES[0]: list(CLASSES)}
    requests = []
    day = FIRST_DAY
    count = rng.randint(2, 4)
    for number in range(1, count + 1):
        verb = "assign" if family.route == "madrid" else rng.choice(("assign", "assign", "license"))
        act = {"right": "nova", "from": rng.choice(owners) if family.has_rivals else owners[-1], "to": PARTIES[number]}
        if family.has_classes:
            act |= draw_classes(rng, verb, act["to"], classes_by_owner)
        if verb == "license":
            act |= {"territory": rng.sample(list(times), rng.randint(1, 3)), "exclusive": rng.random() < 0.5}
        else:
            owners.append(act["to"])
            if number == count and rng.random() < 0.3:
                act["territory"] = rng.sample(list(times), rng.randint(1, 2))
        if family.has_rivals:
            act |= draw_rival_terms(
                rng, verb, day, [request for request in requests if "from" in request.act and request.verb != "pledge"]
            )
        act["at_office"] = rng.choice(act.get("territory", list(times)))
        requests.append(Request(f"d{number}", day, verb, act))
        if family.has_local_acts:
            requests += draw_local_acts(rng, number, day + timedelta(1), rng.choice(list(times)), owners)
        day += timedelta(unit * rng.randint(*family.gap_days))

    if family.route == "madrid":
        times[WIPO] = rng.choice((2, 14, 60))
    return Story(times, requests, requests[-1].day + timedelta(rng.randint(1, 30)))


def draw_classes(rng, verb, grantee, classes_by_owner):
    """Let an owner deal in some of its classes. An assignment takes all that it has, or one."""
    grantor = rng.choice([owner for owner, classes in classes_by_owner.items() if classes])
    held_classes = classes_by_owner[grantor]
    classes = (
        list(held_classes)
        if rng.random() < 0.3
        else rng.sample(held_classes, rng.randint(1, 2) % len(held_classes) or 1)
    )
    if verb == "assign":
        classes_by_owner[grantor] = [number for number in held_classes if number not in classes]
        classes_by_owner[grantee] = classes
    return {"from": grantor, "part_of": classes}


def draw_rival_terms(rng, verb, day, earlier_dealings):
    terms = {}
    if verb == "assign" and rng.random() < 0.15:
        terms["share"] = "1/2"
    if earlier_dealings and rng.random() < 0.25:
        terms["notice_of"] = rng.choice(earlier_dealings).id
    if rng.random() < 0.25:
        terms["signed"] = str(day - timedelta(rng.randint(1, 40)))
    return terms


def draw_local_acts(rng, number, day, office, owners):
    """Draw what happens in one register alone: a pledge, a freezing order, a seizure or a dispute of title."""
    subject = {"right": "nova", "at_office": office}
    party = rng.choice(owners)
    acts = rng.choice(
        (
            [("pledge", {"from": party, "to": PARTIES[-1]})],
            [("pledge", {"from": party, "to": PARTIES[-2]})],
            [("freeze", {})],
            [("seize", {"by": PARTIES[-1]})],
            [("challenge", {"by": party, "ground": "title"}), ("decide", {"upheld": True})],
            [],
        )
    )
    return [Request(f"{verb}{number}", day, verb, subject | terms) for verb, terms in acts]


def build_scenario(times, requests, route="direct", **settings):
    origin, *others = (office for office in times if office != WIPO)
    filing = {"right": "nova", "kind": "trade-mark", "at_office": origin, "owner": PARTIES[0], "nice_classes": CLASSES}
    steps = [{"at": "2026-01-13", "register": filing}]
    if others:
        steps.append({"extend": {"right": "nova", "at_office": origin, "to": others, "route": route}})
    ids = {request.id for request in requests}
    for request in requests:
        act = {key: value for key, value in request.act.items() if key != "notice_of" or value in ids}
        timing = {"after": steps[-1]["id"]} if request.verb == "decide" else {"at": str(request.day)}
        steps.append({"id": request.id, **timing, request.verb: act})
    offices = {office: {"recordal_time": f"{days} days"} for office, days in times.items()}
    return {"offices": offices, "parties": list(PARTIES), "consensus": "hub", "steps": steps, **settings}


# ---- the comparison -----------------------------------------------------------------------------


def observe(scenario, requests, earlier_day):
    """Run a scenario, and return its answers by (office, subject, detail)."""
    with warnings.catch_warnings(action="ignore"):
        result = ipchain.run(ipchain.load(scenario))
    facts = result._facts  # the values behind `ask`, which is much slower because it also words the grounds
    answers = {("", "invariants", ""): "violated"} if result.verdict == "does-not-hold" else {}
    ids = {request.id for request in requests}
    for step in facts.steps.values():
        if (step.repeats or step.id) in ids:
            answers[step.office, "entries", step.repeats or step.id] = (
                facts.requests.get_step_outcome(step.id) == "committed"
            )

    for subject, day in (("law at the end", LAST_DAY), ("law earlier", earlier_day)):
        run = facts.as_of(day)
        for right in run.law.list_with_divisions("nova"):
            parts = [part for part in right.parts if part.office != WIPO]
            owners_by_office = find_owners_in_law(run, right, [part.office for part in parts])
            for part in parts:
                owners = owners_by_office[part.office]
                for nice_class in right.list_remaining_classes(part):
                    answers[part.office, subject, f"owner of {nice_class}"] = (
                        owners if isinstance(owners, str) else sorted(owners)
                    )
        for step_id in sorted(ids):
            rows = run.law.effects.get(step_id, ())
            free_assignees = list_free_assignees(run, rows, judge_later_assignees(run, run.steps[step_id], rows))
            for row in rows:
                answers[row.office, subject, step_id] = (
                    classify_effect(row),
                    row.validity,
                    free_assignees.get(row.office),
                )
    return answers


def observe_alone(story, family, office):
    """Return one office's answers if it is alone, and whether it gets some contracts only years later."""
    origin = next(iter(story.times))
    is_designation = family.route == "madrid" and office != origin
    register = WIPO if is_designation else office
    received, unsent = [], []
    for request in story.requests:
        act = request.act
        is_dealing = request.verb in {"assign", "license"}
        if office not in (act.get("territory", story.times) if is_dealing else [act["at_office"]]):
            continue
        local_act = act | {"at_office": register} | ({"territory": [office]} if "territory" in act else {})
        if is_designation:
            local_act.pop("territory", None)  # under one title, it would split the designation off its basic mark
        if family.recordal == "each-office" or act["at_office"] == office:
            received.append(request._replace(act=local_act))
        else:
            late_day = request.day + timedelta(1000)
            unsent.append(request._replace(day=late_day, act={"signed": str(request.day)} | local_act))
    if not received and not unsent:
        return {}, False

    offices = (origin, office, WIPO) if is_designation else (office,)
    times = {code: story.times[code] for code in offices}
    settings = {"registers": "separate"} if unsent or family.has_local_acts else {}
    answers = observe(build_scenario(times, received + unsent, family.route, **settings), received, story.earlier_day)
    return {key: value for key, value in answers.items() if key[0] in {office, register, ""}}, bool(unsent)


def rename_offices(story):
    """Let each dealing name another of its offices."""
    requests = []
    for request in story.requests:
        offices = request.act.get("territory", [office for office in story.times if office != WIPO])
        if request.verb in {"assign", "license"}:
            other_office = offices[offices.index(request.act["at_office"]) - 1]
            requests.append(request._replace(act=request.act | {"at_office": other_office}))
        else:
            requests.append(request)
    return requests


def find_differences(name, seed, registers="separate"):
    """Yield (relation, key, answer, expected answer) for each difference in one story."""
    family = FAMILIES[name]
    story = draw_story(name, seed)
    settings = {"recordal": family.recordal, "registers": registers}
    answers = observe(build_scenario(story.times, story.requests, family.route, **settings), *story[1:])
    if ("", "invariants", "") in answers:
        yield "invariants", (), "violated", "hold"

    for office in [office for office in story.times if office != WIPO]:
        expected_answers, has_unsent = observe_alone(story, family, office)
        for key, expected in expected_answers.items():
            is_comparable = not has_unsent or key[1] == "entries" or key[2].startswith("owner")
            if is_comparable and answers.get(key) != expected:
                yield "alone", key, answers.get(key), expected

    if family.recordal == "each-office":
        renamed = rename_offices(story)
        other_answers = observe(
            build_scenario(story.times, renamed, family.route, **settings), renamed, story.earlier_day
        )
        for key in sorted(answers | other_answers):
            # A designated office gets a request only if the step names it, and refuses that.
            is_misdirected = (
                family.route == "madrid" and key[1] == "entries" and not answers.get(key) and not other_answers.get(key)
            )
            if answers.get(key) != other_answers.get(key) and not is_misdirected:
                yield "renamed", key, answers.get(key), other_answers.get(key)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("--seeds", default="1-10")
    parser.add_argument("--registers", default="separate")
    parser.add_argument("--families", default=",".join(FAMILIES))
    parser.add_argument("--show", type=int, default=3, help="differing stories to print for each family")
    options = parser.parse_args()
    first_seed, last_seed = map(int, options.seeds.split("-"))
    seeds = range(first_seed, last_seed + 1)

    has_differences = False
    for name in options.families.split(","):
        differing_count = 0
        for seed in seeds:
            differences = list(find_differences(name, seed, options.registers))
            differing_count += bool(differences)
            if differences and differing_count <= options.show:
                print(f"  seed {seed}", json.dumps(draw_story(name, seed), default=str), *differences[:4], sep="\n    ")
        has_differences |= bool(differing_count)
        print(f"{name}: {differing_count} of {len(seeds)} stories differ", flush=True)
    return int(has_differences)


if __name__ == "__main__":
    sys.exit(main())
