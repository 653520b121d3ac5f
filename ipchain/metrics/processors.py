"""How busy the offices' processors were. Only a simulation with `costs` reports it."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Final

from ipchain.metrics.metric import MakeRule, SampleFilter, ValueAndCount, Window, bind_to_fold, of_samples, overlap
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event, Worked

_MILLION: Final = 1_000_000


class Work:
    """Collects the reports of each office, with their moments."""

    __slots__ = ("_known", "reports")
    watches: Final[tuple[type[Event], ...]] = (Worked,)

    def __init__(self) -> None:
        self.reports: dict[OfficeId, list[tuple[Micros, Worked]]] = {}
        self._known: dict[tuple[OfficeId, int, tuple[Window, ...]], tuple[Fraction, Micros]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """An office has reported."""
        if type(event) is Worked and now > event.since:
            self.reports.setdefault(event.office, []).append((now, event))

    def inside(self, office: OfficeId, windows: Sequence[Window]) -> tuple[Fraction, Micros]:
        """How long the office worked inside the windows, and how much of them its reports cover.

        A report that lies partly inside counts in proportion.
        """
        reports = self.reports[office]
        if (key := (office, len(reports), tuple(windows))) not in self._known:
            parts = [(overlap(one.since, until, windows), until - one.since, one.busy_us) for until, one in reports]
            busy_us = sum(
                busy if part == whole else Fraction(busy * part, whole) for part, whole, busy in parts if busy
            )
            self._known[key] = Fraction(busy_us), sum(part for part, _, _ in parts)
        return self._known[key]


def busy_share(work: Work, stat: str, cut: SampleFilter) -> ValueAndCount:
    """One sample for each office, in millionths."""
    worked = (work.inside(office, cut.windows) for office in work.reports if cut.office in {None, office})
    value, samples = of_samples(stat, [round(busy / whole * _MILLION) for busy, whole in worked if whole])
    return None if value is None else value / _MILLION, samples


RULES: Final[Mapping[str, MakeRule]] = {
    "busy_share": bind_to_fold(Work, busy_share),
}
