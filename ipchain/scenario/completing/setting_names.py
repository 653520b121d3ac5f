"""Describe the settings of a scenario that differ from their defaults, each as a clause and as a noun phrase."""

from typing import Final, NamedTuple

from ipchain.scenario.completing.assumption_names import assumed_clause
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.loading.trees import parse_written_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.settings import Setting, iter_written_settings, strip_positions
from ipchain.scenario.yaml.writing import YamlData
from ipchain.sentences.catalogue import Language, find_template
from ipchain.sentences.clauses import join_with_and, make_literal_clause
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.sentences.translation import translate_text

_say: Final = Section("settings")
_WORD_SECTIONS: Final = ("word-option", "word-decision", "word-verb")


class DescribedSetting(NamedTuple):
    """A setting in words.

    `clause` states it, as in "an act counts from the ledger's day". `noun` is its name, such as "the dating rule".
    """

    setting: Setting
    clause: Sentence
    noun: Sentence


def describe_changed_settings(scenario: Scenario) -> tuple[DescribedSetting, ...]:
    """Describe the settings that differ from their default or are switched off, except those that a comparison varies.

    A scenario without a source file has none.
    """
    if not scenario.whole.source:
        return ()
    axes = scenario.compare.axes if scenario.compare else ()
    varied_keys = {key for axis in axes for key in (axis.key, *axis.sets)}
    varied_keys.update(key for key, _ in scenario.cell)

    settings = iter_written_settings(parse_written_tree(scenario.whole))
    describer = _SettingDescriber(scenario.whole)
    descriptions = []
    for setting in settings:
        if setting.path[0] in varied_keys:
            continue
        if not setting.is_default or setting.name in scenario.switched_off:
            descriptions.append(describer.describe(setting))
    return tuple(descriptions)


class _SettingDescriber:
    def __init__(self, scenario: Scenario) -> None:
        self._names = RunNames(scenario)
        self._office_codes = {office.code for office in scenario.listed_offices}

    def describe(self, setting: Setting) -> DescribedSetting:
        """Describe a setting with the catalogue's most specific sentence, or else with the label of its key."""
        if setting.name == "assume":
            return DescribedSetting(setting, assumed_clause("setting"), assumed_clause("setting-name"))
        name_parts = [part for part in setting.name.split(".") if part != setting.owner]
        *_, parent_name, own_name = ("", *name_parts)
        key = f"{parent_name}-{own_name}".lstrip("-")
        label = _translate_label(own_name, setting.declaration.meaning)

        clause = self._build_clause(key, label, strip_positions(setting.node))
        noun_keys = (f"name-{candidate}" for candidate in (clause.key, key) if candidate != "other")
        noun = _say(next((noun_key for noun_key in noun_keys if noun_key in _say), "name-other"), label=label)
        if not setting.owner:
            return DescribedSetting(setting, clause, noun)

        # The setting belongs to one office, ledger or link.
        scope_name = self._describe_value(setting.owner) if parent_name == "offices" else setting.owner
        scope = _say(f"of-{setting.path[0]}", name=scope_name)
        return DescribedSetting(setting, _say("said-of", of=scope, said=clause), _say("name-of", of=scope, name=noun))

    def _build_clause(self, key: str, label: Sentence, data: YamlData) -> Sentence:
        value = self._describe_value(data, key)
        details = data if isinstance(data, dict) else {}
        if key == "dated_by" and "at_most" in details:
            return _say("dated_by-at_most", value=self._describe_value(details["at_most"]))

        choice = details.get("model", "") if details else data
        sentence_key = next(candidate for candidate in (f"{key}-{choice}", key, "other") if candidate in _say)
        return _say(sentence_key, label=label, value=value)

    def _describe_value(self, data: YamlData, setting_key: str = "") -> Sentence:
        if isinstance(data, list):
            return join_with_and(map(self._describe_value, data))
        if isinstance(data, dict):
            pairs = []
            for key, value in data.items():
                template = "pair" if isinstance(value, str) else "group"
                pairs.append(
                    _say(template, key=self._describe_key(key, setting_key), value=self._describe_value(value))
                )
            return _say("pairs", pairs=tuple(pairs))
        if data in self._office_codes:
            return self._names.office(data)
        return _translate_keyword(data) or _say("amount", text=data)

    def _describe_key(self, key: str, setting_key: str) -> Sentence:
        if f"label-{setting_key}-{key}" in _say:
            return _say(f"label-{setting_key}-{key}")
        if key in self._office_codes:
            return self._names.office(key)
        return _translate_keyword(key) or _translate_label(key, key)


def _translate_keyword(keyword: str) -> Sentence | None:
    """Translate an option, decision or verb of the scenario format. None if the catalogue does not have it."""
    section = next(
        (name for name in _WORD_SECTIONS if find_template("zh", name, keyword) or find_template("en", name, keyword)),
        None,
    )
    if section is None:
        return None
    return make_literal_clause(in_every_language(lambda language: find_template(language, section, keyword) or keyword))


def _translate_label(key: str, meaning: str) -> Sentence:
    """Translate the label of a key, or its `meaning` where the catalogue has no label."""

    def write(language: Language) -> str:
        return find_template(language, "word-slot", key) or translate_text(meaning, language)

    return make_literal_clause(in_every_language(write))
