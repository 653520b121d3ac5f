"""Puts the picture of a run (timeline bars and a map) into words: each office's label, and each scene's caption.

A scene is a moment that the reader can step to, such as a step, the start of a fault or a change of leader. An office
shows the picture's subject (an owner, a status, a ballot, ...) and its own condition (stopped, cut off, ...).

A right's title is who owns it. If the right is divided between owners by Nice class or by office, each share is a part.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.answers.model import Answer
from ipchain.report.data.head import RunHeader, ScenarioNames
from ipchain.report.data.picture import Picture, Scene
from ipchain.report.data.rights import Owners
from ipchain.report.data.story import StepData, Story
from ipchain.report.data.subjects import QuestionOverlay, format_short_day
from ipchain.report.data.title_history import RecordedTitle
from ipchain.report.data.tracks import DatedTime, TrackChange, find_change_at
from ipchain.report.document.html import HtmlRenderer
from ipchain.report.page.story import classify_outcome, find_unverified_refusals
from ipchain.report.page.writer import SectionLocalizer
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.sentences.catalogue import Language
from ipchain.sentences.localized import LocalizedText

CONDITION_STYLES: Final = {
    **dict.fromkeys(("stopped", "paused", "lying", "cut-off", "expelled", "suspended"), "stop"),
    "outside": "off",
    "troubled": "doubt",
}
"""The CSS style for each abnormal condition of an office."""

_YES: Final = "\N{CHECK MARK}"
_NO: Final = "\N{MULTIPLICATION X}"
_DASH: Final = "\N{EN DASH}"

APPEARANCES_BY_CODE: Final[Mapping[str, tuple[str, str, str]]] = {
    "effect": ("on", _YES, "binds"),
    "no-effect": ("off", _DASH, "legal.no-effect"),
    "not-passed-effect": ("off", _DASH, "legal.not-passed"),
    "not-created-effect": ("off", _DASH, "legal.not-created"),
    "between-parties-effect": ("off", _DASH, "legal.between-parties"),
    "with-notice-effect": ("off", _DASH, "with-notice"),
    "as-non-exclusive-effect": ("off", _DASH, "binds-as-non-exclusive"),
    "ended-effect": ("off", _DASH, "legal.ended-effect"),
    "contested-effect": ("doubt", "?", "legal.contested-effect"),
    "unknown-effect": ("wait", "?", "legal.unknown-effect"),
    "granted": ("faint", "", "status.granted"),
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
"""The CSS style, the sign and the label's sentence key for each code of a change."""

_UNCERTAIN_STATES: Final = frozenset(
    {"opposed", "pre-grant-challenge", "challenged", "post-grant-challenge", "in-grace"}
)
_PLAIN_SUCCESSES: Final = frozenset({"committed", "jumped", "accepted", "issued"})
_MAX_NAMED_OFFICES: Final = 4


class PictureSource(Struct, frozen=True):
    """The parts of a run's data from which its picture is drawn."""

    picture: Picture
    head: RunHeader | ScenarioNames
    story: Story
    answer: Answer | None


class OfficeAppearance(Struct, frozen=True):
    """How an office appears: a CSS style, a sign such as a tick, a label, and a short label for where room is tight.

    `abbreviations` name the owners on a bar that is too short even for that, the longest first.
    """

    style: str = "none"
    sign: str = ""
    label: str = ""
    short_label: str = ""
    abbreviations: tuple[str, ...] = ()


class SceneCaption(Struct, frozen=True):
    """The caption of one scene: `lead`, then the `text` of its step or fault, then `result` in the colour of `tone`.

    `row_id` is the id of that step or fault.
    """

    lead: str = ""
    text: LocalizedText | None = None
    tone: str = "none"
    result: str = ""
    row_id: str = ""


class SceneDescriber:
    """Describes the scenes of one run in one language.

    `subject` has the changes that each office shows over time. `overlay` has what the run's question adds to the
    picture: each office's answer, a deadline, and extra bars.
    """

    def __init__(self, source: PictureSource, language: Language) -> None:
        picture = source.picture
        self.picture = picture
        self.story = source.story
        self.first_day = source.head.calendar
        self.subject = picture.subjects[0]
        self.overlay = picture.overlay or QuestionOverlay()
        self.offices = [place.office for place in picture.locations]
        self.say = SectionLocalizer(language, "picture", source.head)

        self._html = HtmlRenderer(language, source.head.language)
        self._unverified_refusals = find_unverified_refusals(source.answer)
        answer_lines = source.answer.steps if source.answer else ()
        self._answer_lines = {line.step: line for line in answer_lines}

        changes_with_owners = [change for track in self.subject.tracks.values() for change in track if change.owners]
        # `max` keeps the first of equal times, so reversing makes it keep the last.
        self._last_owner_change = max(reversed(changes_with_owners), key=lambda change: change.when, default=None)
        self._appearance_cache: dict[tuple[object, ...], OfficeAppearance] = {}

    def format_day(self, day: date) -> str:
        """Format a date briefly: without its year, if the whole run lies in that year."""
        last_day, _ = self.picture.scenes[-1].when
        return format_short_day(day, self.first_day, last_day).text(self.say.language)

    def format_moment(self, when: DatedTime) -> str:
        """Format a moment briefly: as a date if the picture is drawn on the calendar, else as a time of the run."""
        day, time_us = when
        return self.format_day(day) if self.picture.is_calendar else self.say.time(time_us)

    def format_office_names(self, offices: Iterable[str]) -> str:
        """Name a few offices, or give the number of many."""
        codes = list(offices)
        if len(codes) == len(self.offices) and len(codes) > 2:
            return self.say("all-offices", count=len(codes))
        if len(codes) > _MAX_NAMED_OFFICES:
            return self.say("most-offices", count=len(codes))
        return self.say.offices(codes)

    # ---- one office

    def find_condition(self, office: str, when: DatedTime) -> str:
        """Return the code for what is wrong with the office at this moment. Empty if nothing is."""
        change = find_change_at(self.picture.conditions.get(office, ()), when)
        return "" if change is None else change.code

    def find_appearance(self, office: str, when: DatedTime) -> OfficeAppearance:
        """Return how the office appears at this moment."""
        change = find_change_at(self.subject.tracks.get(office, ()), when)
        return self.get_appearance(office, change, self.find_condition(office, when))

    def get_appearance(self, office: str, change: TrackChange | None, condition: str = "") -> OfficeAppearance:
        """Return how the office appears after this change of the subject, and in this condition."""
        key = (office, change and change.code, change and change.title, change and change.owner_names, condition)
        if key not in self._appearance_cache:
            appearance = self._build_appearance(office, change) if change and change.code else OfficeAppearance()
            if condition:
                appearance = self._add_condition(appearance, condition)
            self._appearance_cache[key] = appearance
        return self._appearance_cache[key]

    def _add_condition(self, appearance: OfficeAppearance, condition: str) -> OfficeAppearance:
        """Apply the condition's style, and add its label.

        A "troubled" office keeps working, so the subject's label stays first. For other conditions, it comes second.
        """
        say = self.say
        style = CONDITION_STYLES[condition]
        condition_label = say(condition)
        hides_subject = appearance.style == "faint" or self.subject.kind == "leader"
        subject_label = "" if hides_subject else appearance.label
        if condition == "troubled" and subject_label:
            return replace(appearance, style=style, label=say.join_list((subject_label, condition_label)))

        sign = {"stopped": _NO, "outside": ""}.get(condition, "!")
        return OfficeAppearance(
            style, sign, say.join_list(filter(None, (condition_label, subject_label))), condition_label
        )

    def _build_appearance(self, office: str, change: TrackChange) -> OfficeAppearance:
        """Build the appearance of a healthy office after this change of the subject."""
        say = self.say
        code = change.code
        owners = self.format_title(change.title)
        short_owners = self._format_short_title(change.title)
        first_words = [say.format_owners((owner,)).partition(" ")[0] for owner in change.owners]

        # The sign is the initial of the owners of each part, or the number of owners if more than two initials differ.
        initials = "".join(dict.fromkeys(say.format_owners(part.owners)[:1] for part in change.parts)) or owners[:1]
        sign = initials.upper() if len(initials) <= 2 else str(len(change.owners))

        if change.owner_names:
            owners = say.localize(change.owner_names)
            first_words = []  # they are the former names
            if len(change.owners) == 1:
                short_owners = owners.partition(" ")[0]
                sign = owners[:1].upper()

        abbreviations = (say.join_list(first_words), say.join_list(word[:1] for word in first_words))
        owner_history = [entry.title for entry in self.subject.tracks[office] if entry.owners]
        has_final_owners = not change.owners or change.title == self._find_final_title(office, owner_history)

        if code == "owner":
            return OfficeAppearance("on" if has_final_owners else "past", sign, owners, short_owners, abbreviations)
        if code == "contested":
            label = say.join_list((owners, say("contested")))
            return OfficeAppearance("doubt", sign, label, short_owners, abbreviations)
        if code in APPEARANCES_BY_CODE:
            return self._build_standard_appearance(office, code)
        if self.subject.kind == "ledger":  # the code numbers the branch of a fork
            return OfficeAppearance("stop" if code == "1" else "other", code, say("ledger", number=code), code)

        appearance = self._build_status_appearance(code, owners, has_final_owners=has_final_owners)
        has_changed_hands = len(set(owner_history)) > 1
        if has_changed_hands and appearance.style in {"on", "past"}:
            return replace(appearance, short_label=short_owners, abbreviations=abbreviations)
        return appearance

    def format_title(self, title: RecordedTitle) -> str:
        """Name the owners. In a divided right, add each part's classes or offices, to tell them from co-owners."""
        say = self.say
        if not title.parts:
            return say.format_owners(title.owners)
        phrases = []
        for part in title.parts:
            labels = [say.offices(part.offices)] if part.offices else []
            if part.classes:
                labels.append(say("classes", classes=say.join_list(map(str, part.classes)), count=len(part.classes)))
            scope = say("language.semicolon").join(labels)
            phrases.append(say("owners-of-part", owners=say.format_owners(part.owners), part=scope))
        return say.join_list(phrases)

    def _format_short_title(self, title: RecordedTitle) -> str:
        """Name the owners briefly.

        If the right is divided by office, only count the owners. Otherwise shorten a sole owner's name to its first
        word, and add the class numbers of each part.
        """
        say = self.say
        if any(part.offices for part in title.parts):
            return say("owners-of-parts", count=len(title.owners))

        def shorten(owners: Owners) -> str:
            names = say.format_owners(owners)
            return names.partition(" ")[0] if len(owners) == 1 else names

        phrases = [
            say("owners-of-part", owners=shorten(part.owners), part=say.join_list(map(str, part.classes)))
            for part in title.parts
        ]
        return say.join_list(phrases) or shorten(title.owners)

    def _find_final_title(self, office: str, owner_history: Sequence[RecordedTitle]) -> RecordedTitle:
        """Return who owns the right at the end. Use the first of these that exists.

        1. The final title that the subject stores for this office.
        2. If the subject is the owner, the last title that any office showed.
        3. The last title that this office showed.
        """
        if office in self.subject.final_titles:
            return self.subject.final_titles[office]
        if self.subject.kind == "owner" and self._last_owner_change is not None:
            return self._last_owner_change.title
        return owner_history[-1] if owner_history else RecordedTitle()

    def _build_standard_appearance(self, office: str, code: str) -> OfficeAppearance:
        """Look up the appearance of a code, and mark a legal effect that rests on an unverified rule."""
        say = self.say
        style, sign, key = APPEARANCES_BY_CODE[code]
        label = say(key)
        answer = self.overlay.answers.get(office)
        if self.subject.kind == "effect" and answer is not None and answer.is_unverified:
            label = say("legal.with-doubt", fact=label)
        return OfficeAppearance(style, sign, label, say("binds-short" if code == "effect" else key))

    def _build_status_appearance(self, state: str, owners: str, *, has_final_owners: bool) -> OfficeAppearance:
        """Build the appearance for a state in a right's life cycle."""
        say = self.say
        phase = PHASE[State(state)]
        if phase is Phase.ENDED:
            return OfficeAppearance("off", _DASH, say.translate_status(state), say("ended"))

        if state in _UNCERTAIN_STATES:
            status = say.translate_status(state)
            appearance = OfficeAppearance("doubt", "?", status, say("grace") if state == "in-grace" else status)
        elif phase is Phase.PENDING:
            appearance = OfficeAppearance("wait", "…", say("applied"), say("applied-short"))
        else:
            appearance = OfficeAppearance("on" if has_final_owners else "past", _YES, say("in-force"), say("in-force"))

        if self.subject.kind == "effect":  # the status is only the background to the act
            return replace(appearance, style="faint", sign="")
        return replace(appearance, label=say.join_list(filter(None, (appearance.label, owners))))

    # ---- one scene

    def build_caption(self, scene: Scene) -> SceneCaption:
        """Describe the scene in one sentence."""
        say = self.say
        story = self.story
        match scene.kind:
            case "step" | "decided":
                step = story.steps[scene.index]
                lead = say("decided") if scene.kind == "decided" else ""
                tone, result = self._describe_result(step)
                return SceneCaption(lead, step.caption, tone, result, row_id=step.repeats or step.id)
            case "asked":
                step = story.steps[scene.index]
                return SceneCaption(
                    text=step.caption,
                    tone="wait",
                    result=self._describe_wait(step, scene.when),
                    row_id=step.repeats or step.id,
                )
            case "fault":
                fault = story.faults[scene.index]
                return SceneCaption(text=fault.caption, row_id=fault.id)
            case "fault-ends":
                fault = story.faults[scene.index]
                return SceneCaption(say("over", fault=self._html.render(fault.caption)), row_id=fault.id)
            case "key":
                return SceneCaption(text=story.keys[scene.index].caption)
            case "leader":
                return SceneCaption(say("takes-over", office=say.get_office_name(scene.leader)))
            case "split":
                return SceneCaption(tone="stop", result=say("splits"))
            case _:
                return SceneCaption(self._describe_state(scene))

    def _describe_wait(self, step: StepData, when: DatedTime) -> str:
        """Say that a request is waiting, and what is wrong with its office, if anything."""
        say = self.say
        phrases = [say("waits")]
        if condition := self.find_condition(step.office, when):
            phrases.append(say("office-is", office=say.get_office_name(step.office), condition=say(condition)))
        return say("language.semicolon").join(phrases)

    def _describe_result(self, step: StepData) -> tuple[str, str]:
        """Return the tone and the text of a step's result. The text is empty if the step simply succeeded."""
        say = self.say
        key, tone = classify_outcome(step.final_outcome)
        if step.id in self._unverified_refusals:
            return tone, say("legal.with-doubt", fact=say(key))

        answer_line = self._answer_lines.get(step.id)
        if answer_line is not None and answer_line.tone == "doubt" and tone != "stop":
            return "wait", say.localize(answer_line.became)
        if step.outcome in _PLAIN_SUCCESSES:
            return tone, ""
        return tone, say(key)

    def _describe_state(self, scene: Scene) -> str:
        """Say what changed on a date, or how things stand at the end, as in "In force at EUIPO; refused at JPO"."""
        say = self.say
        offices_by_label = self._group_offices_by_label(scene)
        if not offices_by_label or self.subject.kind == "ballot":  # a ballot is not a state
            return say("ends") if scene.kind == "end" else ""

        phrases = (
            say("group", word=label, offices=self.format_office_names(offices))
            for label, offices in offices_by_label.items()
        )
        return say("ends-with" if scene.kind == "end" else "plain", groups=say("language.semicolon").join(phrases))

    def _group_offices_by_label(self, scene: Scene) -> dict[str, list[str]]:
        """Group the offices by their label. Healthy offices that merely work or lead are left out.

        A scene of the kind "date" includes only the offices at which something changes then, unless there are none.
        """
        offices = self.offices
        if scene.kind == "date":
            changed_offices = []
            for office, track in self.subject.tracks.items():
                if any(change.when == scene.when for change in track):
                    changed_offices.append(office)
            offices = changed_offices or offices

        offices_by_label: dict[str, list[str]] = {}
        for office in offices:
            change = find_change_at(self.subject.tracks.get(office, ()), scene.when)
            condition = self.find_condition(office, scene.when)
            if change is not None and change.code in {"works", "leads"} and not condition:
                continue
            if label := self.get_appearance(office, change, condition).label:
                offices_by_label.setdefault(label, []).append(office)
        return offices_by_label
