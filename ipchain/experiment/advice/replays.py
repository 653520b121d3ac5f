"""The scenario files that go with advice: one that fails for each exclusion, and the choice itself."""

import re
from fractions import Fraction
from math import floor
from typing import Final

from ipchain.experiment.advice.judge import Judge, Outcome, Remedies, idle, metered
from ipchain.governance.tally import Ballots
from ipchain.names import MINUTE, SECOND, YEAR
from ipchain.scenario.files import EXCLUSIONS, SUFFIX
from ipchain.scenario.needs.model import Candidate, Keys, Needs, Trial
from ipchain.scenario.needs.rules import MAJORITY, governance_keys, spelled_out
from ipchain.scenario.needs.table import NEEDS, Counted, Voted, advice_sentence
from ipchain.scenario.needs.trials import (
    START_US,
    VOTE_US,
    constitution_keys,
    filings_of,
    first_filing,
    head_of,
    keys_of,
    ledgers_of,
    metered_us,
    network_of,
)
from ipchain.scenario.reading.figures import format_duration, share_text
from ipchain.scenario.yaml.writing import yaml_text
from ipchain.sentences.amounts import Amount
from ipchain.sentences.catalogue import or_english
from ipchain.sentences.sentence import Sentence

CHOICE: Final = "choice.yaml"


def path_of(row: str, need: str) -> str:
    """Where the file of an exclusion lies in the folder of the advice."""
    return f"{EXCLUSIONS}/{row}-{need.replace('_', '-')}{SUFFIX}"


def is_replay(path: str) -> bool:
    """True for a path that advice writes."""
    return path == CHOICE or bool(re.fullmatch(rf"{EXCLUSIONS}/[a-z0-9-]+{re.escape(SUFFIX)}", path))


def name_of(row: str) -> Sentence:
    """A candidate or a constitution, in words."""
    if voting := spelled_out(row):
        quota, percent = voting.quota, Amount(voting.quota, "share")
        part = "majority" if quota == MAJORITY else "all" if quota == 1 else "share"
        share = str(quota) if quota.denominator <= 12 or 100 % quota.denominator else percent
        of = advice_sentence(f"{'cast' if voting.is_of_cast else 'votes'}-{voting.votes}")
        rule = advice_sentence(f"quota-{part}", share=share, of=of)
        return advice_sentence(f"present-{voting.present.denominator}", rule=rule) if voting.present else rule
    if row.endswith("-witness"):
        return advice_sentence("with-witness", name=name_of(row.removesuffix("-witness")))
    model = row.removesuffix("-linked")
    if model in {row, "hub"}:
        return advice_sentence(f"name-{row}")
    return advice_sentence("name-linked", model=advice_sentence(f"name-{model}"))


def of_trial(needs: Needs, candidate: Candidate, need: str, outcome: Outcome) -> str:
    """The trial, with the seed that showed the outcome."""
    assert outcome.trial is not None
    return _file(needs, _title(needs, candidate.name, need), keys_of(needs, outcome.trial), outcome.seed)


def of_budget(judge: Judge, candidate: Candidate, remedies: Remedies, need: str) -> str:
    """The idle run if that alone is too dear. Else the busy run, with what the budget allows at its pace."""
    needs, office = judge.file, judge.file.smallest
    trial, budget = metered(needs, candidate, remedies), needs.count(need)
    year = judge.year(needs, candidate, remedies)[office][need]
    if year.idle > budget:
        trial, allowed, pace = idle(trial), budget, year.idle
        why = advice_sentence("why-idle")
    else:
        scale = judge.scale(trial, office)
        allowed, pace = (year.idle + floor(part / scale) for part in (budget - year.idle, year.filings))
        why = advice_sentence("why-busy", need=NEEDS[need].said(budget), idle=Amount(Fraction(year.idle), "bytes"))
    # A limit divides by the start of the run too, which the forecast leaves out. That must not turn a narrow miss.
    counted = 1 - Fraction(START_US, START_US + metered_us(needs, trial))
    allowed = allowed if pace * counted > allowed else floor(allowed * counted)
    limit = {"metric": f"{need}_per_year", "at_office": office, "at_most": f"{allowed} B / year"}
    expect = [{"id": need, "limit": limit, "why": why.text(or_english(needs.language))}]
    return _file(needs, _title(needs, candidate.name, need), keys_of(needs, trial) | {"expect": expect}, needs.seed)


def of_constitution(needs: Needs, name: str, need: Counted | Voted) -> str:
    """The constitution with the check `power` that it fails, or its trial with the limit that it misses."""
    wanted = needs.wanted[need.name]
    if isinstance(need, Voted):
        played_us = needs.count(need.name) * VOTE_US // needs.voters.open_for_us
        metric, _, stat = need.figure.partition(".")
        at_most = share_text(wanted) if isinstance(wanted, Fraction) else format_duration(played_us)
        check = {"id": need.name.replace("_", "-"), "limit": {"metric": metric, "stat": stat, "at_most": at_most}}
        keys = keys_of(needs, Trial(name, "", "votes")) | {"expect": [check]}
        return _file(needs, _title(needs, name, need.name), keys, needs.seed)
    power: Keys = {need.bound: str(wanted) if isinstance(wanted, int | tuple) else share_text(wanted)}
    if need.bound == "min_behind":
        power["filings"] = {office: str(needs.filings[office]) for office in needs.members}
    expect = [{"id": need.name.replace("_", "-"), "power": power}]
    return _file(needs, _title(needs, name, need.name), constitution_keys(needs, name) | {"expect": expect}, needs.seed)


def of_failing_motion(needs: Needs, name: str, ballots: Ballots, share: Fraction) -> str:
    """One motion that most members want, and that the rule does not adopt."""
    keys = constitution_keys(needs, name)
    keys["governance"]["open_for"] = format_duration(VOTE_US)
    steps: list[Keys] = [
        {"id": "motion", "propose": {"at_office": needs.largest(), "decision": "upgrade", "version": "next"}}
    ]
    steps += [{"vote": {"proposal": "motion", "ballots": dict(ballots)}}] * bool(ballots)
    why = advice_sentence("why-adopted", share=Amount(share, "share")).text(or_english(needs.language))
    expect = [{"id": "adopted", "decision": {"proposal": "motion", "is": "adopted"}, "why": why}]
    keys |= {"duration": format_duration(2 * VOTE_US), "steps": steps, "expect": expect}
    return _file(needs, _title(needs, name, "adopted"), keys, needs.seed)


def choice(needs: Needs, candidate: Candidate, remedies: Remedies, constitution: str) -> str:
    """The members under the chosen settings, with their filings and one more at the start: a scenario to build on."""
    filings = {office: needs.filings[office] for office in needs.members if needs.filings[office]}
    minutes = min(max(20 * YEAR // MINUTE // (sum(filings.values()) or 1), 1), 5)
    keys = {
        "duration": f"{minutes} min",
        **ledgers_of(needs, Trial(candidate.model, candidate.whole, "busy", remedies)),
    }
    if not candidate.is_linked:  # the constitution is that of all members, and no one ledger has them all
        keys["governance"] = keys.get("governance", {}) | governance_keys(needs, constitution)
    if candidate.has_witness:
        keys["witness"] = {"every": format_duration(needs.count("rewrite_noticed"))}
    keys |= {"network": network_of(needs), **first_filing(needs.kinds[needs.largest()], needs.largest())}
    until_us = minutes * MINUTE - 15 * SECOND
    if load := [filings_of(needs, needs.kinds[one], [one], count, until_us) for one, count in filings.items()]:
        keys["load"] = load
    return _file(needs, name_of(candidate.name), keys | {"built_in": "on"}, needs.seed)


def _title(needs: Needs, row: str, need: str) -> Sentence:
    return advice_sentence("replay-title", name=name_of(row), need=NEEDS[need].said(needs.wanted[need]))


def _file(needs: Needs, title: Sentence, keys: Keys, seed: int) -> str:
    return yaml_text({**head_of(needs, title.text(or_english(needs.language))), "seed": str(seed), **keys})
