"""The catalogue has exactly the sentences that the page uses."""

import ast
import re
from functools import cache
from pathlib import Path
from typing import get_args

import pytest

import ipchain.report
from ipchain.analysis.metrics.deadlines import ClaimKind
from ipchain.analysis.metrics.deals import Ending
from ipchain.analysis.metrics.packets import JOURNEY_STAGES
from ipchain.consensus.model import RoundWord
from ipchain.governance.constitution import KINDS
from ipchain.governance.fit import FollowingTest as FitTest
from ipchain.governance.tally import CHOICES
from ipchain.interop.layers import LAYER_OF, Layer, ReasonFamily
from ipchain.report.answers.model import RegisterState
from ipchain.report.comparison.summary import LedgerOutcome
from ipchain.report.data.network import LaneState
from ipchain.report.data.scorecard import Rating, Workstream
from ipchain.report.data.story import localize_reason
from ipchain.report.page import governance, legal, measured, scenes, story
from ipchain.report.page.render import render_run_page
from ipchain.report.page.words import Localizer
from ipchain.report.summary import CheckVerdictName, RunVerdictName
from ipchain.report.timeline.conditions import CONDITIONS
from ipchain.rights.acts import ACTS
from ipchain.rights.legal_effects.doubtful_owners import SALE_BARRED
from ipchain.rights.legal_effects.doubtful_terms import DOUBTS_ON_TERM
from ipchain.rights.legal_effects.legal_effect import EFFECT_REASONS, Standing, Validity
from ipchain.rights.legal_effects.scope import DEALINGS_NOT_SHARED
from ipchain.rights.legal_effects.standing import TERM_OVER, UNDATED
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Kind, OppositionMode, OptOut
from ipchain.scenario.data.standards import load_standards
from ipchain.scenario.sections.faults import FAULT_DECLARATIONS, KeyEvent
from ipchain.scenario.sections.metric_words import METRICS, OUTCOME_VERBS
from ipchain.scenario.sections.steps import OUTCOMES_BY_VERB
from ipchain.sentences.sentence import PLACEHOLDER
from ipchain.simulator.runner import Ended
from ipchain.simulator.transports import Transport
from ipchain.tools.advice.model import Reason
from ipchain.tools.advice.needs.model import MODELS_BY_PREFERENCE, LinkLimit, Remedy
from ipchain.tools.advice.needs.rules import COMMON_RULES, LEAD_OFFICE_RULE, OWN_RULE, parse_rule_name
from ipchain.tools.advice.needs.table import NEEDS, BudgetNeed, PowerNeed, SimulatedNeed, VotingNeed
from tests.support.report.page_reader import dossier
from tests.support.wording.sentences import load_catalogue

REPORT = Path(ipchain.report.__file__).parent
TOOLS = REPORT.parent / "tools"
NOT_OF_THE_PAGE = ("language.", "caption.", "required.", "observed.", "answer.", "terminal.", "terms.", "word-")
NOT_OF_THE_PAGE += ("messages.", "reasons.", "vote-reasons.", "unread.", "request-reasons.", "metrics.")
NOT_OF_THE_PAGE += ("link-reasons.", "scope.", "recordal.", "registers.")
NOT_OF_THE_PAGE += ("guarantees.", "breaches.", "behaviours.", "models.", "law.", "law-changes.", "left-out.")
NOT_OF_THE_PAGE += ("assumed.", "harmonisation.", "territories.", "freshness.", "health.")
NOT_OF_THE_PAGE += ("law-questions.", "law-statements.", "law-values.", "law-replies.")
NOT_OF_THE_PAGE += ("law-grounds.", "law-effects.", "law-refusals.")
NOT_OF_THE_PAGE += ("workbench", "rows.", "short.", "settings.", "timeline", "measures.", "run-summary.")
NOT_OF_THE_PAGE += ("verification.", "ask.", "but-for.", "what-changed.", "asking.", "rerun.", "summaries.")
NOT_OF_THE_PAGE += ("check-subject.", "check-expected.", "check-observed.", "check-needs.", "check-hint.")
NOT_OF_THE_PAGE += ("check-value.", "check-labels.", "case-note.", "value-answers.", "votes.", "majority.")
NOT_OF_THE_PAGE += ("portfolio.",)  # see test_portfolio.py
NOT_OF_THE_PAGE += ("run-view.", "run-nodes.", "run-timeline.", "run-measures.", "run-differences.", "progress.")
NOT_OF_THE_PAGE += ("tile-value.", "tile-label.")  # see test_measure_tiles.py
PAGE_KEYS = {key for key in load_catalogue("en") if not key.startswith(NOT_OF_THE_PAGE)}
SECTIONS_OF_WORDS = {key.partition(".")[0] for key in PAGE_KEYS}
KEY = re.compile(rf"({'|'.join(sorted(SECTIONS_OF_WORDS))})\.[a-z0-9_-]*[a-z0-9]")
QUOTED = re.compile(r"""["']([a-z-]+\.[a-z0-9_-]+)["']""")


def values(members):
    return [member.value.replace("_", "-") for member in members]


LABELS = load_standards().table
STOPS = [
    code
    for family in (ReasonFamily.CERTIFICATE, ReasonFamily.MEASURED)
    for code in LAYER_OF[family]
    if not localize_reason(code)
]
LEAVES = (
    *("licence.effect", "licence.effect_by_kind", "transfer.effect", "transfer.effect_by_kind"),
    *("transfer.record_within", "madrid.ib_licence_effect", "madrid.ib_licence_opt_out", "madrid.refusal_months"),
    *("opposition.mode", "opposition.window", "rank.knowledge_counts", "rank.pledge_effect", "protection.term"),
    *("rank.unrecordable_binds", "rank.exclusive_licence_effect", "rank.succession_effect", "rank.sublicence_survives"),
    *("consent.assign.co_owners", "consent.assign.pledgees", "transfer.record_within_by_kind"),
    *("validation.within", "application.recordal_from", "rank.non_exclusive_licensee_protected"),
    *("ledger.counts_as_recordal", "ledger.counts_as_notice", "rank.recordal_from"),
    *("rank.licence_recordal_from", "rank.licence_knowledge_counts", "rank.non_exclusive_licence_remains"),
    *("registers.gi.transferable", "registers.gi.licensable", "consent.exclusive_license.valid_without_co_owners"),
    *("application.assign", "application.license", "application.exclusive_license", "application.pledge"),
)

NAMED_RULES = [name for name in (*COMMON_RULES, "unanimity", LEAD_OFFICE_RULE, OWN_RULE) if not parse_rule_name(name)]

CLOSED_LISTS = {
    "comparison-view.{}-at": ["assignment-effect", "ground"],
    "legal.{}": [
        *EFFECT_REASONS,
        *(DEALINGS_NOT_SHARED, SALE_BARRED, TERM_OVER, UNDATED, *DOUBTS_ON_TERM),
        *values([*Effect, *Confidence, *OppositionMode, *OptOut]),
        *get_args(Ending),
        *(key for key, _ in legal.EFFECT_STYLES.values()),
        *map(legal.build_fact_label_key, LEAVES),
        "no-class",
        "not-created",
        *("allowed", "barred", "not-provided"),
        *filter(None, get_args(Validity)),
    ],
    "citation.{}": [*values(Confidence), "all", "assumed-citing", "statute", "provision", "file-is-silent"],
    "citation.partly-{}": [Confidence.INFERRED.value, Confidence.UNVERIFIED.value],
    "citation.{}-from": ["inferred", "partly-inferred"],
    "legal.{}-effect": ["ended", "contested"],
    "legal.{}-unknown": ["binds", "protects"],
    "legal.while-{}": ["pending", "protected"],
    "status.{}": [*(state.value for state in State if state is not State.NONE), "unknown"],
    "status.kind-{}": values(Kind),
    "story.{}": [*story.OUTCOME_TONES, *story.OFFICE_ANSWER_KEYS.values(), "ballot-refused", "acts-other"],
    "rights.{}": ["years", "months", "days", "did-other"],
    "governance.{}": [*governance.BUILT_IN_GOVERNANCE_MODELS, *KINDS, *CHOICES, "adopted", "rejected", "lapsed"],
    "governance.name-{}": governance.BUILT_IN_GOVERNANCE_MODELS,
    "governance.chamber-{}": ["offices", "weights", "lead", "chair"],
    "governance.quota-{}": [
        "of-all",
        "of-cast",
        "more-of-all",
        "more-of-cast",
        "unanimity-of-all",
        "unanimity-of-cast",
    ],
    "must-hold.{}": [*get_args(CheckVerdictName), *get_args(Workstream)],
    "scorecard.{}": [*get_args(Rating), *get_args(Workstream)],
    "interop.{}": [*values([*Layer, *ClaimKind, *Confidence]), *STOPS],
    "interop.verb-{}": OUTCOME_VERBS,
    "interop.result-{}": ["effective", "ineffective", "unknown"],
    "compared.of-{}": OUTCOME_VERBS,
    "interop.{}-means": values(Layer),
    "interop.word-{}": [word.value.lower() for word in LABELS.words],
    "interop.meaning-{}": [label.meaning.value for label in LABELS.labels.values()],
    "measured.{}": [*METRICS, *measured.STATS],
    "ledgers.{}": [part.replace(" ", "-") for part in JOURNEY_STAGES],
    "follows.{}": get_args(FitTest),
    "verdict.{}": [*get_args(RunVerdictName), *(set(get_args(Ended)) - {"completed"})],
    "verdict.ledger-{}": set(get_args(RegisterState)) - {"whole"},
    "failed-limit.{}": ["was", "was-at-least"],
    "page.live-{}": set(get_args(Transport)) - {"simulated"},
    "picture.{}": [
        "most-offices",
        *CONDITIONS,
        *(key for *_, key in scenes.APPEARANCES_BY_CODE.values() if "." not in key),
    ],
    "picture.binds-{}": [
        *get_args(Standing),
        *filter(None, get_args(Validity)),
        *("not-created", "with-notice", "lost-for-lack-of-notice", "outranked", "not-exclusive", "never-protected"),
        "as-non-exclusive",
    ],
    "picture.is-{}": ["yes", "no", "until", "not-yet", "if-renewed", "unknown"],
    "picture.since-{}": ["in-effect", "without-recordal"],
    "picture.key-{}": [*get_args(KeyEvent), "new"],
    "network-view.{}": [*get_args(LaneState), "request", "over-limit", "refused", "pending"],
    "network-view.election-{}": get_args(RoundWord),
    "network-view.leader-in-{}": ["view", "term"],
    "network-view.fault-{}": FAULT_DECLARATIONS,
    "charts.{}": get_args(RoundWord),
    "advice.{}": ["fits", "out", "register-fits", "decisions-fit", "central-fails", "central-misplaced"],
    "advice.also-{}": ["fits", "fits-central"],
    "advice.quota-{}": ["majority", "share", "all"],
    **{f"advice.{base}-{{}}": ["offices", "square-root", "double", "filings"] for base in ("votes", "cast")},
    "advice.present-{}": [2, 3],
    "advice.platforms-{}": ["raft", "authority", "pbft", "tendermint"],
    "advice.need-{}": NEEDS,
    "advice.without-{}": NEEDS,
    "advice.figure-{}": [
        *(
            name
            for name, need in NEEDS.items()
            if isinstance(need, SimulatedNeed | BudgetNeed | PowerNeed | VotingNeed)
        ),
        "price",
    ],
    "advice.name-{}": [*MODELS_BY_PREFERENCE, *NAMED_RULES, "hub-linked", "standby-linked"],
    "advice.keep-{}": ["hub", "hub-linked", "standby", "standby-linked", "ledger", "linked"],
    "advice.decide-{}": NAMED_RULES,
    "days.{}": ["ineffective", "unknown"],
    "days.means-{}": ["ineffective", "notice", "range", "several"],
    "advice.reason-{}": set(get_args(Reason)) - {"", "misses"},
    "clauses.{}": [one.name for one in vars(clauses).values() if isinstance(one, clauses.Clause)],
    "advice.remedy-{}": get_args(Remedy),
    "advice.limit-{}": set(get_args(LinkLimit)) - {""},
    "advice.title-{}": ["register", "decisions"],
    "advice.column-{}": [
        *("office", "filings", "storage", "traffic", "idle", "processor"),
        *("candidate", "need", "finding", "replay"),
    ],
    "ledger-outcome.{}": get_args(LedgerOutcome),
    "ledger-outcome.{}-means": get_args(LedgerOutcome),
}
"""By the form of a key that the page puts together, what it can put in."""

OF_VERBS = ("rights.did-{}", "rights.did-{}-classes", "rights.asked-{}", "story.acts-{}")
"""The sentences that a verb may have. Without them, the page uses a general one."""

SECTION_OF = {
    **dict.fromkeys(("page/scenes", "page/bars", "data/subjects"), "picture"),
    **dict.fromkeys(("page/network_view", "page/event_list"), "network-view"),
    "page/render": "page",
    "data/failed_limit": "failed-limit",
    "page/transactions": "interop",
    "page/must_hold": "must-hold",
    "data/first_sheet": "first-sheet",
}

MEMBERS = {form.format(member) for form, members in CLOSED_LISTS.items() for member in members}


def literals(node):
    """The strings that this expression can be, as far as it spells them."""
    match node:
        case ast.Constant(str(text)):
            return [text]
        case ast.IfExp(_, one, other) | ast.BoolOp(_, [one, other]):
            return literals(one) + literals(other)
    return []


def keys_spelt_in(source, section):
    """Whole keys anywhere, and the keys of `section` in calls of `say` and as the columns of `say.build_table`."""
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.Constant(str(text)) if KEY.fullmatch(text):
                yield text
            case ast.Call(ast.Name("say" | "advice_sentence") | ast.Attribute(_, "_say"), [key, *_]) if section:
                yield from (f"{section}.{name}" for name in literals(key) if "." not in name)
            case ast.Call(ast.Attribute(ast.Name("say"), "build_table"), _, columns):
                yield from (f"{section}.{one.arg.replace('_', '-')}" for one in columns if one.arg != "attributes")


@cache
def spelt_keys():
    """A module of the page writes in the section of its own name."""
    found = set()
    for path in (*REPORT.rglob("*.py"), *TOOLS.glob("findings/**/*.py"), *TOOLS.glob("archive/*.py")):
        if path.parent.name == "migration":  # its dotted words are names of files, and paths in them
            continue
        section = SECTION_OF.get(f"{path.parent.name}/{path.stem}", path.stem if path.parent.name == "page" else "")
        found.update(keys_spelt_in(path.read_text(encoding="utf-8"), section))
    for path in TOOLS.glob("advice/**/*.py"):
        found.update(keys_spelt_in(path.read_text(encoding="utf-8"), "advice"))
    found.update(keys_spelt_in((TOOLS / "gateway/page.py").read_text(encoding="utf-8"), "network"))
    served = (TOOLS / "gateway/page.py", REPORT / "page/templates/network.html.j2")
    words = (word for path in served for word in re.findall(r'"([a-z-]+)"', path.read_text(encoding="utf-8")))
    found.update(PAGE_KEYS.intersection(f"network.{word}" for word in words))
    for path in (REPORT / "page/templates").glob("*.j2"):
        found.update(key for key in QUOTED.findall(path.read_text(encoding="utf-8")) if KEY.fullmatch(key))
    return found


def test_every_member_of_each_closed_list_has_a_sentence():
    assert set() == MEMBERS - PAGE_KEYS
    assert {outcome for outcomes in OUTCOMES_BY_VERB.values() for outcome in outcomes} <= set(story.OUTCOME_TONES)
    assert set(legal.ENDING_TONES) == set(get_args(Ending))
    assert set(scenes.CONDITION_STYLES) == set(CONDITIONS)


@pytest.mark.slow
def test_every_key_that_the_code_spells_is_in_the_catalogue():
    """This reaches the branches that no test page takes."""
    assert spelt_keys() - PAGE_KEYS == {"governance.quota"}  # the path of a setting


@pytest.mark.slow
def test_every_key_is_asked_for_by_a_test_page_or_a_closed_list_or_the_code(monkeypatch):
    asked, say = set(), Localizer.say
    monkeypatch.setattr(Localizer, "say", lambda words, key, **facts: asked.add(key) or say(words, key, **facts))
    for name in ("holding", "failing"):
        render_run_page(dossier(name), "en", "researcher")
    of_verbs = {form.format(verb) for form in OF_VERBS for verb in (*ACTS, *OUTCOMES_BY_VERB, "refuse-provisionally")}
    assert PAGE_KEYS - asked - MEMBERS - of_verbs - spelt_keys() == set()


def test_a_misspelt_key_would_be_found():
    source = 'say("titel" if a else b or "says"); '
    source += 'say.build_table("t", c, rows, head_offise=f, attributes=g); k = "page.skp"'
    assert set(keys_spelt_in(source, "legal")) - PAGE_KEYS == {"legal.titel", "legal.head-offise", "page.skp"}


def test_every_chinese_sentence_is_chinese():
    same_everywhere = re.compile(
        # "A" is the name of an amendment in the harmonisation table.
        r"[\W\d_]*|A|SHA-256|Raft|PBFT|Tendermint|HotStuff|MultiChain|\{[a-z_]+\}[ /]*\{[a-z_]+\}"
    )
    latin = {
        key: said
        for key, said in load_catalogue("zh").items()
        if key in PAGE_KEYS and not re.search(r"[\u4e00-\u9fff]", said)
    }
    assert {key: said for key, said in latin.items() if not same_everywhere.fullmatch(PLACEHOLDER.sub("", said))} == {}
