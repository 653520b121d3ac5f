"""Words for the picture: what an office shows at a moment, and the sentence of each scene."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.answers.model import Answer
from ipchain.report.data.head import Head, Named
from ipchain.report.data.picture import Picture, Scene
from ipchain.report.data.story import StepShown, Story
from ipchain.report.data.subjects import Asking, short_day
from ipchain.report.data.tracks import Change, When, change_at
from ipchain.report.page.story import doubted_steps, outcome_of
from ipchain.report.page.writer import SectionLocalizer
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.sentences.catalogue import Language
from ipchain.sentences.localized import LocalizedText

CONDITIONS: Final = {
    **dict.fromkeys(("stopped", "paused", "lying", "cut-off", "expelled", "suspended"), "stop"),
    "outside": "off",
    "troubled": "doubt",
}
"""The style of each condition of an office."""

_YES, _NO, _DASH = "\N{CHECK MARK}", "\N{MULTIPLICATION X}", "\N{EN DASH}"

CODES: Final[Mapping[str, tuple[str, str, str]]] = {
    "effect": ("on", _YES, "binds"),
    "no-effect": ("off", _DASH, "legal.no-effect"),
    "ended-effect": ("off", _DASH, "legal.ended-effect"),
    "contested-effect": ("doubt", "?", "legal.contested-effect"),
    "unknown-effect": ("wait", "?", "legal.unknown-effect"),
    "recorded": ("past", "\N{BULLET}", "recorded"),
    "yes": ("on", _YES, "governance.yes"),
    "no": ("off", _NO, "governance.no"),
    "abstain": ("past", _DASH, "governance.abstain"),
    "gone": ("other", _NO, "gone"),
    "whole": ("past", "", "one-ledger"),
    "leads": ("on", "\N{BLACK STAR}", "leads"),
    "works": ("faint", "", "works"),
    "waits": ("wait", "…", "requests-wait"),
    "filing-waits": ("wait", "…", "filing-waits"),
}
"""By code of a change: style, sign, and the key of its word."""

_IN_DOUBT: Final = frozenset({"opposed", "pre-grant-challenge", "challenged", "post-grant-challenge", "in-grace"})
_MOST_NAMES: Final = 4


class Told(Struct, frozen=True):
    """What a picture is drawn from."""

    picture: Picture
    head: Head | Named
    story: Story
    answer: Answer | None


class Look(Struct, frozen=True):
    """How an office appears. `short` replaces the `word` where that has no room."""

    style: str = "none"
    sign: str = ""
    word: str = ""
    short: str = ""


class Caption(Struct, frozen=True):
    """One scene in words: `lead`, the text of the story, then `result`. `row` is the id of its step or fault."""

    lead: str = ""
    say: LocalizedText | None = None
    tone: str = "none"
    result: str = ""
    row: str = ""


class Scenes:
    """The picture of one run in one language."""

    def __init__(self, told: Told, language: Language) -> None:
        self.picture, self.story, self.first_day = told.picture, told.story, told.head.calendar
        self.subject, self.asking = told.picture.subjects[0], told.picture.asking or Asking()
        self.offices = [place.office for place in told.picture.places]
        self.say = self._say = SectionLocalizer(language, "picture", told.head)
        self._doubted = doubted_steps(told.answer)
        self._lines = {line.step: line for line in (told.answer.steps if told.answer else ())}
        owned = (change for track in self.subject.tracks.values() for change in track if change.owners)
        self._last_owners = max(reversed([*owned]), key=lambda one: one.when, default=None)
        self._looks: dict[tuple[object, ...], Look] = {}

    def day(self, day: date) -> str:
        """A date in few letters."""
        return short_day(day, self.first_day).text(self._say.language)

    def when(self, when: When) -> str:
        """A moment in few letters."""
        return self.day(when[0]) if self.picture.is_calendar else self._say.time(when[1])

    # ---- one office

    def condition(self, office: str, when: When) -> str:
        """What is wrong with the office; else empty."""
        change = change_at(self.picture.conditions.get(office, ()), when)
        return "" if change is None else change.code

    def look(self, office: str, when: When) -> Look:
        """What the office shows of the subject, in the colour of its condition."""
        return self.look_of(office, change_at(self.subject.tracks.get(office, ()), when), self.condition(office, when))

    def look_of(self, office: str, change: Change | None, condition: str = "") -> Look:
        """The look of a change and a condition."""
        key = (office, change and change.code, change and change.owners, condition)
        if key not in self._looks:
            look = Look() if change is None or not change.code else self._shown(office, change)
            if condition:
                look = self._in_condition(look, condition)
            self._looks[key] = look
        return self._looks[key]

    def _in_condition(self, look: Look, condition: str) -> Look:
        """An office that works on under a fault says first what it shows."""
        say, style = self._say, CONDITIONS[condition]
        said, word = say(condition), "" if look.style == "faint" or self.subject.kind == "leader" else look.word
        if condition == "troubled" and word:
            return Look(style, look.sign, say.list((word, said)), look.short)
        sign = {"stopped": _NO, "outside": ""}.get(condition, "!")
        return Look(style, sign, say.list(filter(None, (said, word))), said)

    def _shown(self, office: str, change: Change) -> Look:
        say, code, kind = self._say, change.code, self.subject.kind
        owners = say.owners(change.owners) if change.owners else ""
        first_word = owners.partition(" ")[0] if len(change.owners) == 1 else owners
        held = [one.owners for one in self.subject.tracks[office] if one.owners]
        last = self._last_owners.owners if kind == "owner" and self._last_owners else held[-1] if held else ()
        is_last = change.owners in {(), last}
        if code == "owner":
            return Look("on" if is_last else "past", owners[:1].upper(), owners, first_word)
        if code == "contested":
            return Look("doubt", owners[:1].upper(), say.list((owners, say("contested"))), first_word)
        if code in CODES:
            style, sign, key = CODES[code]
            answer = self.asking.answers.get(office)
            is_unverified = kind == "effect" and answer is not None and answer.is_unverified
            return Look(
                style,
                sign,
                say("legal.with-doubt", fact=say(key)) if is_unverified else say(key),
                say("binds-short" if code == "effect" else key),
            )
        if kind == "ledger":
            return Look("stop" if code == "1" else "other", code, say("ledger", number=code), code)
        look = self._of_state(code, owners, is_last=is_last)
        return replace(look, short=first_word) if len(set(held)) > 1 and look.style in {"on", "past"} else look

    def _of_state(self, code: str, owners: str, *, is_last: bool) -> Look:
        say, phase = self._say, PHASE[State(code)]
        if phase is Phase.ENDED:
            return Look("off", _DASH, say.status(code), say("ended"))
        if code in _IN_DOUBT:
            style, sign, word, short = (
                "doubt",
                "?",
                say.status(code),
                say("grace") if code == "in-grace" else say.status(code),
            )
        elif phase is Phase.PENDING:
            style, sign, word, short = "wait", "…", say("applied"), say("applied-short")
        else:
            style, sign, word, short = "on" if is_last else "past", _YES, say("in-force"), say("in-force")
        if self.subject.kind == "effect":
            return Look("faint", "", word, short)
        return Look(style, sign, say.list(filter(None, (word, owners))), short)

    # ---- one scene

    def caption(self, scene: Scene) -> Caption:
        """The scene in one sentence."""
        say, story = self._say, self.story
        match scene.kind:
            case "step" | "decided":
                step = story.steps[scene.index]
                return Caption(say("decided") * (scene.kind == "decided"), step.say, *self._result(step), step.id)
            case "asked":
                step = story.steps[scene.index]
                condition = self.condition(step.office, scene.when)
                why = condition and say("office-is", office=say.office(step.office), condition=say(condition))
                return Caption(
                    "", step.say, "wait", say("language.semicolon").join(filter(None, (say("waits"), why))), step.id
                )
            case "fault" | "fault-ends":
                fault = story.faults[scene.index]
                return Caption(say("over") * (scene.kind == "fault-ends"), fault.say, row=fault.id)
            case "key":
                return Caption(say=story.keys[scene.index].say)
            case "leader":
                return Caption(say("takes-over", office=say.office(scene.leader)))
            case "split":
                return Caption(tone="stop", result=say("splits"))
            case _:
                return Caption(self._state(scene))

    def _result(self, step: StepShown) -> tuple[str, str]:
        """Nothing for a step that simply went through."""
        say, line, (key, tone) = self._say, self._lines.get(step.id), outcome_of(step.outcome)
        if step.id in self._doubted:
            return tone, say("legal.with-doubt", fact=say(key))
        if line is not None and line.tone == "doubt" and tone != "stop":
            return "wait", say.said(line.became)
        return tone, "" if step.outcome in {"final", "jumped", "accepted", "issued"} else say(key)

    def _state(self, scene: Scene) -> str:
        """What changed on a date, or how things stand at the end: "In force at EUIPO; refused at JPO."."""
        say, tracks = self._say, self.subject.tracks
        changed = [office for office in tracks if any(change.when == scene.when for change in tracks[office])]
        groups: dict[str, list[str]] = {}
        for office in changed if scene.kind == "date" and changed else self.offices:
            if (look := self.look(office, scene.when)).word and look.word not in {say("works"), say("leads")}:
                groups.setdefault(look.word, []).append(office)
        said = (say("group", word=word, offices=self.names(offices)) for word, offices in groups.items())
        if not groups or self.subject.kind == "ballot":  # a ballot is no state
            return say("ends") if scene.kind == "end" else ""
        return say("ends-with" if scene.kind == "end" else "plain", groups=say("language.semicolon").join(said))

    def names(self, offices: Iterable[str]) -> str:
        """A few offices by name, more by their number."""
        codes = list(offices)
        if len(codes) == len(self.offices) > 2:
            return self._say("all-offices", count=len(codes))
        return self._say.offices(codes) if len(codes) <= _MOST_NAMES else self._say("most-offices", count=len(codes))
