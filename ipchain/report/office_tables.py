"""What each office did, second by second and over the whole run, as tables.

Not here: the other tables of a run (`run_tables`).
"""

from bisect import bisect_left, insort
from collections import Counter
from collections.abc import Iterator

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.constitution import KINDS, Constitution, electorate_of
from ipchain.governance.power import mean_shapley_shubik, power_over_turns
from ipchain.metrics.entries import Entries
from ipchain.metrics.leadership import Leadership
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.report.costs import paid_by_office
from ipchain.report.tables import Column, Table, Value
from ipchain.scenario.sections.metric_words import METRICS, PAID
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.trace import Contradicted, OfficeStopped, QuietSkipped, Requested, Sent

_SECOND = (
    Column("office", "text", "the office"),
    Column("second", "whole", "seconds since the start of the run; the row ends with it"),
    Column("lag", "whole", "entries final somewhere and not here"),
    Column("backlog", "whole", "requests submitted here and not decided"),
    Column("submitted", "whole", "requests submitted during this second"),
    Column("final", "whole", "entries that became final here during this second"),
    Column("messages", "whole", "messages sent during this second, one for each receiver"),
    Column("leads", "yes-no", "the office leads at the end of this second"),
)
_OFFICE = (
    Column("office", "text", "code of WIPO ST.3; QM to QY are invented"),
    Column("name", "text", "name of the office"),
    Column("votes", "whole", "votes over all chambers of the default rule, before any decision"),
    Column("shapley_shubik", "number", "share of power under the default rule, over the turns of a chair"),
    Column("final_entries", "whole", "entries that became final here"),
    Column("submitted", "whole", "requests submitted here"),
    Column("stops", "whole", "how often it stopped"),
    Column("faults", "whole", "how many faults hit it"),
    Column("evidence_against", "whole", "how often offices held two contradicting statements of it"),
    Column("led_us", "whole", "how long it led"),
    *(Column(name, "whole", f"{METRICS[name].meaning}; in {METRICS[name].stored_unit}") for name in PAID),
)


def series_table(run: RunFacts) -> Table:
    """One row for each office and second of the run that was played, wholly or in part."""
    entries = run.folded(Entries())
    submitted: dict[OfficeId, list[Micros]] = {office: [] for office in run.profiles}
    decided: dict[OfficeId, list[Micros]] = {office: [] for office in run.profiles}
    for now, asked in run.events(Requested):
        if asked.verb not in ENTERS_NOTHING:
            submitted.setdefault(asked.office, []).append(now)
            if (asked.office, asked.request) in run.at_home:
                insort(decided[asked.office], run.at_home[asked.office, asked.request][0])
    sent = Counter[tuple[OfficeId, int]]()
    for now, event in run.trace:
        if type(event) is Sent:
            sent[event.sender, now // SECOND] += len(event.receivers)

    def row(office: OfficeId, second: int) -> tuple[Value, ...]:
        begin, end = second * SECOND, (second + 1) * SECOND
        own, asked = entries.moments(office), submitted[office]
        return (
            office,
            second,
            max(0, bisect_left(entries.anywhere, end) - bisect_left(own, end)),
            bisect_left(asked, end) - bisect_left(decided[office], end),
            bisect_left(asked, end) - bisect_left(asked, begin),
            bisect_left(own, end) - bisect_left(own, begin),
            sent[office, second],
            _leads(run.leadership, office, end - 1),
        )

    seconds = list(_played_seconds(run))
    rows = tuple(row(office, second) for office in run.profiles for second in seconds)
    return Table("series", "office x second", _SECOND, rows)


def _played_seconds(run: RunFacts) -> Iterator[int]:
    first = 0
    for now, skip in run.events(QuietSkipped):
        yield from range(first, now // SECOND + 1)
        first = max(now // SECOND + 1, skip.until // SECOND)
    yield from range(first, run.end_us // SECOND + 1)


def offices_table(run: RunFacts) -> Table:
    """One row for each office: its votes and power, what it did, and what was done to it."""
    entries, power = run.folded(Entries()), _power(run.scenario.governance.constitution)
    paid = paid_by_office(run.result)
    counts = (
        Counter(event.office for _, event in run.events(Requested)),
        Counter(event.office for _, event in run.trace.only(OfficeStopped) if type(event) is OfficeStopped),
        Counter(office for one in run.faults for office in one.targets),
        Counter(event.against for _, event in run.events(Contradicted)),
    )
    rows: tuple[tuple[Value, ...], ...] = tuple(
        (
            code,
            office.name,
            *power.get(code, (0, 0.0)),  # an office that is no member at the start has no vote
            len(entries.moments(code)),
            *(count[code] for count in counts),
            run.led_us[code],
            *map(paid[code].get, PAID),
        )
        for code, office in run.profiles.items()
    )
    return Table("offices", "office x run", _OFFICE, rows)


def _leads(leadership: Leadership, office: OfficeId, moment: Micros) -> bool:
    return any(
        one.office == office and one.since <= moment and (one.until is None or moment < one.until)
        for one in leadership.reigns
    )


def _power(constitution: Constitution) -> dict[OfficeId, tuple[int, float]]:
    """Votes and Shapley-Shubik share of each member under the default rule."""
    ruled = {kind for kind, _ in constitution.rules}
    kind = next((kind for kind in KINDS if kind not in ruled), next(iter(KINDS)))
    powers = power_over_turns(constitution, kind)
    votes = dict(votes_of(constitution))
    return {office: (votes.get(office, 0), float(share)) for office, share in mean_shapley_shubik(powers)}


def votes_of(constitution: Constitution) -> Iterator[tuple[OfficeId, int]]:
    """Each member's votes over all chambers, at the first turn."""
    electorate = electorate_of(constitution, next(iter(KINDS)))
    for office in constitution.members:
        yield office, sum(dict(chamber.weights).get(office, 0) for chamber in electorate.chambers)
