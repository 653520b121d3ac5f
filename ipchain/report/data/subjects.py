"""Decides what the picture on a run's page shows for the scenario's question.

The picture has a timeline bar for each office. The bars show a subject, and each ends in that office's answer. For
"Who owns the mark?", the subject is the owner in each office's copy of the ledger, and the answer is the owner in law.
Keys, motions and titles get extra bars. A `split` is a fork of the ledger.

A partial sale splits a right `X` into divisions, such as `X/2`; together they are its family. A part is the portion of
a right that is in one office's register. The owner of record is the one whom the register names; the owner in law can
be someone else.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct, field
from msgspec.structs import replace

from ipchain.analysis.metrics.forks import LedgerFork
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EntryExecuted, KeyChanged
from ipchain.report.answers.effects import name_headline_verdict
from ipchain.report.answers.holder_names import name_holder
from ipchain.report.answers.owned_parts import OwnedPart, describe_owned_parts, label_classes, list_owned_parts
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.unverified import effect_is_unverified, owner_is_unverified, state_is_unverified
from ipchain.report.data.story import map_steps_to_rights
from ipchain.report.data.title_places import list_title_locations
from ipchain.report.data.tracks import (
    DatedTime,
    Track,
    TrackBuilder,
    TrackChange,
    TrackSubject,
    find_change_at,
    find_last_owners,
)
from ipchain.rights.records.holdings import Holding, list_holdings
from ipchain.scenario.sections.faults import KeyFault
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Recognise, Step, Vote
from ipchain.sentences import clauses
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Section, Sentence

Style = Literal["on", "past", "wait", "doubt", "off", "stop"]
_BarChange = tuple[DatedTime, Style, LocalizedText]

_MOTION_STYLES: Final[Mapping[str, Style]] = {"adopted": "on", "rejected": "stop", "lapsed": "off"}
_TITLE_STYLES: Final[Mapping[str, Style]] = {"title": "on", "on-its-way": "wait", "doubled": "stop"}
_MAX_EXTRA_BARS: Final = 4

say: Final = Section("picture")


class OfficeAnswer(Struct, frozen=True):
    """The answer at the end of an office's bar."""

    text: LocalizedText = field(name="said")
    is_unverified: bool = False
    priority_date: Annotated[date | None, Meta(description="of a right that ranks before its filing there")] = None


class ExtraBar(Struct, frozen=True):
    """An extra bar for something other than an office: a key, a motion, or the location of a title.

    Each change has its time, the style of the bar from then on, and its label.
    """

    name: LocalizedText
    changes: tuple[_BarChange, ...]


class QuestionOverlay(Struct, frozen=True, kw_only=True):
    """The parts of the picture that answer the question, apart from the offices' bars."""

    title: Annotated[LocalizedText | None, Meta(description="the right that the bars show")] = None
    column: Annotated[LocalizedText | None, Meta(description="the heading of the answers")] = None
    answers: dict[str, OfficeAnswer] = {}
    names_owner: Annotated[bool, Meta(description="an answer begins with the owner in the office's copy")] = False
    office: Annotated[str, Meta(description="the one that the question names; may be empty")] = ""
    deadline: Annotated[tuple[date, LocalizedText] | None, Meta(description="a day that decides")] = field(
        name="limit", default=None
    )
    extra_bars: tuple[ExtraBar, ...] = field(name="strips", default=())
    owner_names: Annotated[dict[str, LocalizedText], Meta(description="by office, only after a change of name")] = {}


def format_short_day(day: date, first_day: date, last_day: date) -> Sentence:
    """Format a date. Omit the year if the run, which lasts from `first_day` to `last_day`, lies within it."""
    if first_day.year == day.year == last_day.year:
        return say("day", day=day.day, month=day.month)
    return say("day-of-year", day=day.day, month=day.month, year=str(day.year))


class SubjectChooser:
    """Chooses the subject and the answers for one question. `tracks` covers the run, and `ledgers` each ledger."""

    def __init__(
        self, tracks: TrackBuilder, ledgers: Sequence[TrackBuilder], question: Question, split: LedgerFork | None
    ) -> None:
        self._tracks = tracks
        self._ledgers = ledgers
        self._question = question
        self._split = split
        self._run = tracks.run
        self._run_as_of = self._run.as_of(question.as_of)

        # Each kind of question names its step in a different field. A deal covers several steps.
        step_id = question.step or question.of or question.proposal
        deal = question.deal
        self.steps = [step for step in self._run.steps.values() if step.id == step_id or (deal and step.deal == deal)]
        """The steps that the question is about."""
        self._rights = self._list_rights_in_question()

    def _list_rights_in_question(self) -> list[str]:
        """List the right of the question or of its steps, then the filings that share its priority."""
        run, question = self._run, self._question
        right_by_step = map_steps_to_rights(run.scenario)
        named_rights = [question.right, *(right_by_step[step.id] for step in self.steps)]
        rights = [right for right in named_rights if right]

        needs_a_right = question.kind == "owed" or (run.ledgers and question.kind == "always")
        if not rights and needs_a_right:
            # The question names no right, so take the one that the most steps are about.
            step_counts = Counter(filter(None, right_by_step.values()))
            rights = [right for right, _ in step_counts.most_common(1)]

        priorities = {right: filing.priority_of for right, filing in run.names.filings.items() if filing.priority_of}
        first_filings = [priorities.get(right, right) for right in rights]
        later_filings = [right for right, first_filing in priorities.items() if first_filing in first_filings]
        return list(dict.fromkeys((*rights, *first_filings, *later_filings)))

    def choose(self) -> tuple[TrackSubject, QuestionOverlay]:
        """Return the subject of the bars, and the answers with their headings and extra bars."""
        question = self._question
        step = next(iter(self.steps), None)
        subject, overlay = self._choose_subject(step)
        if question.as_of is not None and question.as_of < self._run.end_date and overlay.deadline is None:
            overlay = replace(overlay, deadline=(question.as_of, say("asked-day").localize()))

        office_of_step = step.office if question.step and step else ""
        office = overlay.office or question.at_office or office_of_step

        extra_bars = [*overlay.extra_bars, *self._build_title_bars()]
        for ledger in self._ledgers:
            extra_bars += _build_key_bars(ledger)

        is_about_one_right = subject.kind in {"owner", "status", "effect"} and not question.deal and self._rights
        title = self._run.names.right(self._rights[0]).localize() if is_about_one_right else None
        if subject.kind in {"owner", "status"}:
            tracks = {office: self._add_new_names(OfficeId(office), track) for office, track in subject.tracks.items()}
            subject = replace(subject, tracks=tracks)
        if overlay.names_owner:
            overlay = replace(overlay, owner_names=self._name_renamed_owners(subject))
        return subject, replace(overlay, title=title, office=office, extra_bars=tuple(extra_bars[:_MAX_EXTRA_BARS]))

    def _add_new_names(self, office: OfficeId, track: Track) -> Track:
        """Name the owners in an office's track by the changes of name that it had executed at each moment."""
        run = self._run
        family = run.law.list_with_divisions(self._rights[0])
        references = {change.reference for right in family for change in right.name_changes}
        if not references:
            return track
        executed_at = {
            event.reference: self._tracks.add_date(at_us)
            for at_us, event in reversed(run.events.select(EntryExecuted))
            if event.office == office and event.reference in references
        }

        def name_owners(change: TrackChange, known_references: Collection[str]) -> LocalizedText:
            rights = []
            for right in family:
                known_changes = tuple(new for new in right.name_changes if new.reference in known_references)
                rights.append(replace(right, name_changes=known_changes))
            day, _ = change.when
            own_part, *_ = list_owned_parts(family, office, day)
            parts = change.parts or (OwnedPart(change.owners, own_part.right),)
            return describe_owned_parts(run, parts, rights, office, day).localize()

        changes: list[TrackChange] = []
        for when in sorted({*executed_at.values(), *(change.when for change in track)}):
            current = find_change_at(track, when)
            if current is None:
                continue
            change = replace(current, when=when)
            if change.owners:
                names = name_owners(change, [reference for reference, at in executed_at.items() if at <= when])
                change = replace(change, owner_names=None if names == name_owners(change, ()) else names)
            if not changes or replace(changes[-1], when=when) != change:
                changes.append(change)
        return tuple(changes)

    def _name_renamed_owners(self, subject: TrackSubject) -> dict[str, LocalizedText]:
        """Name the last owners that each office shows on the day in question, if one of them has changed its name."""
        last_day = self._question.as_of or date.max
        last_changes = {office: find_last_owners(track, last_day) for office, track in subject.tracks.items()}
        return {office: last.owner_names for office, last in last_changes.items() if last and last.owner_names}

    def _choose_subject(self, step: Step | None) -> tuple[TrackSubject, QuestionOverlay]:
        """Choose what the bars show. The first case that applies wins.

        1. The ledger forked: each office's branch, whatever the question.
        2. The step is a motion, a vote, or the recognition of a motion: the ballots.
        3. The question is about the step's legal effect, and effects were found: the effect at each office.
        4. The question is about no right: the leaders and the waiting requests.
        5. Otherwise: the owner or the status of the right.
        """
        if self._split is not None:
            split_ledger = next(ledger for ledger in self._ledgers if ledger.run.history.fork is self._split)
            return split_ledger.trace_split(self._split), QuestionOverlay()
        if step is not None and step.verb in {"propose", "vote"}:
            return self._describe_motion(step)
        if step is not None and isinstance(step.act, Recognise):
            source = self._run.steps.get(step.act.source)
            if source is not None and source.verb == "propose":
                subject, overlay = self._describe_motion(source)
                return subject, replace(self._answer_outcome(), extra_bars=overlay.extra_bars)
        if step is not None and self._question.kind == "legal_effect":
            effects = self._run.law.effects.get(step.id)
            if effects:
                return self._tracks.trace_effect(step.id, effects), self._answer_legal_effect(step)

        if not self._rights:
            subject = _merge_subjects([ledger.trace_leader() for ledger in self._ledgers])
        elif self._is_about_ledger_copies():
            subject = self._tracks.trace_owner(self._rights[0])
        else:
            subject = self._tracks.trace_status(self._rights)
        return subject, self._answer(step)

    def _is_about_ledger_copies(self) -> bool:
        """Return whether the owner in each office's copy of the ledger says more here than the state of the right."""
        kind = self._question.kind
        if kind in {"owner", "always", "confidential", "noticed"}:
            return True
        if kind != "outcome" or len(self.steps) != 1:
            return False
        verb = self.steps[0].verb
        return verb in {"assign", "query"} or (not self._tracks.is_calendar and verb != "extend")

    def _answer(self, step: Step | None) -> QuestionOverlay:
        """Build each office's answer. The result is empty if this kind of question has no answer per office."""
        kind = self._question.kind
        if step is not None and kind == "outcome":
            return self._answer_outcome()
        if step is not None and kind == "confidential":
            return self._answer_confidential(step)
        if not self._rights:
            return self._answer_longest_wait()

        handlers = {
            "owner": self._answer_owner,
            "status": self._answer_status,
            "priority_date": self._answer_priority_date,
            "settles": self._answer_settles,
        }
        if kind in handlers and self._rights[0] in self._run_as_of.law.state.rights:
            return handlers[kind]()
        return QuestionOverlay()

    def _format_day(self, day: date | str) -> Sentence:
        if isinstance(day, str):
            day = date.fromisoformat(day)
        return format_short_day(day, self._tracks.first_day, self._run.end_date)

    def _answer_variant(self, **changed_fields: str) -> dict[str, object]:
        """Answer the question with some of its fields changed. The result is empty if the answer is not known."""
        value = reply_to(self._run_as_of, replace(self._question, as_of=None, **changed_fields)).value
        return value if isinstance(value, dict) else {}

    # ---- rights

    def _answer_owner(self) -> QuestionOverlay:
        """Name the owner in law at each office where that is not the owner of record. The bar names the latter."""
        run = self._run_as_of
        titles = self._answer_variant(at_office="")
        holdings = list_holdings(run.law.list_with_divisions(self._rights[0]), run.end_date)

        clauses_by_office: dict[OfficeId, list[Sentence]] = {}
        unverified_offices = set()
        for right, title in titles.items():
            assert isinstance(title, dict), title
            for office, owners in title["in_law"].items():
                owners_of_record = title.get("record_by_office", {}).get(office, title["record"])
                if owners in (owners_of_record, "contested"):
                    continue
                if isinstance(owners, str):  # a code in place of a list of parties
                    owner_names = clauses.question_clause(owners)
                else:
                    owner_names = clauses.join_with_and(
                        name_holder(run, party, run.law.state.rights[right], office) for party in owners
                    )

                clause = label_classes(owner_names, _list_distinguishing_classes(holdings, right, office))
                clauses_by_office.setdefault(office, []).append(clause)
                if owner_is_unverified(run, office, right):
                    unverified_offices.add(office)

        answers = {}
        for office, names in clauses_by_office.items():
            text = say("in-law", owners=clauses.join_with_and(names)).localize()
            answers[str(office)] = OfficeAnswer(text, office in unverified_offices)
        return QuestionOverlay(column=say("owner").localize(), answers=answers, names_owner=True)

    def _answer_status(self) -> QuestionOverlay:
        """Say whether the right is in force at each office, and until when."""
        run = self._run_as_of
        answers = {}
        for right_id in reversed(self._rights):  # reversed, so that an earlier right overwrites a later one
            for office, status in self._answer_variant(right=right_id, at_office="").items():
                assert isinstance(status, dict)
                code = "until" if status["is"] == "yes" and status["day"] else status["is"]
                if code in {"until", "if-renewed"}:
                    text = say(f"is-{code}", day=self._format_day(status["day"]))
                else:
                    text = say(f"is-{code}")

                right = run.law.state.rights[right_id]
                part = right.find_part(OfficeId(office), run.end_date)
                is_unverified = part is not None and state_is_unverified(run, right, part)
                answers[office] = OfficeAnswer(text.localize(), is_unverified)
        return QuestionOverlay(column=say("ask-in-force").localize(), answers=answers)

    def _answer_priority_date(self) -> QuestionOverlay:
        """Give the date from which the right ranks at each office, and mark the end of the priority period."""
        run = self._run_as_of
        answers = {}
        for right in reversed(self._rights):  # reversed, so that an earlier right overwrites a later one
            for cycle in run.law.state.list_life_cycles(right):
                if day := self._answer_variant(right=right, at_office=cycle.office).get("day"):
                    iso_date = str(day)
                    priority_date = date.fromisoformat(iso_date) if iso_date < cycle.filed_on else None
                    text = self._format_day(iso_date).localize()
                    answers[str(cycle.office)] = OfficeAnswer(text, priority_date=priority_date)

        office = self._question.at_office or run.law.state.rights[self._rights[0]].origin
        last_day = next((claim.last_day for claim in run.law.priority_claims if claim.right == self._rights[0]), None)
        limit = None if last_day is None else (last_day, say("last-day-of-priority").localize())
        return QuestionOverlay(column=say("ask-rank").localize(), answers=answers, office=office, deadline=limit)

    def _answer_settles(self) -> QuestionOverlay:
        """Give the date on which the status of the right is settled at each office."""
        life_cycles = self._run_as_of.law.state.list_life_cycles(self._rights[0])
        unverified_offices = {cycle.office for cycle in life_cycles if cycle.confidence == "unverified"}
        texts_without_date = {"open": say("is-not-yet"), "ended": say("never"), "unknown": say("is-unknown")}
        answers = {}
        for office, value in self._answer_variant().items():
            text = texts_without_date.get(str(value)) or self._format_day(str(value))
            answers[office] = OfficeAnswer(text.localize(), office in unverified_offices)
        return QuestionOverlay(column=say("ask-safe").localize(), answers=answers)

    def _answer_legal_effect(self, step: Step) -> QuestionOverlay:
        """Say whether the step has legal effect at each office: since when, or why not."""
        answers = {}
        for effect in self._run_as_of.law.effects.get(step.id, ()):
            verdict = name_headline_verdict(self._run_as_of, effect)
            if verdict in {"in-effect", "without-recordal"} and effect.since and self._tracks.is_calendar:
                text = say(f"since-{verdict}", day=self._format_day(effect.since))
            else:
                text = say(f"binds-{verdict}")
            answers[str(effect.office)] = OfficeAnswer(text.localize(), effect_is_unverified(effect))

        heading = say("ask-extend") if step.verb == "extend" else say("ask-binds")
        return QuestionOverlay(column=heading.localize(), answers=answers)

    def _build_title_bars(self) -> Iterator[ExtraBar]:
        """Yield a bar with the location of the title to the right in question, if it ever left its ledger."""
        if not self._run.ledgers:
            return
        for right, locations in list_title_locations(self._run):
            has_moved = len({(location.tone, location.ledgers) for location in locations}) > 1
            if right not in self._rights[:1] or not has_moved:
                continue
            changes = []
            for at_us, tone, ledgers, description in locations:
                label = say("on-ledger", name=ledgers[0]) if tone == "title" else description
                changes.append((self._tracks.add_date(at_us), _TITLE_STYLES[tone], label.localize()))
            yield ExtraBar(say("the-title").localize(), tuple(changes))

    # ---- steps, motions and the run

    def _answer_outcome(self) -> QuestionOverlay:
        """Give the outcome of each step in question at its own office, and the responses of the offices it asked."""
        outcomes = {}
        for step in self.steps:
            if step.office:
                own_outcome = self._run.requests.get_step_or_entry_outcome(step.id) or "undecided"
                outcomes[step.office] = Section("story")(own_outcome)
            for office, response in self._run.requests.step_results[step.id].by_office:
                outcome = response if response in {"accepted", "valid", "invalid"} else "refused"
                outcomes[office] = Section("story")(outcome)
        return QuestionOverlay(column=say("ask-outcome").localize(), answers=_build_answers(outcomes))

    def _answer_confidential(self, step: Step) -> QuestionOverlay:
        """Say whether each office that tried to read the step's confidential text succeeded."""
        attempts = self._run.requests.read_attempts.get(step.id, ())
        readers = {attempt.office for attempt in attempts if attempt.came_of_it == "read"}
        texts = {attempt.office: say("is-yes" if attempt.office in readers else "is-no") for attempt in attempts}
        return QuestionOverlay(column=say("ask-read").localize(), answers=_build_answers(texts))

    def _describe_motion(self, step: Step) -> tuple[TrackSubject, QuestionOverlay]:
        """Show the ballots and voting weights on the step's motion, or the leaders if the motion was never opened."""
        motion_id = step.act.proposal if isinstance(step.act, Vote) else step.id
        ledger = next(ledger for ledger in self._ledgers if ledger.run is self._run.find_ledger(step))
        motion = ledger.run.motions.by_id.get(motion_id)
        if motion is None:
            return ledger.trace_leader(), QuestionOverlay()

        opening = ledger.decision_times.get(motion_id, ledger.start_time)
        changes: list[_BarChange] = [(opening, "wait", say("vote-open").localize())]
        if motion.decided is not None and motion.decided_us is not None:
            outcome = motion.decided.outcome
            label = Section("story")(outcome).localize()
            changes.append((ledger.add_date(motion.decided_us), _MOTION_STYLES[outcome], label))
        motion_bar = ExtraBar(say("the-motion").localize(), tuple(changes))

        votes = {office: clauses.make_literal_clause(str(Count(count))) for office, count in motion.opened.entitled}
        veto_players = self._answer_variant().get("alone") if self._question.kind == "power" else None
        if isinstance(veto_players, list):
            for office in veto_players:
                votes[office] = say("blocks-alone", votes=votes.get(office, "0"))

        overlay = QuestionOverlay(
            column=say("votes").localize(), answers=_build_answers(votes), extra_bars=(motion_bar,)
        )
        return ledger.trace_ballots(motion_id), overlay

    def _answer_longest_wait(self) -> QuestionOverlay:
        """Give the longest wait of a request at each office. It is a lower bound if that request is still undecided."""
        longest_waits: dict[OfficeId, tuple[int, bool]] = {}  # the wait, and whether the request is undecided
        for ledger in self._ledgers:
            for request in ledger.run.requests.by_id.values():
                wait = (ledger.run.requests.measure_wait(request), request.decided_us is None)
                longest_waits[request.office] = max(longest_waits.get(request.office, (0, False)), wait)

        texts = {
            office: say("wait-at-least" if is_undecided else "wait", time=clauses.round_duration(waited_us))
            for office, (waited_us, is_undecided) in longest_waits.items()
        }
        return QuestionOverlay(column=say("longest-wait").localize() if texts else None, answers=_build_answers(texts))


def _build_answers(texts: Mapping[OfficeId, Sentence]) -> dict[str, OfficeAnswer]:
    return {office: OfficeAnswer(text.localize()) for office, text in texts.items()}


def _merge_subjects(subjects: Sequence[TrackSubject]) -> TrackSubject:
    """Merge the subjects of several ledgers into one that has the tracks of all offices."""
    tracks = {office: track for subject in subjects for office, track in subject.tracks.items()}
    return replace(subjects[0], tracks=tracks)


def _build_key_bars(ledger: TrackBuilder) -> Iterator[ExtraBar]:
    """Yield a bar for each key that a fault affected, from the fault until the key was replaced."""
    run = ledger.run
    for span in run.faults.spans:
        fault = span.fault.what
        if not isinstance(fault, KeyFault):
            continue
        # Keyed by event, so that only the first revocation and the first replacement are kept.
        changes: dict[str, _BarChange] = {
            fault.event: (ledger.add_date(span.from_us), "stop", say(f"key-{fault.event}").localize())
        }
        for at_us, key_change in run.events.select(KeyChanged):
            is_same_key = (key_change.owner, key_change.role) == (fault.office, fault.role.value)
            if is_same_key and at_us >= span.from_us and "new" not in changes:
                event = "new" if key_change.new else "revoked"
                changes.setdefault(event, (ledger.add_date(at_us), "off", say(f"key-{event}").localize()))
        yield ExtraBar(say("key-of", office=run.names.office(fault.office)).localize(), tuple(changes.values()))


def _list_distinguishing_classes(holdings: Sequence[Holding], right: str, office: OfficeId) -> tuple[int, ...]:
    """List the Nice classes that tell this right apart from the other divisions at the same office.

    The result is empty unless the office holds at least two divisions.
    """
    own_holdings = [holding for holding in holdings if holding.office == office]
    if len(own_holdings) < 2:
        return ()
    return tuple(sorted(nice_class for own in own_holdings if own.right.id == right for nice_class in own.classes))
