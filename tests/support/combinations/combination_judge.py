"""Runs the combination of a seed, and applies every rule to its outputs."""

from tests.support.combinations.feature_pairs import draw_combination
from tests.support.combinations.file_rules import EXIT_CODES, FILE_RULES, check_archive
from tests.support.combinations.result_rules import RESULT_RULES
from tests.support.combinations.run_outputs import RunOutputs
from tests.support.combinations.timeline_rules import TIMELINE_RULES

RULES = (*FILE_RULES, check_archive, *TIMELINE_RULES, *RESULT_RULES)

ARCHIVE_EVERY = 3
"""Reproducing an archive costs as much as the run, so only every third seed does."""


def find_contradictions(outputs, rules=RULES):
    """List pairs of a rule's name and a contradiction. The scenario is valid, so its refusal counts as one."""
    if outputs.check.exit_code != 0 or outputs.run.exit_code not in EXIT_CODES.values():
        return [("refused", outputs.run.text.strip()[-600:])]
    if outputs.combination["compare"]:  # it stores no timeline and no trace
        rules = [rule for rule in rules if rule not in (*TIMELINE_RULES, *RESULT_RULES)]
    return [(rule.__name__, contradiction) for rule in rules for contradiction in rule(outputs)]


def judge_seed(seed, folder):
    """Run the seed's combination in this new folder, and list its contradictions."""
    rules = [rule for rule in RULES if rule is not check_archive or seed % ARCHIVE_EVERY == 0]
    return find_contradictions(RunOutputs(draw_combination(seed), folder), rules)
