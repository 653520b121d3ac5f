"""Mistakes of law, and the search for them with `ipchain fuzz law` and the casebook.

python -m tests.support.mutants.law_mutants [ID ...]     prints the first seed and the first case that show each

Some are searched with `ipchain fuzz hub`: those about certificates and deposited texts need offices.
"""

import sys

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.office import disclosure
from ipchain.rights.dealings import dealing, interests, royalties
from ipchain.rights.evidence import certificates, deposits
from ipchain.rights.legal_effects import ranking
from ipchain.rights.maintenance import duties, maintenance, restoration
from ipchain.rights.office_law import law
from ipchain.rights.office_law.clauses import CHALLENGES
from ipchain.rights.prosecution import challenges, priority, routes
from ipchain.rights.records import entry_reader, parts, periods, right
from ipchain.scenario.files import list_shipped_cases
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.campaign import play_for, schedule_of
from tests.support.mutants.mutant import Mutant, edited

RULES, DATES = ("register-rules",), ("due-dates",)
LAW = (*RULES, *DATES, "life-cycle")
MOST_SEEDS = 1_000


def _slip(name, says, fires, function, correct, wrong, target="law"):
    return Mutant(name, says, "own", fires, edited(function, correct, wrong), (target,))


MUTANTS = (
    _slip("W01", "a sale looks only at the freeze of its own register", RULES,
          dealing.assign, "is_frozen(act, case, assigned_parts)", "is_frozen(act, case, (part,))"),
    _slip("W02", "an office lifts the order of its court", RULES,
          maintenance.unfreeze, "order.authority != case.at.office", "False", "hub"),
    _slip("W03", "every licensee may grant sub-licences", RULES,
          dealing._derive_sublicence, " if licence.may_sublicense", ""),
    _slip("W04", "only the weekend moves a last day, and no holiday", DATES,
          law.build_closing_days, "profile.closed", "frozenset()"),
    _slip("W05", "a receipt on the last day of the limit is too old", DATES,
          entry_reader.find_effective_date, ">= today", "> today"),
    _slip("W06", "a right can be renewed before its window opens", DATES,
          parts.compute_first_renewal_day, "law.renewal_opens or law.term", "law.term"),
    _slip("W07", "a later filing gives priority too", RULES,
          priority.find_first_filed_classes, "right.basis is not None and", "False and"),
    _slip("W08", "the five years of dependency look at the end of proceedings", DATES,
          right.Right._find_end_with_basic_mark, "self._find_start_of_cause(basic_part, on) < ", "end.since < "),
    _slip("W09", "the national phase counts from the filing, not from its priority", DATES,
          routes.find_entry_period, "get_priority_date(right)", "right.filed_on"),
    _slip("W10", "a certificate stays true after a sale", RULES,
          certificates.find_outdated_reason, "retitled > position", "False", "hub"),
    _slip("W11", "use in any register saves a mark", RULES,
          challenges._list_relevant_uses, "use.office == challenge.office and ", ""),
    _slip("W12", "a challenge to some classes takes all", RULES,
          challenges._decide_challenges, "challenge.goods or live_classes}", "live_classes}"),
    _slip("W13", "a seizure in another register does not stop a sale", RULES,
          interests.check_consent, "interest.office in offices and", "interest.office == case.office in offices and"),
    _slip("W14", "a discharge ends the interests of all holders", RULES,
          interests.discharge, "(case.office, act.by, None)", "(case.office, interest.holder, None)"),
    _slip("W15", "it does not matter that the second buyer knew of the first", RULES,
          ranking.RankingLaw._decide, "later.notice_of == earlier.reference", "False"),
    _slip("W31", "a late fee needs no surcharge", RULES,
          duties.Instalment.compute_price, "on <= self.surcharge_free_until", "on <= self.last_day"),
    _slip("W32", "a right lapses on the last day of its grace period", DATES,
          duties._find_lapse, "day_after(missed.last_day)", "missed.last_day"),
    _slip("W33", "a royalty goes on after the right wherever the licence says so", RULES,
          royalties.add_royalty, " and applies_everywhere(ROYALTY_AFTER_END_FACT)", ""),
    _slip("W34", "a royalty stops when the register shows a lapse, and not when it counts", RULES,
          right.Right.find_end_date, "and part.has_lapsed", "and False"),
    _slip("W41", "only the depositing office deletes an erased text", RULES,
          disclosure.erase_due, "if key in cipher.vault", "if key in cipher.vault and key[0] == cipher.office", "hub"),
    _slip("W42", "an empty access code opens a deposit", RULES,
          disclosure._read_from_vault, "code is None", "not code", "hub"),
    _slip("W43", "a deposit is released on the last day of its deferment", RULES,
          deposits.publish, "case.today < stored.release_on", "day_after(case.today) < stored.release_on"),
    _slip("W44", "the term of a work runs from the author's death, not from the end of that year", DATES,
          law.KindLaw.compute_day_after_term, '"year-end"', '"never"'),
    _slip("W51", "the time to ask for restoration never expires", LAW,
          restoration._check_time_limit, "period.is_over(day)", "False"),
    _slip("W52", "a restored right never expires", LAW,
          restoration._reinstate_part, "    return part",
           "    return replace(part, expires_on=None, grace_until=None)"),
    _slip("W53", "the window for restoration always runs from the last day of grace", LAW,
          periods.find_restoration_period, "law.value(start_path, kind)", '"last-day"'),
    _slip("W54", "a priority is restored whenever the request is in time", LAW,
          restoration._check_priority_restoration, "_check_time_limit(filing_period, filed_on) or ", ""),
    _slip("W55", "a second application of the same owner gives priority", LAW,
          priority.find_first_filed_classes, "case.law.has(clauses.FIRST_APPLICATION)", "False"),
    _slip("W56", "anybody may hold an international registration", LAW,
          routes.check_entitlement, "any(non_member_homes)", "False"),
    _slip("W57", "the time to oppose runs from the filing, although the office advertises it later", LAW,
          parts.apply_publication, "period(part, law, today)", "period(part, law, part.filed_on)"),
    _slip("W58", "an old right gets today's term", LAW,
          law.KindLaw.apply_transitional_law, "if older_terms else", "if False else"),
)  # fmt: skip


def first_seed(seeds, checks=None, target="law"):
    """The first seed with a legal story that breaks one of these checks, or any; and what it breaks."""
    stories = (one for seed in seeds if CHALLENGES.is_in_version((one := schedule_of(target, seed)).law))
    results = ((one.seed, play_for(target, one).broken) for one in stories)
    return next(((seed, broken) for seed, broken in results if set(broken) & set(checks or broken)), None)


def first_case(cases):
    """The name of the first case with an expectation of its own that fails."""
    for case in cases:
        if any(not one.built_in and one.finding is not Finding.HOLDS for one in run(case, measured=False).verdicts):
            return case.name
    return None


if __name__ == "__main__":
    CASES = [load(file) for _, file in list_shipped_cases()]
    for mutant in (one for one in MUTANTS if one.id in (sys.argv[1:] or [one.id])):
        with pytest.MonkeyPatch.context() as patches:
            mutant.plant(patches)
            found = first_seed(range(MOST_SEEDS), target=mutant.models[0])
            print(mutant.id, mutant.says, found, first_case(CASES), sep=" | ", flush=True)
