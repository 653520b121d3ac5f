"""Every act that WIPO accepts, at every designated office. Expectations come from the treaties, not from the rules.

Sources: Madrid Protocol Art. 3ter, 5(6), 6, 7, 9 and 9bis, and Rules 20, 20bis, 25, 27 and 28; Geneva Act of the Hague
Agreement Art. 15 to 17, and Rules 21 and 22. Each story has a right of its own, and each run has all the stories.
"""

from collections import defaultdict
from itertools import batched
from typing import NamedTuple

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.acts import ACTS
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

OUTSIDE = {"madrid": {"IB", "EP", "MT"}, "hague": {"IB", "EP", "AU", "IN", "MT"}}
"""The offices that cannot be designated. Whether Malta is in the Hague system is not known."""
FILINGS = {"madrid": "kind: trade-mark, nice_classes: [9, 25]", "hague": "kind: design"}

EARLY = "2026-01-13"
LATE = "2040-01-10"
ACTS_ON = "2042-06-03"


class Story(NamedTuple):
    """Requests at WIPO, each as `[DAY] verb details [=> reason]`, and what each designation shows in the end.

    `exceptions` has the offices that show something else, and `division` what the right that is split off shows.
    """

    requests: tuple[str, ...]
    expected: str
    exceptions: dict[str, str] = {}  # noqa: RUF012 - never changed
    filed_on: str = LATE
    division: str = ""


LIVE = "status: registered"
SALE = "assign from: a, to: b"
KEPT = f"{LIVE}, owner: a, owner_in_law: a"
SOLD = f"{LIVE}, owner: b, owner_in_law: b"
CLAIM = "challenge by: b, ground: title"
LICENCE = "license from: a, to: b, territory: [ALL]"

# These states ask for documents before a new holder counts (Geneva Act Art. 16(2)), so the owner is not known.
DOCUMENTS_FIRST = dict.fromkeys(("BR", "CN", "KR", "MX", "RU", "US"), LIVE)

# A sale that an order bars may pass the title by contract, except where only its entry does.
BARRED = f"{LIVE}, owner: a"
ENTRY_NEEDED = dict.fromkeys(("CN", "JP", "KR", "RU"), KEPT)


def list_common_stories(on_new_holder):
    return {
        "sold": Story((SALE,), SOLD, on_new_holder),
        "renounced": Story(("surrender",), "status: surrendered"),
        "renamed": Story(("record new_name: Alder Group",), f"{LIVE}, holder_name: Alder Group"),
        "corrected": Story((SALE, "correct owner: c"), f"{LIVE}, owner: c, owner_in_law: c", on_new_holder),
        "awarded": Story((CLAIM, "decide upheld: yes"), SOLD, on_new_holder),
        "frozen": Story(("freeze", f"{SALE} => frozen"), BARRED, ENTRY_NEEDED),
        "unfrozen": Story(("freeze", "unfreeze", SALE), SOLD, on_new_holder),
        "seized": Story(("seize by: c", f"{SALE} => seized"), BARRED, ENTRY_NEEDED),
        "insolvent": Story(("insolvency of: a, administrator: c", f"{SALE} => insolvent"), BARRED, ENTRY_NEEDED),
        "discharged": Story(("seize by: c", "discharge by: c", SALE), SOLD, on_new_holder),
        "refused": Story(("2040-01-10 refuse => nothing-to-decide",), KEPT),
        "pledged": Story(("pledge from: a, to: c",), KEPT),
        "granted": Story(("advertise", "grant"), KEPT),
        "examined": Story(
            (
                "oppose by: b => opposition-not-offered",
                "challenge by: b, ground: invalidity => ground-not-offered",
                "restore => nothing-to-restore",
            ),
            KEPT,
        ),
    }


RENEWED_MARK = f"{LIVE}, last_day: 2046-01-13"
# A United States design patent runs for 15 years from its grant, and is not renewed (35 U.S.C. 173 and 389(d)).
OWN_TERM = {"US": "status: expired, last_day: 2041-01-13"}
FIFTEEN_YEARS = dict.fromkeys(("CA", "CN", "SG"), "status: expired, last_day: 2041-01-13") | OWN_TERM

STORIES = {
    "madrid": {
        **list_common_stories({}),
        "unrenewed": Story((), "status: expired, last_day: 2036-01-13", filed_on=EARLY),
        "renewed": Story(("2035-12-04 renew",), RENEWED_MARK, filed_on=EARLY),
        "paid-in-grace": Story(("2036-03-04 pay by: a, for: renewal-fee",), RENEWED_MARK, filed_on=EARLY),
        "designated-later": Story(("extend to: [ALL]",), "last_day: 2050-01-10"),
        "class-cancelled": Story(("surrender part_of: [25]",), f"{LIVE}, classes: [9]"),
        "class-attacked": Story(
            ("challenge by: b, ground: non-use, part_of: [25] => ground-not-offered",), f"{LIVE}, classes: [9, 25]"
        ),
        "class-sold": Story((f"{SALE}, part_of: [25]",), f"{KEPT}, classes: [9]", division=f"{SOLD}, classes: [25]"),
        "licensed": Story((LICENCE,), f"{KEPT}, licensees: [b]"),
        "licence-ended": Story((LICENCE, "end-licence licensee: b"), f"{KEPT}, licensees: []"),
        "used": Story(("use by: a",), f"{KEPT}, classes: [9, 25]"),
    },
    "hague": {
        **list_common_stories(DOCUMENTS_FIRST),
        "unrenewed": Story((), "status: expired, last_day: 2031-01-13", OWN_TERM, EARLY),
        "renewed": Story(("2030-12-03 renew",), "status: expired, last_day: 2036-01-13", OWN_TERM, EARLY),
        "paid-in-grace": Story(
            ("2031-03-04 pay by: a, for: renewal-fee",), "status: expired, last_day: 2036-01-13", OWN_TERM, EARLY
        ),
        "renewed-thrice": Story(
            ("2030-12-03 renew", "2035-12-04 renew", "2040-12-04 renew"),
            f"{LIVE}, last_day: 2046-01-13",
            FIFTEEN_YEARS,
            EARLY,
        ),
        "licensed": Story((f"{LICENCE} => licence-not-recordable",), f"{KEPT}, licensees: []"),
    },
}


def write_request(name, request, offices):
    """Return the day of a request, and its step."""
    request, _, reason = request.partition(" => ")
    day = ACTS_ON
    if request[0].isdigit():
        day, _, request = request.partition(" ")
    verb, _, details = request.replace("ALL", ", ".join(offices)).partition(" ")
    fields = ", ".join(filter(None, (f"right: {name}, at_office: IB", details)))
    return day, f"{verb}: {{{fields}}}", reason


def run_stories(route, origin, offices):
    """Run all stories of a route, and list what differs from the expectations."""
    steps = []
    checks = []
    for name, story in STORIES[route].items():
        designated = ["IB"] if name == "designated-later" else ["IB", *offices]
        filing = f"register: {{right: {name}, at_office: {origin}, owner: a, words: {name}, {FILINGS[route]}}}"
        extension = f"extend: {{right: {name}, at_office: {origin}, route: {route}, to: [{', '.join(designated)}]}}"
        steps += [(story.filed_on, filing, ""), (story.filed_on, extension, "")]
        steps += (write_request(name, request, offices) for request in story.requests)
        offices_by_result = defaultdict(list)
        for office in offices:
            offices_by_result[story.exceptions.get(office, story.expected)].append(office)
        for result, group in offices_by_result.items():
            checks.append(f"right: {name}, at_offices: [{', '.join(group)}], {result}")
        if story.division:
            checks.append(f"right: {name}/2, at_offices: [{', '.join(offices)}], {story.division}")

    lines = [f"ipchain: 1\ntitle: Acts at WIPO\ncalendar: {EARLY}\nconsensus: hub"]
    lines += [
        f"offices: [IB, {origin}, {', '.join(offices)}]",
        "parties: {a: {home: GB}, b: {home: GB}, c: {home: GB}}",
    ]
    lines.append("steps:")
    today = EARLY
    for number, (day, step, reason) in enumerate(sorted(steps, key=lambda step: step[0])):
        if day != today:
            lines.append(f"  - jump: {day}")
            today = day
        lines.append(f"  - {{id: s{number}, {step}}}")
        success = {"extend": "accepted", "challenge": "pending"}.get(step.partition(":")[0], "committed")
        outcome = f"is: refused, because: {reason}" if reason else f"is: {success}"
        checks.append(f"step: s{number}, {outcome}")
    lines.append("expect:")
    lines += (f"  - {'outcome' if check.startswith('step') else 'at_end'}: {{{check}}}" for check in checks)

    scenario, problems = parse("\n".join(lines), "stories")
    assert scenario is not None, {problem.message for problem in problems}
    verdicts = {verdict.id: verdict for verdict in run(scenario, measured=False).verdicts}
    differences = [str(verdict.observed) for verdict in verdicts.values() if verdict.finding is Finding.DOES_NOT_HOLD]
    for expectation, check in zip(scenario.expect, checks, strict=True):
        if verdicts[expectation.id].finding is not Finding.HOLDS:
            differences.append(check)
    return differences


def list_groups_of_members():
    """The cost of a run grows with the square of its offices. CI runs one office with exceptions and one without."""
    sample = ("CN", "DE")
    for route in STORIES:
        others = sorted(set(list_offices_with_file()) - OUTSIDE[route] - set(sample))
        for index, offices in enumerate((sample, *batched(others, 5, strict=False))):
            yield pytest.param(route, offices, id="-".join((route, *offices)), marks=pytest.mark.broad if index else ())


@pytest.mark.slow
@pytest.mark.parametrize(("route", "offices"), list(list_groups_of_members()))
def test_an_act_at_wipo_reaches_every_designated_office(route, offices):
    assert run_stories(route, "CH" if "GB" in offices else "GB", offices) == []


def test_every_act_on_a_registration_has_a_story():
    requests = (request for stories in STORIES.values() for story in stories.values() for request in story.requests)
    verbs = {write_request("", request, [])[1].partition(":")[0] for request in requests}
    opening_verbs = {"register", "import", "answer"}
    verbs_of_other_kinds = {"hand-over", "deposit", "hand-out", "publish", "erase", "death"}
    assert verbs == ACTS.keys() - opening_verbs - verbs_of_other_kinds
