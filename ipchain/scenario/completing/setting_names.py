"""The settings that differ from their default, each as a sentence and as a noun."""

from typing import Final, NamedTuple

from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.loader import written_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.settings import Setting, data_of, written_settings
from ipchain.scenario.yaml.writing import Data
from ipchain.sentences.catalogue import Language, find
from ipchain.sentences.clauses import join_with_and, make_literal_clause
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.sentences.translation import translated

_say: Final = Section("settings")
_WORDS: Final = ("word-option", "word-decision", "word-verb")


class Named(NamedTuple):
    """`said` is a clause, such as `an act counts from the ledger's day`; `noun` is `the dating rule`."""

    setting: Setting
    said: Sentence
    noun: Sentence


def settings_of(scenario: Scenario) -> tuple[Named, ...]:
    """Also those that are switched off; not those that a comparison varies. A scenario without a file has none."""
    if not scenario.whole.source:
        return ()
    axes = scenario.compare.axes if scenario.compare else ()
    varied = {key for axis in axes for key in (axis.key, *axis.sets)} | {key for key, _ in scenario.cell}
    found = (one for one in written_settings(written_tree(scenario.whole)) if one.path[0] not in varied)
    wording = _Wording(scenario.whole)
    return tuple(wording.named(one) for one in found if not one.is_default or one.name in scenario.switched_off)


class _Wording:
    def __init__(self, scenario: Scenario) -> None:
        self._names = RunNames(scenario)
        self._codes = {one.code for one in scenario.listed_offices}

    def named(self, setting: Setting) -> Named:
        """By the most special sentence that the catalogue has; else by the label of its key."""
        *_, above, last = ("", *(part for part in setting.name.split(".") if part != setting.of))
        key, data, label = f"{above}-{last}".lstrip("-"), data_of(setting.node), _label(last, setting.key.meaning)
        details = data if isinstance(data, dict) else {}
        facts = {"label": label, "value": self._value(data, key)}
        word = details.get("model", "") if details else data
        if key == "dated_by" and "at_most" in details:
            said = _say("dated_by-at_most", value=self._value(details["at_most"]))
        else:
            said = _say(next(one for one in (f"{key}-{word}", key, "other") if one in _say), **facts)
        noun = _say(f"name-{key}") if f"name-{key}" in _say else _say("name-other", label=label)
        if not setting.of:
            return Named(setting, said, noun)
        of = _say(f"of-{setting.path[0]}", name=self._value(setting.of) if above == "offices" else setting.of)
        return Named(setting, _say("said-of", of=of, said=said), _say("name-of", of=of, name=noun))

    def _value(self, data: Data, of: str = "") -> Sentence:
        if isinstance(data, list):
            return join_with_and(map(self._value, data))
        if isinstance(data, dict):
            pairs = (
                _say("pair" if isinstance(one, str) else "group", key=self._key(key, of), value=self._value(one))
                for key, one in data.items()
            )
            return _say("pairs", pairs=tuple(pairs))
        return self._names.office(data) if data in self._codes else _word(data) or _say("amount", text=data)

    def _key(self, key: str, of: str) -> Sentence:
        if f"label-{of}-{key}" in _say:
            return _say(f"label-{of}-{key}")
        return self._names.office(key) if key in self._codes else _word(key) or _label(key, key)


def _word(code: str) -> Sentence | None:
    table = next((one for one in _WORDS if find("zh", one, code) or find("en", one, code)), None)
    return (
        None
        if table is None
        else make_literal_clause(in_every_language(lambda language: find(language, table, code) or code))
    )


def _label(key: str, meaning: str) -> Sentence:
    def write(language: Language) -> str:
        return find(language, "word-slot", key) or translated(meaning, language)

    return make_literal_clause(in_every_language(write))
