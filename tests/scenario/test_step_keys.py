"""Every key of a step changes a legal answer, is kept as a text, or is refused.

Any key changes the size of an entry, and so the trace. These probes therefore compare only what a lawyer reads.
"""

import copy
import json
from contextlib import suppress
from functools import cache, lru_cache, partial
from operator import attrgetter
from pathlib import Path

import pytest
from ruamel.yaml import YAML

import ipchain
from ipchain.problems import ScenarioError
from ipchain.scenario.reading.binding import KeyGroup
from ipchain.scenario.sections.steps import STEP

STORIES = YAML(typ="base").load(Path(__file__).with_name("step_probes.yaml"))
COMMON = STORIES.pop("common")
RESULTS = ("changes", "shown", "refused")
COMMON_KEYS = {key.name for key in STEP.common_keys}
VERBS = {key.name for key in STEP.keywords}
SUBJECTS = {"right": ("spare", "nova"), "at_office": ("GB", "DE")}
UNPROBED = {
    "id": "a name",
    "expect": "an expectation, which judges the run and does not change it",
    "confidential.withheld": "only a run's own files have it, in place of the text",
    "deposit.withheld": "the same",
    "confidential.text": "no output may show it",
    "deposit.text": "the same",
}
LEGAL_QUESTIONS = (
    *("owner", "status", "priority_date", "settles", "legal_effect", "owed", "outcome"),
    *("confidential", "decision", "holder_name", "licensees"),
)


def build_story(name):
    story = {key: value for key, value in STORIES[name].items() if key not in RESULTS}
    first_steps = [] if "parties" in story else COMMON["steps"]
    return copy.deepcopy(COMMON | story | {"steps": [*first_steps, *story["steps"]]})


def find_verb(step):
    (verb,) = VERBS & step.keys()
    return verb


def locate_key(story, probe):
    """Return the probe's step, and the path of its key within that step."""
    step_id, *path = probe.split(".")
    (step,) = (step for step in story["steps"] if step["id"] == step_id)
    verb = find_verb(step)
    is_beside_verb = path[0] in COMMON_KEYS | {verb} and path[0] not in step[verb]
    return step, path if is_beside_verb else [verb, *path]


def apply_probe(name, probe, value):
    story = build_story(name)
    group, (*parents, key) = locate_key(story, probe)
    for parent in parents:
        group = group[parent]
    if value == "~":
        del group[key]
    else:
        group[key] = value
    return story


def run_story(story):
    return ipchain.run(ipchain.load_text(json.dumps(story, indent=1)))


def collect_outcomes(result):
    outcomes = [(row["right"], row["at_office"], row["outcome"], row["reason"]) for row in result.requests]
    return outcomes, [{key: row[key] for key in row if not key.endswith("_us")} for row in result.decisions]


def collect_answers(kind, result):
    offers = list(result.ask(kind))
    answers = [result.ask(offer.kind, **offer.slots) for offer in offers]
    if kind == "priority_date" and any(offer.slots["right"] == "nova" for offer in offers):
        answers.append(result.ask("priority_date", "nova", at_office="GB"))
    return [(answer.slots, answer.value, answer.answer, answer.because) for answer in answers]


def collect_captions(result):
    story = YAML(typ="base").load(result.scenario.resolved())["steps"]
    return [(step["label"], step.get("why")) for step in story]


LEGAL_VIEWS = (collect_outcomes, *(partial(collect_answers, kind) for kind in LEGAL_QUESTIONS))
OTHER_VIEWS = (attrgetter("ledgers"), collect_captions, attrgetter("measurements"))


@lru_cache(maxsize=1)
def run_unchanged(name):
    return run_story(build_story(name))


@cache
def view_unchanged(name, view):
    return view(run_unchanged(name))


def differs(result, name, views):
    """Return whether a view of the result differs from that of the unchanged story. It stops at the first."""
    return any(view(result) != view_unchanged(name, view) for view in views)


def list_probes(result):
    return [
        pytest.param(name, probe, value, id=f"{name}:{probe}")
        for name, story in STORIES.items()
        for probe, value in story.get(result, {}).items()
    ]


def list_subject_probes():
    """Give the first step of each verb another right, and another office."""
    probes = {}
    for name in STORIES:
        for step in build_story(name)["steps"]:
            verb = find_verb(step)
            for key, values in SUBJECTS.items():
                if isinstance(step[verb], dict) and key in step[verb]:
                    value = next(value for value in values if value != step[verb][key])
                    probes.setdefault((verb, key), pytest.param(name, f"{step['id']}.{key}", value, id=f"{verb}.{key}"))
    return list(probes.values())


def list_declared_keys(keys, prefix=""):
    for key in keys:
        yield prefix + key.name
        if isinstance(key.shape, KeyGroup):
            yield from list_declared_keys(key.shape.fields, f"{prefix}{key.name}.")


def drop_verb_of_text(path):
    """The keys of a confidential text are the same beside a verb and under it."""
    return path[path.index("confidential.") :] if "confidential." in path else path


def test_every_key_of_a_step_has_a_probe():
    probed = set(VERBS & {find_verb(step) for name in STORIES for step in build_story(name)["steps"]})
    for probe in (*list_probes("changes"), *list_probes("shown"), *list_subject_probes()):
        name, path, _ = probe.values
        _, keys = locate_key(build_story(name), path)
        probed.add(drop_verb_of_text(".".join(keys)))

    declared = set(map(drop_verb_of_text, list_declared_keys((*STEP.common_keys, *STEP.keywords))))
    assert declared - probed == UNPROBED.keys()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(
    3, "schema:learn.version", "exclusive-licences:second.part_of", "seized:end.consent", "rule-change:motion.office"
)
@pytest.mark.parametrize(("name", "probe", "value"), list_probes("changes"))
def test_a_value_changes_a_legal_answer(name, probe, value):
    assert differs(run_story(apply_probe(name, probe, value)), name, LEGAL_VIEWS)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6, "theft:new-key.role")
@pytest.mark.parametrize(("name", "probe", "value"), list_probes("shown"))
def test_a_value_without_legal_effect_is_shown(name, probe, value):
    assert differs(run_story(apply_probe(name, probe, value)), name, OTHER_VIEWS)


@pytest.mark.parametrize(("name", "probe", "value"), list_probes("refused"))
def test_a_pointless_value_is_refused_at_its_line(name, probe, value):
    text = json.dumps(apply_probe(name, probe, value), indent=1)
    with pytest.raises(ScenarioError) as refusal:
        ipchain.load_text(text)

    (problem,) = refusal.value.problems
    assert f'"{probe.rpartition(".")[2]}"' in text.splitlines()[problem.spot.line - 1]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(46)
@pytest.mark.parametrize(("name", "probe", "value"), list_subject_probes())
def test_another_right_or_office_changes_a_legal_answer_or_is_refused(name, probe, value):
    with suppress(ScenarioError):
        assert differs(run_story(apply_probe(name, probe, value)), name, LEGAL_VIEWS)


@pytest.mark.slow
def test_the_comparison_misses_a_value_that_only_changes_the_entry():
    """Otherwise every probe would pass."""
    result = run_story(apply_probe("filing", "file.documents", ["a long description " * 20]))

    assert not differs(result, "filing", LEGAL_VIEWS)
    assert differs(result, "filing", OTHER_VIEWS)
    assert not differs(run_story(build_story("filing")), "filing", OTHER_VIEWS)
