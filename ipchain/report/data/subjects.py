"""What a question makes the picture show: the subject of the offices' bars, each office's answer, and further bars."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.answers.effects import standing
from ipchain.answers.replies import reply_to
from ipchain.answers.unverified import effect_is_unverified, owner_is_unverified, state_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.split import Split
from ipchain.names import OfficeId
from ipchain.report.data.story import rights_of_steps
from ipchain.report.data.title_places import title_places
from ipchain.report.data.tracks import Subject, Tracks, When
from ipchain.scenario.sections.faults import KeyFault
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Recognise, Step, Vote
from ipchain.sentences import clauses
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Section, Sentence
from ipchain.trace import EffectShown, KeyChanged

Style = Literal["on", "past", "wait", "doubt", "off", "stop"]

WHY_NOT: Final = {
    "not-made-without-entry": "no-without-entry",
    "not-against-others-without-entry": "no-without-entry",
    "international-entry-ignored-by-law": "no-by-law",
    "international-entry-ignored-by-declaration": "no-by-declaration",
    "note-only": "no-mere-note",
}
_OF_MOTIONS: Final[Mapping[str, Style]] = {"adopted": "on", "rejected": "stop", "lapsed": "off"}
_OF_TITLES: Final[Mapping[str, Style]] = {"title": "on", "on-its-way": "wait", "doubled": "stop"}
_MOST_STRIPS: Final = 4

say: Final = Section("picture")


class OfficeAnswer(Struct, frozen=True):
    """What stands at the end of an office's bar."""

    said: LocalizedText
    is_unverified: bool = False
    ranks_from: Annotated[date | None, Meta(description="of a right that ranks before its filing there")] = None


class Strip(Struct, frozen=True):
    """A bar of something that is no office: a key, a motion, the place of a title."""

    name: LocalizedText
    changes: tuple[tuple[When, Style, LocalizedText], ...]


class Asking(Struct, frozen=True, kw_only=True):
    """How the picture answers the question."""

    title: Annotated[LocalizedText | None, Meta(description="the right that the bars show")] = None
    column: Annotated[LocalizedText | None, Meta(description="the heading of the answers")] = None
    answers: dict[str, OfficeAnswer] = {}
    names_owner: Annotated[bool, Meta(description="an answer begins with the owner in the office's copy")] = False
    office: Annotated[str, Meta(description="the one that is asked; empty: none")] = ""
    limit: Annotated[tuple[date, LocalizedText] | None, Meta(description="a day that decides")] = None
    strips: tuple[Strip, ...] = ()


def short_day(day: date, first: date) -> Sentence:
    """A date; with its year if that is not the year in which the run began."""
    if day.year == first.year:
        return say("day", day=day.day, month=day.month)
    return say("day-of-year", day=day.day, month=day.month, year=str(day.year))


class Subjects:
    """The picture's reading of one question. `ledgers` are the tracks of each ledger."""

    def __init__(self, tracks: Tracks, ledgers: Sequence[Tracks], question: Question, split: Split | None) -> None:
        self._tracks, self._ledgers, self._question, self._split = tracks, ledgers, question, split
        self._run = run = tracks.run
        self._then = run.as_of(question.as_of)
        named = question.step or question.of or question.proposal
        self.steps = [
            one for one in run.steps.values() if one.id == named or (question.deal and one.deal == question.deal)
        ]
        self._rights = self._asked_rights()

    def _asked_rights(self) -> list[str]:
        """The right of the question or of its steps, then the filings that share its priority."""
        run, question, of_step = self._run, self._question, rights_of_steps(self._run.scenario)
        rights = [one for one in (question.right, *(of_step[step.id] for step in self.steps)) if one]
        if not rights and (question.kind == "owed" or (run.parts and question.kind == "always")):
            rights = [name for name, _ in Counter(filter(None, of_step.values())).most_common(1)]
        earlier = {right: one.priority_of for right, one in run.names.filings.items() if one.priority_of}
        firsts = [earlier.get(right, right) for right in rights]
        return list(dict.fromkeys((*rights, *firsts, *(later for later, first in earlier.items() if first in firsts))))

    def shown(self) -> tuple[Subject, Asking]:
        """A split comes before any question. A question about no right shows who leads and where requests wait."""
        question, step = self._question, next(iter(self.steps), None)
        subject, asking = self._of_question(step)
        if question.as_of is not None and question.as_of < self._run.day and asking.limit is None:
            asking = replace(asking, limit=(question.as_of, say("asked-day").stored()))
        office = asking.office or question.at_office or (step.office if question.step and step else "")
        strips = (*asking.strips, *self._titles(), *(strip for one in self._ledgers for strip in _keys(one)))
        is_of_one = subject.kind in {"owner", "status", "effect"} and not question.deal and self._rights
        title = self._run.names.right(self._rights[0]).stored() if is_of_one else None
        return subject, replace(asking, title=title, office=office, strips=strips[:_MOST_STRIPS])

    def _of_question(self, step: Step | None) -> tuple[Subject, Asking]:
        tracks, kind = self._tracks, self._question.kind
        if self._split is not None:
            return next(one.ledger(self._split) for one in self._ledgers if one.run.split is self._split), Asking()
        if step is not None and step.verb in {"propose", "vote"}:
            return self._motion(step)
        source = self._run.steps.get(step.act.source) if step and isinstance(step.act, Recognise) else None
        if source is not None and source.verb == "propose":
            subject, asking = self._motion(source)
            return subject, replace(self._outcomes(), strips=asking.strips)
        if kind == "legal_effect" and step is not None and (rows := self._effects(self._run, step)):
            return tracks.effect(step.id, rows), self._binds(step)
        if not self._rights:
            return _merged([one.leader() for one in self._ledgers]), self._answers(step)
        is_in_copies = kind in {"owner", "always", "confidential", "noticed"} or (
            kind == "outcome" and len(self.steps) == 1 and step is not None and self._is_about_copies(step)
        )
        return tracks.owner(self._rights[0]) if is_in_copies else tracks.status(self._rights), self._answers(step)

    def _is_about_copies(self, step: Step) -> bool:
        """True if what each office's copy shows says more about the step than the state of the right."""
        return step.verb in {"assign", "query"} or (not self._tracks.is_calendar and step.verb != "extend")

    def _answers(self, step: Step | None) -> Asking:
        kind = self._question.kind
        if kind in {"outcome", "confidential"} and step is not None:
            return self._outcomes() if kind == "outcome" else self._readers(step)
        if not self._rights:
            return self._waits()
        readers = {"owner": self._owners, "status": self._in_force, "ranks_from": self._ranks, "settles": self._settled}
        return readers[kind]() if kind in readers and self._rights[0] in self._then.law.rights else Asking()

    def _day(self, day: date | str) -> Sentence:
        return short_day(date.fromisoformat(day) if isinstance(day, str) else day, self._tracks.start[0])

    def _value(self, **slots: str) -> dict[str, object]:
        """The value of the question with other slots; empty if it is not known."""
        value = reply_to(self._then, replace(self._question, as_of=None, **slots)).value
        return value if isinstance(value, dict) else {}

    # ---- rights

    def _owners(self) -> Asking:
        """Only where the owner in law is not the one on the record; the bar itself names that one."""
        run, right = self._then, self._rights[0]
        title = self._value(at_office="").get(right)
        found = {}
        for office, owners in title["in_law"].items() if isinstance(title, dict) else ():
            if isinstance(title, dict) and owners not in (title["record"], "contested"):
                who = (
                    clauses.question_clause(owners)
                    if isinstance(owners, str)
                    else clauses.join_with_and(map(run.names.party, owners))
                )
                found[office] = OfficeAnswer(
                    say("in-law", owners=who).stored(), owner_is_unverified(run, office, right)
                )
        return Asking(column=say("owner").stored(), answers=found, names_owner=True)

    def _in_force(self) -> Asking:
        run, found = self._then, {}
        for name in reversed(self._rights):
            for office, one in self._value(right=name, at_office="").items():
                assert isinstance(one, dict)
                word = "until" if one["is"] == "yes" and one["day"] else one["is"]
                said = say(f"is-{word}", **({"day": self._day(one["day"])} if word in {"until", "if-renewed"} else {}))
                part = (right := run.law.rights[name]).part(OfficeId(office), run.day)
                found[office] = OfficeAnswer(said.stored(), part is not None and state_is_unverified(run, right, part))
        return Asking(column=say("ask-in-force").stored(), answers=found)

    def _ranks(self) -> Asking:
        run, found = self._then, {}
        for name in reversed(self._rights):
            for life in run.law.lives(name):
                if day := self._value(right=name, at_office=life.office).get("day"):
                    early = date.fromisoformat(str(day)) if str(day) < life.filed_on else None
                    found[str(life.office)] = OfficeAnswer(self._day(str(day)).stored(), ranks_from=early)
        office = self._question.at_office or run.law.rights[self._rights[0]].origin
        last = next((one.last_day for one in run.claims if one.right == self._rights[0]), None)
        limit = None if last is None else (last, say("last-day-of-priority").stored())
        return Asking(column=say("ask-rank").stored(), answers=found, office=office, limit=limit)

    def _settled(self) -> Asking:
        doubted = {one.office for one in self._then.law.lives(self._rights[0]) if one.confidence == "unverified"}
        words = {"open": say("is-not-yet"), "ended": say("never"), "unknown": say("is-unknown")}
        found = {
            office: OfficeAnswer((words.get(str(one)) or self._day(str(one))).stored(), office in doubted)
            for office, one in self._value().items()
        }
        return Asking(column=say("ask-safe").stored(), answers=found)

    @staticmethod
    def _effects(run: RunFacts, step: Step) -> list[EffectShown]:
        """The effects of a step, and of those that take its entry to another ledger."""
        heirs = (one for one in run.steps_naming(step.id) if isinstance(one.act, Recognise))
        return list({row.office: row for one in (step, *heirs) for row in run.effects.get(one.id, ())}.values())

    def _binds(self, step: Step) -> Asking:
        found = {}
        for row in self._effects(self._then, step):
            said = say(f"binds-{standing(row)}")
            if standing(row) == "in-effect" and row.since and self._tracks.is_calendar:
                said = say("since", day=self._day(row.since))
            elif standing(row) == "no-effect" and row.reason in WHY_NOT:
                said = say(WHY_NOT[row.reason])
            found[str(row.office)] = OfficeAnswer(said.stored(), effect_is_unverified(row))
        return Asking(column=(say("ask-extend") if step.verb == "extend" else say("ask-binds")).stored(), answers=found)

    def _titles(self) -> Iterator[Strip]:
        """Where the title is, if it ever left its ledger."""
        for right, places in title_places(self._run) if self._run.parts else ():
            if right in self._rights[:1] and len({place[1:3] for place in places}) > 1:
                changes = (
                    (
                        self._tracks.when(at),
                        _OF_TITLES[tone],
                        (say("on-ledger", name=on[0]) if tone == "title" else said).stored(),
                    )
                    for at, tone, on, said in places
                )
                yield Strip(say("the-title").stored(), tuple(changes))

    # ---- steps, motions and the run

    def _outcomes(self) -> Asking:
        """How the step, or each step of the deal, ended at its office, and what the offices that it asked answered."""
        found = {}
        for step in self.steps:
            if step.office:
                found[step.office] = Section("story")(self._run.ruling(step.id) or "undecided")
            for office, word in self._run.results[step.id].by_office:
                found[office] = Section("story")(word if word in {"accepted", "valid", "invalid"} else "refused")
        return Asking(column=say("ask-outcome").stored(), answers=_plain(found))

    def _readers(self, step: Step) -> Asking:
        tried = self._run.tried.get(step.id, ())
        readers = {one.office for one in tried if one.came_of_it == "read"}
        found = {one.office: say("is-yes" if one.office in readers else "is-no") for one in tried}
        return Asking(column=say("ask-read").stored(), answers=_plain(found))

    def _motion(self, step: Step) -> tuple[Subject, Asking]:
        name = step.act.proposal if isinstance(step.act, Vote) else step.id
        ledger = next(one for one in self._ledgers if one.run is self._run.ledger_of(step))
        if (motion := ledger.run.motions.get(name)) is None:
            return ledger.leader(), Asking()
        changes: list[tuple[When, Style, LocalizedText]] = [
            (ledger.decided.get(name, ledger.start), "wait", say("vote-open").stored())
        ]
        if motion.decided is not None and motion.decided_us is not None:
            outcome = motion.decided.outcome
            changes.append((ledger.when(motion.decided_us), _OF_MOTIONS[outcome], Section("story")(outcome).stored()))
        votes = {office: clauses.make_literal_clause(str(Count(count))) for office, count in motion.opened.entitled}
        alone = self._value().get("alone") if self._question.kind == "power" else None
        for office in alone if isinstance(alone, list) else ():
            votes[office] = say("blocks-alone", votes=votes.get(office, "0"))
        strip = Strip(say("the-motion").stored(), tuple(changes))
        return ledger.ballot(name), Asking(column=say("votes").stored(), answers=_plain(votes), strips=(strip,))

    def _waits(self) -> Asking:
        longest: dict[OfficeId, tuple[int, bool]] = {}
        for run in (one.run for one in self._ledgers):
            for one in run.requests.values():
                longest[one.office] = max(
                    longest.get(one.office, (0, False)), (run.waited(one), one.decided_us is None)
                )
        found = {
            office: say("wait-at-least" if is_open else "wait", time=clauses.round_duration(waited))
            for office, (waited, is_open) in longest.items()
        }
        return Asking(column=say("longest-wait").stored() if found else None, answers=_plain(found))


def _plain(said: Mapping[OfficeId, Sentence]) -> dict[str, OfficeAnswer]:
    return {office: OfficeAnswer(one.stored()) for office, one in said.items()}


def _merged(subjects: Sequence[Subject]) -> Subject:
    return replace(subjects[0], tracks={office: track for one in subjects for office, track in one.tracks.items()})


def _keys(ledger: Tracks) -> Iterator[Strip]:
    """Each key that a fault struck, until a new one took its place."""
    run = ledger.run
    for span in run.faults:
        if not isinstance(what := span.fault.what, KeyFault):
            continue
        changes: dict[str, tuple[When, Style, LocalizedText]] = {
            what.event: (ledger.when(span.from_us), "stop", say(f"key-{what.event}").stored())
        }
        for at, key in run.events(KeyChanged):
            if (key.owner, key.role) == (what.office, what.role.value) and at >= span.from_us and "new" not in changes:
                word = "new" if key.new else "revoked"
                changes.setdefault(word, (ledger.when(at), "off", say(f"key-{word}").stored()))
        yield Strip(say("key-of", office=run.names.office(what.office)).stored(), tuple(changes.values()))
