"""Compare honest stories about a divided mark with a plain table of owners, licences and pledges.

    python -m tests.campaigns.owner_tables --seeds 1-8 [--families joined,late] [--modes one-title] [--keep FOLDER]

A run is one story of `tests.support.rights.owner_stories` under one value of `registers`. It is right if no request is
refused, no invariant objects, and each of the `PLACES` agrees with the story's table. Exits with 1 unless all are.
"""

import argparse
import itertools
import json
import sys
import tempfile
from collections import Counter, defaultdict
from fractions import Fraction
from pathlib import Path

import ipchain
from ipchain.api.export import table
from tests.support.rights.owner_stories import (
    FAMILIES,
    LAST_DAY,
    MARK,
    MODES,
    OFFICES,
    OWNERS,
    ROYALTY_EUR,
    Story,
    list_owners_at,
)


class Run:
    """A story, and what ipchain made of it. Each `compare_` method yields the differences in one place."""

    def __init__(self, story, scenario, folder):
        self.story = story
        self.has_one_title = scenario["registers"] == "one-title"
        self.result = ipchain.run(ipchain.load(scenario))
        self.folder = Path(self.result.save(folder))
        self.rights = list(table(self.result, "rights"))
        self.classes = {(row["office"], row["right"]): list_live_classes(row) for row in self.rights}
        """The classes of each division at each office, by the exported table. Other outputs name only the division."""

    def compare_requests(self):
        return (f"{next(iter(row.values()))} {row['reason']}" for row in self.result.requests if row["reason"])

    def compare_invariants(self):
        invariants = (verdict for verdict in self.result.verdicts if not verdict.id.startswith(("true-", "false-")))
        return (verdict.id for verdict in invariants if verdict.first_bad_at is not None)

    def compare_true_expectations(self):
        return self._compare_expectations("true-", "HOLDS")

    def compare_false_expectations(self):
        return self._compare_expectations("false-", "DOES_NOT_HOLD")

    def _compare_expectations(self, prefix, finding):
        for verdict in self.result.verdicts:
            if verdict.id.startswith(prefix) and verdict.finding.name != finding:
                yield f"{verdict.id} {verdict.finding.name}"

    def compare_rights(self):
        titles = defaultdict(list)
        for row in self.rights:
            office = row["office"]
            shares = dict(zip(row["owners"].split("; "), map(Fraction, row["shares"].split("; ")), strict=True))
            for nice_class in self.classes[office, row["right"]]:
                titles[office, nice_class].append(shares)
            if row["unrecorded"] and office != "IB" and "madrid" not in self.story.features:
                yield f"{office} {row['right']} is marked unrecorded"

        for pair, shares in self.story.owners.items():
            if titles[pair] != ([shares] if shares else []):
                yield f"{pair} {titles[pair]}"

    def compare_answer(self):
        return self._compare_titles(self.result.ask("owner", MARK).value)

    def _compare_titles(self, titles):
        """Compare the value of `ask: owner`, which has a title for each division."""
        for (office, nice_class), shares in self.story.owners.items():
            if not shares:
                continue
            names = [name for (code, name), classes in self.classes.items() if code == office and nice_class in classes]
            title = titles.get(names[0], {}) if len(names) == 1 and isinstance(titles, dict) else {}
            in_law = title.get("in_law", {}).get(office)
            of_record = title.get("record_by_office", {}).get(office, title.get("record"))
            for label, found in (("in law", in_law), ("of record", of_record)):
                if parse_shares(found) != shares:
                    yield f"{office}/{nice_class} {label} {found}"

    def compare_licences(self):
        rows = table(self.result, "licences")
        running = (row for row in rows if not row["ended"] and row["office"] in row["territory"].split())
        found = {(row["licensee"], pair) for row in running for pair in self._list_pairs(row)}
        licences = (licence for licence in self.story.licences if licence.ended_on is None)
        expected = {(licence.licensee, pair) for licence in licences for pair in licence.scope.pairs}
        if found != expected:
            yield f"missing {sorted(expected - found)}, extra {sorted(found - expected)}"

    def compare_pledges(self):
        rows = table(self.result, "interests")
        found = Counter((row["holder"], pair) for row in rows for pair in self._list_pairs(row))
        expected = Counter((pledge.bank, pair) for pledge in self.story.pledges.values() for pair in pledge.scope.pairs)
        if found != expected:
            yield f"missing {list(expected - found)}, extra {list(found - expected)}"

    def _list_pairs(self, row):
        """List the pairs that an exported licence or interest covers. One without classes covers its division's."""
        named_classes = {int(number) for number in row["classes"].split()}
        classes = self.classes.get((row["office"], row["right"]), ())
        return [(row["office"], number) for number in classes if not named_classes or number in named_classes]

    def compare_royalties(self):
        for licence in self.story.licences:
            due_eur = ROYALTY_EUR * count_years(licence.signed_on, licence.ended_on or LAST_DAY) - licence.paid_eur
            owed = self.result.ask("owed", licence.licensee).value
            if not isinstance(owed, dict) or owed["owes"] != [[licence.scope.grantor, due_eur, "EUR"]]:
                yield f"{licence.step} {owed}, not {due_eur}"

    def compare_licence_effects(self):
        for licence in self.story.licences:
            yield from self._compare_effects(licence.step, licence.scope, "ended" if licence.ended_on else "in-effect")

    def compare_sale_effects(self):
        for step, sale in self.story.sales.items():
            if all(self.story.owners[pair] for pair in sale.scope.pairs):  # else a surrender has ended some of it
                yield from self._compare_effects(step, sale.scope, "in-effect")

    def _compare_effects(self, step, scope, expected):
        effects = self.result.ask("legal_effect", step).value
        offices = [office for office in scope.offices if (step, office) not in self.story.outranked]
        if not isinstance(effects, dict) or any(effects.get(office) != expected for office in offices):
            yield f"{step} {effects}"

    def compare_summary(self):
        question = self._read_json("summary.json")["answer"]["questions"][0]
        yield from self._compare_titles(question["value"])
        if question["table"] is None and any(row["state"] == "surrendered" for row in self.rights):
            return  # an answer about an ended division is prose
        for office in OFFICES:
            text = " ".join(json.dumps(row["value"]) for row in question["table"]["rows"] if row["office"] == office)
            if {party for party in OWNERS if party in text} != list_owners_at(office, self.story.owners):
                yield f"the table's rows for {office}: {text}"

    def compare_map(self):
        return self._compare_tracks(self.story.snapshots[-1:])

    def compare_timeline(self):
        return self._compare_tracks(self.story.snapshots[:-1])

    def _compare_tracks(self, snapshots):
        subjects = self._read_json("data/dossier.json")["picture"]["subjects"]
        tracks = next((subject["tracks"] for subject in subjects if subject["kind"] == "owner"), {})
        for snapshot, office in itertools.product(snapshots, OFFICES):
            shares = snapshot.by_contract if self.has_one_title else snapshot.by_request
            changes = [change for change in tracks.get(office, ()) if change[0][0] <= str(snapshot.day)]
            shown = {owner[0] for owner in changes[-1][2]} if changes else set()
            if shown != list_owners_at(office, shares):
                yield f"{office} on {snapshot.day}: {sorted(shown)}"

    def _read_json(self, name):
        return json.loads((self.folder / name).read_text(encoding="utf-8"))


PLACES = {
    "requests": Run.compare_requests,
    "invariants": Run.compare_invariants,
    "true at_end": Run.compare_true_expectations,
    "false at_end": Run.compare_false_expectations,
    "answer": Run.compare_answer,
    "rights": Run.compare_rights,
    "licences": Run.compare_licences,
    "pledges": Run.compare_pledges,
    "royalties": Run.compare_royalties,
    "effects of licences": Run.compare_licence_effects,
    "effects of sales": Run.compare_sale_effects,
    "summary": Run.compare_summary,
    "map": Run.compare_map,
    "timeline": Run.compare_timeline,
}


def list_live_classes(row):
    return [] if row["state"] == "surrendered" else [int(number) for number in row["classes"].split()]


def parse_shares(value):
    return {party: Fraction(share) for party, share in value.items()} if isinstance(value, dict) else value


def count_years(first_day, last_day):
    is_before_anniversary = (last_day.month, last_day.day) < (first_day.month, first_day.day)
    return last_day.year - first_day.year - is_before_anniversary


def find_differences(family, seed, mode):
    """Run a story, and return its differences from the table by place."""
    story = Story(family, seed)
    with tempfile.TemporaryDirectory() as folder:
        run = Run(story, story.build_scenario(mode), folder)
        differences = {place: list(compare(run)) for place, compare in PLACES.items()}
    return {place: found for place, found in differences.items() if found}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", default="1-8", metavar="A-B")
    parser.add_argument("--families", default=",".join(FAMILIES))
    parser.add_argument("--modes", default=",".join(MODES))
    parser.add_argument("--keep", type=Path, help="write the scenario of each wrong run into this folder")
    arguments = parser.parse_args()
    first, _, last = arguments.seeds.partition("-")
    seeds = range(int(first), int(last or first) + 1)
    runs = list(itertools.product(arguments.families.split(","), seeds, arguments.modes.split(",")))

    wrong_runs = 0
    wrong_by_place = Counter()
    for family, seed, mode in runs:
        try:
            differences = find_differences(family, seed, mode)
        except Exception as error:  # noqa: BLE001 - a crash is one wrong run, and the search goes on
            differences = {"error": [repr(error)]}
        if not differences:
            continue

        wrong_runs += 1
        wrong_by_place.update(differences.keys())
        print(family, seed, mode, {place: found[:3] for place, found in differences.items()}, flush=True)
        if arguments.keep:
            scenario = Story(family, seed).build_scenario(mode)
            arguments.keep.mkdir(parents=True, exist_ok=True)
            path = arguments.keep / f"{family}-{seed}-{mode}.ipchain.yaml"
            path.write_text(json.dumps(scenario, indent=1), encoding="utf-8")

    print(f"{len(runs) - wrong_runs} of {len(runs)} runs right; wrong runs by place: {dict(wrong_by_place)}")
    return bool(wrong_runs)


if __name__ == "__main__":
    sys.exit(main())
