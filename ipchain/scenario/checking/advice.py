"""Warnings (codes W6xx) about scenarios that are valid but doubtful. They do not stop a run.

Warnings about one value or one fault are reported where it is read.
"""

from contextlib import suppress
from typing import Final

from ipchain.adversary.catalogue import DECEITS
from ipchain.consensus.authority.rotation import in_a_row
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.governance.amendment import amended
from ipchain.governance.constitution import KINDS, electorates_over_turns
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GovernanceError
from ipchain.governance.game import game_of, rival_groups
from ipchain.governance.motions import KIND_OF, AdmitOffice, ChangeRules, Content, Upgrade
from ipchain.governance.settings import settings_in
from ipchain.names import Micros, OfficeId
from ipchain.problems import Position, has_errors
from ipchain.rights import clauses
from ipchain.rights.law import law_in
from ipchain.scenario.checking.limits import at_most_a_second, most_a_second
from ipchain.scenario.checking.link_advice import advise_on_links
from ipchain.scenario.checking.references import explain_candidate
from ipchain.scenario.completing.guarantees import first_schemas
from ipchain.scenario.data.offices import OfficeProfile
from ipchain.scenario.describing.vote_forecast import Forecast, Refusal, forecast_votes
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import law_of_2027
from ipchain.scenario.reading.figures import decimal_text, format_duration, joined
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport
from ipchain.scenario.sections.consensus import Consensus
from ipchain.scenario.sections.expectations import Decision, Limit, Outcome
from ipchain.scenario.sections.faults import Byzantine, Fault, KeyFault
from ipchain.scenario.sections.link_motions import change_of, drafted
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.scenario.sections.network import delays_between
from ipchain.scenario.sections.steps import Propose, Vote
from ipchain.sentences.reasons import OF_VOTES

_MOST_NAMED = 6


def advise_on_votes(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about motions that have no effect, stay open or will be refused. The file must be valid."""
    if not any(isinstance(step.act, Propose | Vote) for step in scenario.steps):
        return
    blocks = {item.spot.line: item for item in top.items("steps") if isinstance(item, ParsedMapping)}
    offices = [office.code for office in scenario.offices]
    for step in scenario.steps:
        if isinstance(step.act, Propose) and _is_only_recorded(step.act.content, scenario):
            kind = KIND_OF[type(step.act.content)]
            details = blocks[step.line].block("propose")
            spot = details.fields["decision"].spot if details else blocks[step.line].spot
            said = f"a decision of the kind '{kind}' is recorded, and nothing else happens"
            note = _how_to_name_a_schema(step.act.content, scenario)
            advice = ["The vote itself is played in full."]
            if kind == "admit-office" and details and (code := details.get("office", str)) and code not in offices:
                advice.append(explain_candidate(code, offices))
            report.add("W611", spot, said, note, *advice)
    forecast = forecast_votes(scenario)
    _open_at_the_end(top, scenario, forecast, report)
    meant = {one.check.step for one in scenario.expect if isinstance(one.check, Outcome)}
    for refusal in forecast.refusals:
        if refusal.step.id not in meant:
            said = f"what {refusal.office} hands in with '{refusal.step.id}' will be refused: {refusal.reason}"
            advice = [OF_VOTES[refusal.reason].text()]
            details = blocks[refusal.step.line].block("propose")
            if refusal.reason == "office-is-member" and details and (code := details.get("office", str)):
                advice.append(explain_candidate(code, offices))
            report.add("W612", _spot(blocks[refusal.step.line], refusal), said, "", *advice)


def _rival_groups(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about a rule, at the start or proposed, under which two groups without a common member can both win."""
    first, block = scenario.governance.constitution, top.block("governance")
    blocks = {item.spot.line: item for item in top.items("steps") if isinstance(item, ParsedMapping)}
    stated = [(first, block.position_of("quota") if block else top.position_of("governance"))]
    for step in scenario.steps:
        if isinstance(step.act, Propose) and isinstance(step.act.content, ChangeRules):
            with suppress(GovernanceError):
                stated.append((amended(first, step.act.content), blocks[step.line].spot))
    seen: set[Electorate] = set()
    for constitution, spot in stated:
        new = [one for kind in KINDS for one in electorates_over_turns(constitution, kind) if one not in seen]
        seen.update(new)
        if groups := next(filter(None, (rival_groups(game_of(one)) for one in dict.fromkeys(new))), None):
            one, other = (joined(group) if len(group) <= _MOST_NAMED else f"{len(group)} offices" for group in groups)
            said = f"two groups without a common member can both win: {one} against {other}"
            report.add("W650", spot, said, "", "Ask for more than half: 'quota: 1/2' with 'more_than: yes'.")


def _how_to_name_a_schema(content: Content, scenario: Scenario) -> str:
    """Nothing, unless the version seems to mean one."""
    if not isinstance(content, Upgrade) or not law_of_2027(scenario):
        return ""
    is_meant = "schema" in content.version.lower() or first_schemas(scenario)
    return "a schema is the word and a whole number: write 'version: schema 2'" if is_meant else ""


def _is_only_recorded(content: Content, scenario: Scenario) -> bool:
    """True for an upgrade that changes no law or setting, and for admitting an office that does not run."""
    if any(drafted(content)) or change_of(content):
        return False
    if isinstance(content, Upgrade) and settings_in(content.version) and law_of_2027(scenario):
        return False
    if isinstance(content, AdmitOffice):
        return content.office not in {one.code for one in scenario.offices}
    return isinstance(content, Upgrade) and not law_in(content.version)


def _open_at_the_end(top: ParsedMapping, scenario: Scenario, forecast: Forecast, report: ProblemReport) -> None:
    """Warn about an expected decision whose vote is still open when the run ends."""
    over = {poll.motion.name: poll.closes_at for poll in forecast.polls if poll.status == "open"}
    checks = {item.spot.line: item for item in top.items("expect") if isinstance(item, ParsedMapping)}
    for one in scenario.expect:
        if isinstance(one.check, Decision) and one.check.proposal in over:
            ends = format_duration(over[one.check.proposal])
            said = f"'{one.id}' will not be tested: by the given ballots, the vote is open until {ends}"
            note = f"The run ends at {format_duration(scenario.duration_us)}. Make 'duration' longer, or 'open_for' shorter."
            report.add("W604", checks[one.line].spot, said, "", note)


def _spot(block: ParsedMapping, refusal: Refusal) -> Position:
    """The office's ballot, or the motion."""
    vote = block.block("vote")
    ballots = vote.block("ballots") if vote else None
    return ballots.position_of(refusal.office) if ballots else block.spot


_FEWEST_SEEDS = 20


def advise(
    top: ParsedMapping, scenario: Scenario, models: tuple[tuple[str, Consensus], ...], report: ProblemReport
) -> None:
    """Add all warnings. `models` holds the cell's consensus variant with its name, and is empty without variants."""
    if "ledgers" in top.key_positions:
        advise_on_links(top, scenario, report)
        return  # the loader asks for each ledger
    _dishonest(top, scenario, models, report)
    _never_leads(top, scenario, models, report)
    _quota(top, scenario, report)
    _short_timeouts(top, scenario, report)
    _overload(top, scenario, report)
    _spacing(top, scenario, report)
    _weights(top, scenario, report)
    _many_validators(top, scenario, report)
    _stolen_twice(top, scenario, report)
    _never_tested(top, scenario, report)
    _upheld_unopposed(top, scenario, report)
    if not has_errors(report.problems):
        advise_on_votes(top, scenario, report)
        _rival_groups(top, scenario, report)


def _dishonest(
    top: ParsedMapping, scenario: Scenario, models: tuple[tuple[str, Consensus], ...], report: ProblemReport
) -> None:
    trusting = [(name, one.model) for name, one in models or (("", scenario.consensus),) if _trusts(one)]
    for item in top.items("faults"):
        lying = item.block("byzantine") if isinstance(item, ParsedMapping) else None
        office = lying.get("office", str) if lying else None
        if not isinstance(item, ParsedMapping) or office is None:
            continue
        name = item.get("id", str) or "this fault"
        if trusting:
            variant, model = trusting[0]
            said = f"{model} tolerates 0 dishonest offices, and '{name}' makes {office} dishonest"
            cells = f"In the cells with {variant} the" if variant else "The"
            report.add(
                "W601", item.spot, said, "", f"{cells} built-in guarantees are reported, not judged; 'expect' is."
            )


def _stolen_twice(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """A key that is stolen while another theft of the same office's key lasts."""
    if has_errors(report.problems):
        return
    thefts: dict[OfficeId, tuple[str, Micros]] = {}
    stolen = [
        (fault.from_us, fault, item)
        for fault, item in zip(scenario.faults, top.items("faults"), strict=False)
        if isinstance(fault.what, KeyFault) and fault.what.event == "stolen" and fault.from_us is not None
    ]
    for from_us, fault, item in sorted(stolen, key=lambda theft: theft[0]):
        assert isinstance(fault.what, KeyFault)
        office, until_us = fault.what.office, from_us + fault.for_us
        before, lasts_us = thefts.get(office, ("", 0))
        if from_us < lasts_us:
            said = f"the event key of {office} is stolen again while '{before}' lasts"
            note = f"The first end revokes the key, the second the new one. Begin this theft after {format_duration(lasts_us)}."
            report.add("W615", item.spot, said, "", note)
        if until_us > lasts_us:
            thefts[office] = (fault.id, until_us)


def _upheld_unopposed(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """`upheld: yes` reads like a grant, and refuses the application."""
    filed: set[str | None] = set()
    for step in top.blocks("steps"):
        details = step.block(step.word)
        right = details.get("right", str) if details else None
        if step.word == "register":
            filed.add(right)
        elif step.word in {"oppose", "challenge"}:
            filed.discard(right)
        elif step.word == "decide" and details and right in filed and details.get("upheld", bool):
            said = f"nobody challenges '{right}', so 'upheld: yes' refuses the application"
            note = (
                "write 'grant' or 'refuse' in place of 'decide'"
                if clauses.EXAMINATION.is_in(scenario.law)
                else "'upheld: no' grants it"
            )
            report.add("W640", details.fields["upheld"].spot, said, note)


def _never_leads(
    top: ParsedMapping, scenario: Scenario, models: tuple[tuple[str, Consensus], ...], report: ProblemReport
) -> None:
    """Warn about a behaviour that needs the leader role when the office can never become leader."""
    if has_errors(report.problems) or not all(map(_needs_lead, scenario.faults)):
        return
    by_line = {item.spot.line: item for item in top.items("faults") if isinstance(item, ParsedMapping)}
    for fault in scenario.faults:
        what = fault.what
        assert isinstance(what, Byzantine), what
        if any(_never_becomes_leader(what.office, one) for _, one in models or (("", scenario.consensus),)):
            said = f"only an office that leads can lie like this, and nothing makes {what.office} lead"
            note = f"Write 'first_leader: {what.office}' under consensus."
            report.add("W616", by_line[fault.line].spot, said, "", note)


def _needs_lead(fault: Fault) -> bool:
    what = fault.what
    return isinstance(what, Byzantine) and all(one in DECEITS and DECEITS[one].needs_lead for one in what.behaviours)


def _never_becomes_leader(office: OfficeId, consensus: Consensus) -> bool:
    """True if the model has a stable leader and this office is not the first leader."""
    settings = consensus.settings
    match settings:
        case RaftSettings():
            return settings.first_leader != office
        case PbftSettings(rotate_after=None) | HubSettings():
            return (settings.first_leader or min(consensus.members)) != office
        case _:
            return False


def _trusts(consensus: Consensus) -> bool:
    return MODELS[consensus.model].trust == "may stop, never lie"


def _quota(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Abstentions count as no under `quota_of: all`; say so when somebody abstains and the file is silent on it."""
    block = top.block("governance")
    variants = top.block("variants")
    if variants is not None and "governance" in variants.key_positions:
        return
    decisions = block.block("decisions") if block else None
    kinds = {step.id: KIND_OF[type(step.act.content)] for step in scenario.steps if isinstance(step.act, Propose)}
    for item in top.items("steps"):
        vote = item.block("vote") if isinstance(item, ParsedMapping) else None
        ballots = vote.block("ballots") if vote else None
        kind = kinds.get(vote.get("proposal", str) or "") if vote else None
        own = decisions.block(kind) if decisions and kind else None
        if any(rule is not None and "quota_of" in rule.key_positions for rule in (block, own)):
            continue
        for leaf in ballots.fields.values() if ballots else ():
            if isinstance(leaf, Leaf) and leaf.text == "abstain":
                said = "the quota is of all entitled votes, so an abstention counts as no"
                report.add("W602", leaf.spot, said, "", "Write 'quota_of: all' or 'quota_of: cast' under governance.")
                return


def _short_timeouts(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about timeouts that are shorter than the network delay."""
    settings = scenario.consensus.settings
    # Delays may be missing where something else is wrong already.
    if len(scenario.offices) < 2 or has_errors(report.problems):
        return
    if isinstance(settings, RaftSettings):
        _elections(top, settings, *slowest_round_trip(scenario.offices, scenario), report)
        return
    key, wait_us = _first_wait(settings)
    slowest, pair = slowest_round_trip(scenario.offices, scenario)
    if wait_us is not None and wait_us < slowest // 2:
        said = (
            f"a silent office is waited for {format_duration(wait_us)}, "
            f"and a message takes {format_duration(slowest // 2)} between {pair[0]} and {pair[1]}"
        )
        note = "Offices that are up will be passed over until failures have made the wait long enough."
        report.add("W603", _spot_of(top, key), said, "", note)


def _overload(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about load above the block capacity: the backlog would grow without bound."""
    if has_errors(report.problems):
        return
    room, (asked, load) = at_most_a_second(scenario), most_a_second(scenario.load)
    if room is None or load is None or asked <= room:
        return
    block = next(
        item
        for item in top.items("load")
        if isinstance(item, ParsedMapping) and item.position_of("register").line == load.line
    )
    said = f"{decimal_text(asked)} entries a second come in, and blocks have room for {decimal_text(room)}"
    note = "They will wait longer and longer. Write a larger 'block_size' or a shorter 'block_interval'."
    report.add("W614", block.fields["rate"].spot, said, "", note)


def _first_wait(settings: Settings) -> tuple[str, Micros | None]:
    """The key and value of the timeout for a leader's first message; None if the model has none."""
    match settings:
        case TendermintSettings():
            return "propose_timeout", settings.propose_timeout_us
        case PbftSettings():
            return "view_change_timeout", settings.view_change_timeout_us
        case HotStuffSettings():
            return "pacemaker_timeout", settings.pacemaker_timeout_us
        case AuthoritySettings():
            return "turn_timeout", settings.turn_timeout_us
        case _:
            return "", None


def _elections(
    top: ParsedMapping, settings: RaftSettings, slowest: Micros, pair: tuple[OfficeId, OfficeId], report: ProblemReport
) -> None:
    low_us, high_us = settings.election_timeout_us
    spot = _spot_of(top, "election_timeout")
    if slowest > low_us:
        said = (
            f"the election timeout of {format_duration(low_us)} is below the slowest round trip, "
            f"{pair[0]} and {pair[1]}: {format_duration(slowest)}"
        )
        note = "Offices will stand for election while a healthy leader is on its way to them."
        report.add("W603", spot, said, "", note)
    elif high_us - low_us < slowest // 2:
        # Raft paper, section 9.3: too little randomness in the timeouts causes repeated split votes.
        said = (
            f"all offices stand for election within {format_duration(high_us - low_us)}, "
            f"and {pair[0]} hears of {pair[1]} after {format_duration(slowest // 2)}"
        )
        note = "Votes will be split, perhaps for ever. Write two values that lie further apart."
        report.add("W610", spot, said, "", note)


def _spot_of(top: ParsedMapping, key: str) -> Position:
    """Where this setting of the consensus model stands, or else the model."""
    block = top.block("consensus")
    leaf = block.fields.get(key) if block else None
    return leaf.spot if leaf is not None else top.position_of("consensus")


def _spacing(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about a spacing under which authority rotation tolerates fewer failures than the model promises."""
    consensus = scenario.consensus
    block = top.block("consensus")
    if not isinstance(consensus.settings, AuthoritySettings) or block is None or "spacing" not in block.fields:
        return
    members = len(consensus.members)
    needed, enough = in_a_row(members, consensus.settings.spacing), MODELS[consensus.model].quorum(members)
    if needed > enough:
        said = f"with this spacing the ledger stands still unless {needed} of {members} offices are up"
        report.add("W609", block.fields["spacing"].spot, said, "", f"At 50 % or less, {enough} are enough.")


def _weights(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about an office with so much voting power that every quorum needs it."""
    consensus = scenario.consensus
    block = top.block("consensus")
    if block is None or "voting_power" not in block.fields or has_errors(report.problems):
        return
    members = [office for office in scenario.offices if office.code in consensus.members]
    total = sum(map(consensus.power_of, members))
    needed = MODELS[consensus.model].quorum(total)
    heaviest = max(members, key=consensus.power_of)
    most = consensus.power_of(heaviest)
    if total - most < needed:
        said = f"the ledger stands still without {heaviest.code}, which has {most} of {total} votes"
        note = f"A block needs {needed} of them."
        report.add("W613", block.fields["voting_power"].spot, said, "", note)


MOST_TRIED_VALIDATORS: Final = 30
"""Source: Besu's wiki, "Maximum Validator count for an IBFT2 Network"."""


def _many_validators(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn that a real platform has halted with about as many validators, which no simulated run shows."""
    count = len(scenario.consensus.members)
    if count > MOST_TRIED_VALIDATORS and MODELS[scenario.consensus.model].trust == "may lie":
        said = f"{count} offices order the ledger, and a real network of so many validators may halt"
        note = (
            "name fewer with 'consensus: {members: [...]}', and let all file and vote with 'governance: {members: all}'"
        )
        why = f"Besu's own test ran with {MOST_TRIED_VALIDATORS} and halted with 38. ipchain does not reproduce that."
        report.add("W651", top.position_of("consensus"), said, note, why)


def slowest_round_trip(
    offices: tuple[OfficeProfile, ...], scenario: Scenario
) -> tuple[Micros, tuple[OfficeId, OfficeId]]:
    """The longest round trip without jitter, and its pair of offices. Needs at least two offices."""
    delays = delays_between(offices, scenario.network)
    trips = {(first, second): delay + delays[second, first] for (first, second), delay in delays.items()}
    pair = max(sorted(trips), key=lambda ends: trips[ends])
    return trips[pair], pair


def _never_tested(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about limits on requests or motions that the scenario never makes."""
    verbs = {step.verb for step in scenario.steps} | ({"register"} if scenario.load else set())
    verbs |= {verb for load in scenario.load for verb in (*dict(load.mix), *(act.verb for act in load.acts))}
    verbs |= {"propose", "vote"} if scenario.voting else set()
    verbs |= {"import"} if scenario.holdings else set()
    verbs |= {"renew" for load in scenario.load if load.renews}
    by_line = {item.spot.line: item for item in top.items("expect") if isinstance(item, ParsedMapping)}
    for one in scenario.expect:
        check = one.check
        if not isinstance(check, Limit) or ANY_METRIC[check.metric].unavailable:
            continue
        needs = ANY_METRIC[check.metric].needs
        if (
            needs in {"costs", "clients"}
            and needs not in top.key_positions
            and not (needs == "clients" and scenario.is_lone)
        ):
            what = f"no key '{needs}'"
        elif needs == "motions" and "propose" not in verbs:
            what = "no step with 'propose'"
        elif needs == "holdings" and not scenario.holdings:
            what = "no key 'holdings'"
        elif check.of is not None and check.of not in verbs:
            what = f"no step or load with '{check.of}'"
        elif needs == "requests" and not verbs:
            what = "no request at all"
        else:
            continue
        said = f"'{one.id}' will not be tested: there is {what}"
        report.add("W604", by_line[one.line].spot, said, "", "A check without a sample never counts as held.")


def advise_comparison(top: ParsedMapping, report: ProblemReport) -> None:
    """Warn about settings that no cell uses, and about too few seeds for confidence intervals."""
    compare = top.block("compare")
    if compare is None:
        return
    _replaced(top, compare, report)
    if "seeds" not in compare.fields:
        return
    counts = [len(leaf.value) if isinstance(leaf.value, range) else 1 for leaf in _leaves(compare)]
    if sum(counts) < _FEWEST_SEEDS:
        said = f"{sum(counts)} seeds are few for intervals"
        report.add("W605", compare.fields["seeds"].spot, said, "", f"Write at least {_FEWEST_SEEDS}, such as '1-30'.")


def _replaced(top: ParsedMapping, compare: ParsedMapping, report: ProblemReport) -> None:
    """Settings under a key that every cell replaces whole, and that none of the variants repeats."""
    axes, variants = compare.block("axes"), top.block("variants")
    for key in axes.key_positions if axes and variants else ():
        written, named = top.block(key), variants.block(key) if variants else None
        if written is None or named is None:
            continue
        repeated = {
            setting for one in named.fields.values() if isinstance(one, ParsedMapping) for setting in one.key_positions
        }
        lost = [setting for setting in written.key_positions if setting not in repeated]
        if lost:
            said = f"no cell has '{lost[0]}': every variant of '{key}' takes the place of all that is written here"
            report.add("W617", written.key_positions[lost[0]], said, "", f"Write it in the variants of '{key}' too.")


def _leaves(compare: ParsedMapping) -> tuple[Leaf, ...]:
    return tuple(item for item in compare.items("seeds") if isinstance(item, Leaf))
