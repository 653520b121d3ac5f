"""Write a scenario with all defaults filled in, and a comment on where each value came from.

    election_timeout: [1 s, 2 s]           # default

Loading the text gives the same scenario. In a comparison, keys that vary appear only under `variants`.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from typing import Final, assert_never

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.identity.purposes import KeyRole
from ipchain.scenario.comparison import Cell, Choice, ComparisonPlan
from ipchain.scenario.consensus import Consensus
from ipchain.scenario.expectations import NEVER, Always, AtEnd, Decision, Eventually, Expectation, Limit, Outcome, Power
from ipchain.scenario.faults import fault_lines
from ipchain.scenario.figures import decimal_text, rate_text, share_text, span_text, term_text
from ipchain.scenario.governance import governance_lines, motion
from ipchain.scenario.law_expectations import DealEnds, LegalEffect, ReadBy, Settles, law_check_text
from ipchain.scenario.loader import cells_of, load_text, text_of
from ipchain.scenario.metric_words import METRICS
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.network import Jitter, Network
from ipchain.scenario.offices import OfficeProfile, known_codes, load_profile
from ipchain.scenario.requirements import figure
from ipchain.scenario.steps import (
    Act,
    Assign,
    Certify,
    Decide,
    Disclose,
    Extend,
    Jump,
    License,
    Propose,
    Query,
    Register,
    RotateKey,
    Simple,
    Step,
    Verify,
    Vote,
    withheld_text,
)
from ipchain.scenario.yaml.tree import MapNode, Node, ScalarNode, tree_and_problems
from ipchain.scenario.yaml.writing import Line, flow, in_braces, quoted, yes_no

_RAFT: Final = RaftSettings()
_EVENTS: Final[Mapping[str, str]] = {guarantee: event for event, (guarantee, _) in NEVER.items()}


def consensus_lines(consensus: Consensus, offices: int) -> Iterator[Line]:
    """The model and all its settings, and who orders the ledger where that is not every one of the `offices`."""
    settings = consensus.settings
    values: dict[str, str] = {
        "model": consensus.model,
        "block_interval": span_text(settings.block_interval_us),
        "block_size": str(settings.block_size),
    }
    if len(consensus.members) < offices:
        values["members"] = flow(consensus.members)
    if settings.first_leader is not None:
        values["first_leader"] = settings.first_leader
    if isinstance(settings, RaftSettings):
        low, high = settings.election_timeout_us
        values["heartbeat"] = span_text(settings.heartbeat_us)
        values["election_timeout"] = f"[{span_text(low)}, {span_text(high)}]"
        values["pre_vote"] = yes_no(value=settings.pre_vote)
        values["check_quorum"] = yes_no(value=settings.check_quorum)
        if not settings.commit_notice:
            values["commit_notice"] = yes_no(value=False)
        if settings.leader_returns:
            values["leader_returns"] = yes_no(value=True)
        if settings.max_append_bytes != _RAFT.max_append_bytes:
            values["append_size"] = f"{settings.max_append_bytes} B"
        if settings.max_in_flight_entries != _RAFT.max_in_flight_entries:
            values["in_flight"] = str(settings.max_in_flight_entries)
        if settings.kept_entries != _RAFT.kept_entries:
            values["kept_entries"] = str(settings.kept_entries)
    elif isinstance(settings, TendermintSettings):
        values["propose_timeout"] = span_text(settings.propose_timeout_us)
        values["vote_timeout"] = span_text(settings.vote_timeout_us)
        values["timeout_step"] = span_text(settings.timeout_step_us)
        values["status_interval"] = span_text(settings.status_interval_us)
        values["voting_power"] = settings.voting_power
    elif isinstance(settings, PbftSettings):
        values["view_change_timeout"] = span_text(settings.view_change_timeout_us)
        values["view_change_timeout_cap"] = span_text(settings.view_change_timeout_cap_us)
        values["checkpoint_interval"] = str(settings.checkpoint_interval)
        values["status_interval"] = span_text(settings.status_interval_us)
        values["request_age_limit"] = span_text(settings.request_age_limit_us)
        if settings.rotate_after is not None:
            values["rotate_after"] = str(settings.rotate_after)
    elif isinstance(settings, HotStuffSettings):
        values["pacemaker_timeout"] = span_text(settings.pacemaker_timeout_us)
        values["pacemaker_timeout_cap"] = span_text(settings.pacemaker_timeout_cap_us)
        values["variant"] = settings.variant
        values["leader_window"] = str(settings.leader_window)
        values["status_interval"] = span_text(settings.status_interval_us)
    elif isinstance(settings, AuthoritySettings):
        values["spacing"] = share_text(settings.spacing)
        values["turn_timeout"] = span_text(settings.turn_timeout_us)
        values["turn_timeout_cap"] = span_text(settings.turn_timeout_cap_us)
        values["status_interval"] = span_text(settings.status_interval_us)
    elif isinstance(settings, HubSettings):
        values["reminder"] = span_text(settings.reminder_us)
    yield Line("consensus:")
    for key, value in values.items():
        yield Line(f"  {key}: {value}", f"consensus.{key}")


def step_lines(step: Step, before: Step | None) -> Iterator[Line]:
    """One step; `before` is the one it follows in the file."""
    yield Line(f"  - id: {quoted(step.id)}", remark=_line(step.line))
    if step.at_us is not None:
        yield Line(f"    at: {span_text(step.at_us)}")
    if step.after is not None:
        follows = before is not None and step.after == before.id
        yield Line(f"    after: {quoted(step.after)}", remark="the step before" if follows else "")
        yield Line(f"    reaches: {step.reaches}")
    if step.say:
        yield Line(f"    say: {quoted(step.say)}")
    if step.by_thief:
        yield Line("    signed_by: thief")
    if step.why:
        yield Line(f"    why: {quoted(step.why)}")
    if step.confidential is not None:
        yield Line(f"    confidential: {withheld_text(step.confidential)}", remark="the text is in no file of a run")
    if isinstance(step.act, Jump):
        yield Line(f"    jump: {term_text(step.act.by)}")
        return
    yield Line(f"    {step.verb}:")
    for key, value in _act(step.act).items():
        yield Line(f"      {key}: {value}")


def expectation_lines(one: Expectation) -> Iterator[Line]:
    """One expectation, with the sentence that was made of it."""
    yield Line(f"  - id: {quoted(one.id)}", remark=f"{_line(one.line)}: {one.required}" if one.line else one.required)
    yield Line(f"    {one.kind}: {_check(one)}")
    if one.within_us is not None:
        yield Line(f"    within: {span_text(one.within_us)}")
    if one.during is not None:
        yield Line(f"    during: {quoted(one.during)}")
    if one.after is not None:
        yield Line(f"    after: {one.after} {one.after_edge}")
    if one.outside_faults:
        yield Line("    outside_faults: yes")
    yield Line(f"    severity: {one.severity}")
    for key, text in (("workstream", one.workstream), ("why", one.why), ("say", one.say)):
        if text:
            yield Line(f"    {key}: {quoted(text)}")


def _line(number: int) -> str:
    """Where it stands in the file it came from; nothing for what came from none."""
    return f"line {number}" if number else ""


def _act(act: Act) -> Mapping[str, str]:
    match act:
        case Register():
            return _stated(
                right=act.right,
                kind=act.kind.value,
                at_office=act.at_office,
                owner=act.owner,
                words=quoted(act.words) if act.words else "",
                nice_classes=flow(act.nice_classes) if act.nice_classes else "",
                ipc=flow(act.ipc) if act.ipc else "",
                number=quoted(act.number) if act.number else "",
                documents=flow(act.documents) if act.documents else "",
                priority_of=act.priority_of or "",
            )
        case Extend():
            return _stated(right=act.right, at_office=act.at_office, to=flow(act.to))
        case Assign():
            return {
                **_stated(right=act.right, at_office=act.at_office),
                "from": act.assignor,
                **_stated(
                    to=act.assignee,
                    share=share_text(act.share),
                    part_of=flow(act.part_of) if act.part_of else "",
                    documents=flow(act.documents) if act.documents else "",
                    **_contract(act),
                ),
            }
        case License():
            return {
                **_stated(right=act.right, at_office=act.at_office),
                "from": act.licensor,
                **_stated(
                    to=act.licensee,
                    territory=flow(act.territory),
                    exclusive=yes_no(value=act.exclusive),
                    term=term_text(act.term) if act.term is not None else "",
                    sublicence=yes_no(value=act.sublicence),
                    part_of=flow(act.part_of) if act.part_of else "",
                    **_contract(act),
                ),
            }
        case Decide():
            grounds = quoted(act.grounds) if act.grounds else ""
            upheld = yes_no(value=act.upheld)
            return _stated(right=act.right, at_office=act.at_office, upheld=upheld, grounds=grounds)
        case Simple():
            grounds = quoted(act.grounds) if act.grounds else ""
            return _stated(right=act.right, at_office=act.at_office, grounds=grounds, by=act.by or "")
        case Certify():
            return _stated(right=act.right, at_office=act.at_office)
        case Query():
            return _stated(right=act.right, at_office=act.at_office, latest="yes" if act.latest else "")
        case Verify():
            return _stated(certificate_of=act.certificate_of, at_office=act.at_office)
        case Disclose():
            return {"contents_of": quoted(act.contents_of), "at_office": act.at_office, "to": flow(act.to)}
        case Jump():
            return {}
        case RotateKey():
            role = "" if act.role is KeyRole.EVENT else act.role.value
            return {"at_office": act.at_office, **_stated(role=role)}
        case Propose():
            open_for = span_text(act.open_for_us) if act.open_for_us else ""
            return {"at_office": act.at_office, **motion(act.content), **_stated(open_for=open_for)}
        case Vote():
            cast = in_braces({str(office): choice for office, choice in act.ballots})
            return {"proposal": quoted(act.proposal), "ballots": cast}
        case _:
            assert_never(act)


def _contract(act: Assign | License) -> Mapping[str, str]:
    return {"signed": act.signed.isoformat() if act.signed else "", "deal": quoted(act.deal) if act.deal else ""}


def _stated(**values: str) -> Mapping[str, str]:
    return {key: value for key, value in values.items() if value}


def _check(one: Expectation) -> str:
    check = one.check
    match check:
        case Always():
            return _EVENTS[check.guarantee] if one.kind == "never" else check.guarantee
        case Outcome():
            because = f", because: {check.because}" if check.because else ""
            return f"{{step: {quoted(check.step)}, is: {check.outcome}{because}}}"
        case Eventually():
            return _eventually(check)
        case AtEnd():
            facts = _stated(right=check.right or "", owner=check.owner or "")
            licensees = {"licensees": flow(check.licensees)} if check.licensees is not None else {}
            rest = _stated(status=check.status or "", office=check.office or "", state=check.state or "")
            return in_braces({**facts, **licensees, **rest, "at_offices": flow(check.at_offices)})
        case Limit():
            narrowed = _stated(of=check.of or "", at_office=check.at_office or "")
            return in_braces({"metric": check.metric, "stat": check.stat, **narrowed, **_bound(check)})
        case Decision():
            return in_braces({"proposal": quoted(check.proposal), "is": check.outcome})
        case Power():
            return _power(check)
        case LegalEffect() | DealEnds() | Settles() | ReadBy():
            return law_check_text(check)
        case _:
            assert_never(check)


def _power(check: Power) -> str:
    facts: dict[str, str] = {"decision": check.decision} if check.decision is not None else {}
    if check.veto_players is not None:
        facts["veto_players"] = flow(check.veto_players) if check.veto_players else "none"
    if check.max_share is not None:
        facts["max_share"] = share_text(check.max_share)
    for key, count in (("min_to_block", check.min_to_block), ("min_to_decide", check.min_to_decide)):
        if count is not None:
            facts[key] = str(count)
    return in_braces(facts)


def _eventually(check: Eventually) -> str:
    match check.what:
        case "evidence":
            held_by = f"at least {check.least} offices"
            return f"{{evidence: {check.offence}, against: {check.against}, held_by: {held_by}}}"
        case "same_ledger":
            return f"{{same_ledger: {flow(check.offices)}}}"
        case "leader":
            return f"{{leader: {check.offices[0] if len(check.offices) == 1 else 'any'}}}"
        case "entry":
            return f"{{entry: {quoted(check.entry)}, at_offices: {flow(check.offices)}}}"
        case _:
            assert_never(check.what)


def _bound(check: Limit) -> Mapping[str, str]:
    unit = METRICS[check.metric].unit
    texts = []
    for bound in (check.low, check.high):
        if bound is None:
            texts.append("")
        elif check.of_before:
            texts.append(f"{decimal_text(bound * 100)} % of before")
        elif unit == "per second" and bound:
            texts.append(rate_text(bound))
        else:
            texts.append(figure(bound, unit))
    low, high = texts
    if check.low is not None and check.high is not None:
        return {"exactly": low} if check.low == check.high else {"between": f"[{low}, {high}]"}
    if check.low is not None:
        return {"at_least" if check.low_included else "above": low}
    return {"at_most" if check.high_included else "below": high}


Sections = Mapping[str, Sequence[Line]]
"""The lines of a file by the key at their top."""


def sections_of(lines: Iterable[Line]) -> dict[str, list[Line]]:
    """The lines by the key they stand under, in order."""
    found: dict[str, list[Line]] = {}
    key = ""
    for line in lines:
        if not line.text.startswith(" "):
            key = line.text.partition(":")[0]
        found.setdefault(key, []).append(line)
    return found


def comparison_lines(scenario: Scenario, plan: ComparisonPlan, cells: Mapping[Choice, Sections]) -> Iterator[Line]:
    """The whole file. `cells` are the lines of every cell, each with where its value came from."""
    varied = {axis.key for axis in plan.axes}
    whole = {"expect", "measure", "budget"} | varied
    for key, lines in cells[plan.baseline.choice].items():
        if key not in whole:
            # A line that differs although its key does not vary is a default that follows from what does.
            others = [{line.text for line in sections.get(key, ())} for sections in cells.values()]
            yield from (line for line in lines if all(line.text in other for other in others))
    if "expect" not in varied:
        yield from cells[plan.baseline.choice]["expect"]
    yield from _variants(plan, cells)
    yield from _compare(plan)
    yield Line("measure:")
    if plan.warm_up_us is not None:
        yield Line(f"  warm_up: {span_text(plan.warm_up_us)}", "measure.warm_up")
    yield Line(f"  confidence: {share_text(plan.confidence)}", "measure.confidence")
    yield Line(f"  bootstrap: {plan.resamples}", "measure.bootstrap")
    yield Line("budget:")
    if plan.wall_time_us is not None:
        yield Line(f"  wall_time: {span_text(plan.wall_time_us)}", "budget.wall_time")
    if scenario.budget.events is not None:
        yield Line(f"  events: {scenario.budget.events}", "budget.events")
    yield Line("  on_exceeded: not-tested", "budget.on_exceeded")


def expect_lines(expectations: Sequence[Expectation]) -> Iterator[Line]:
    """Expectations with the cells and runs they are about."""
    yield Line("expect: []" if not expectations else "expect:")
    for one in expectations:
        yield from expectation_lines(one)
        if one.where:
            told = ", ".join(f"{axis}: {flow(names)}" for axis, names in one.where)
            yield Line(f"    where: {{{told}}}")
        if not one.runs.is_all:
            amount = share_text(one.runs.share) if one.runs.least is None else str(one.runs.least)
            yield Line(f"    runs: at least {amount}")


def every_expectation(cells: Iterable[Scenario]) -> tuple[Expectation, ...]:
    """The expectations of these cells, each once, in the order of the file."""
    found: dict[str, Expectation] = {}
    for cell in cells:
        for one in cell.expect:
            found.setdefault(one.id, one)
    return tuple(sorted(found.values(), key=lambda one: one.line))


def _variants(plan: ComparisonPlan, cells: Mapping[Choice, Sections]) -> Iterator[Line]:
    yield Line("variants:", "variants")
    for axis in plan.axes:
        yield Line(f"  {axis.key}:", f"variants.{axis.key}")
        for variant in dict.fromkeys(dict(cell.choice)[axis.key] for cell in plan.cells):
            shown = next(sections for choice, sections in cells.items() if (axis.key, variant) in choice)
            head, *rest = shown[axis.key]
            value = head.text.removeprefix(f"{axis.key}:")
            yield Line(f"    {variant}:{value}", f"variants.{axis.key}.{variant}")
            for line in rest:
                yield Line(f"    {line.text}", line.path, line.remark)


def _compare(plan: ComparisonPlan) -> Iterator[Line]:
    yield Line("compare:", "compare")
    yield Line("  axes:", "compare.axes")
    for axis in plan.axes:
        yield Line(f"    {axis.key}: {flow(axis.variants)}", f"compare.axes.{axis.key}")
    keys = [axis.key for axis in plan.axes]
    every = [
        Cell(tuple(zip(keys, variants, strict=True))) for variants in product(*(axis.variants for axis in plan.axes))
    ]
    for key, listed in (
        ("include", [cell for cell in plan.cells if cell not in every]),
        ("exclude", [cell for cell in every if cell not in plan.cells]),
    ):
        if listed:
            yield Line(f"  {key}:", f"compare.{key}")
        for cell in listed:
            yield Line(f"    - {_cell(cell)}")
    yield Line(f"  seeds: {_seeds(plan.seeds)}", "compare.seeds")
    yield Line(f"  baseline: {_cell(plan.baseline)}", "compare.baseline")
    yield Line(f"  metrics: {flow([figure.name for figure in plan.figures])}", "compare.metrics")


def _cell(cell: Cell) -> str:
    return f"{{{', '.join(f'{axis}: {variant}' for axis, variant in cell.choice)}}}"


def _seeds(seeds: Sequence[int]) -> str:
    if len(seeds) > 1 and list(seeds) == list(range(seeds[0], seeds[-1] + 1)):
        return f"{seeds[0]}-{seeds[-1]}"
    return flow(seeds)


_REMARK_COLUMN: Final = 56


def resolved(scenario: Scenario) -> str:
    """The scenario as YAML, each line with where its value came from; a comparison with all it compares."""
    origin = _Origin(scenario)
    lines = _lines(scenario, origin) if scenario.compare is None else _compared(scenario, scenario.compare)
    head = (
        f"# Everything that decides this scenario, written out: {printable_name(scenario)}.",
        "# A remark says where a value came from. Simulated, no legal effect.",
    )
    return "\n".join([*head, *(_with_remark(line, origin) for line in lines)]) + "\n"


def kept_source(scenario: Scenario) -> bytes:
    """The source text to store with a run: the original, or the resolved text if the original is confidential.

    Digests use this text too, because a digest of the original would confirm a guess of the secret.
    """
    return resolved(scenario).encode() if _may_be_confidential(scenario.source) else scenario.source


def kept_beside(scenario: Scenario) -> tuple[tuple[str, bytes], ...]:
    """The referenced files to store with a run: all but the confidential ones."""
    return tuple((name, raw) for name, raw in scenario.beside if not _may_be_confidential(raw))


def without_secrets(scenario: Scenario, *, allow_large: bool = False) -> Scenario:
    """The scenario with placeholders for confidential texts, safe to store, hash and send to workers."""
    if not any(map(_may_be_confidential, (scenario.source, *(raw for _, raw in scenario.beside)))):
        return scenario
    text = text_of(scenario, allow_large=allow_large)
    return load_text(replace(text, source=resolved(scenario).encode(), beside=kept_beside(scenario)))


def _may_be_confidential(raw: bytes) -> bool:
    """True if the file may hold a confidential text. Also works for UTF-16."""
    return b"confidential" in raw.replace(b"\0", b"")


def printable_name(scenario: Scenario) -> str:
    """The scenario's name, fit for a comment."""
    return "".join(sign for sign in scenario.name if sign.isprintable())


def _compared(scenario: Scenario, plan: ComparisonPlan) -> Iterator[Line]:
    cells = cells_of(scenario, allow_large=True)
    expected = list(expect_lines(every_expectation(cells)))
    written: dict[Choice, Sections] = {}
    for cell in cells:
        origin = _Origin(cell)
        found: dict[str, Sequence[Line]] = {
            key: [replace(line, path="", remark=origin.remark(line)) for line in lines]
            for key, lines in sections_of(_lines(cell, origin)).items()
        }
        of_variant = [one for one in cells if dict(one.cell).get("expect") == dict(cell.cell).get("expect")]
        found["expect"] = (
            list(expect_lines(every_expectation(of_variant))) if dict(cell.cell).get("expect") else expected
        )
        written[cell.cell] = found
    return comparison_lines(scenario, plan, written)


class _Origin:
    """Where values came from: the file's own lines, overrides, an extended file, or defaults."""

    def __init__(self, scenario: Scenario) -> None:
        tree, _ = tree_and_problems(scenario.source, scenario.path)
        self._tree = tree
        self._sets = {text.partition("=")[0].strip(): text for text in scenario.overrides}
        self._extends = isinstance(tree, MapNode) and tree.get("extends") is not None
        seed = tree.get("seed") if isinstance(tree, MapNode) else None
        self._cell = dict(scenario.cell)
        self._other_seed = str(scenario.seed) != (seed.text if isinstance(seed, ScalarNode) else "1")

    def remark(self, line: Line) -> str:
        """The remark of a line: its own, or where the value of its path came from."""
        return line.remark or (self.of(line.path) if line.path else "")

    def of(self, path: str) -> str:
        """The remark for the value at a path of keys with dots, or for the nearest group above it that is written."""
        if self._cell and path == "budget.wall_time":
            return "default of a run"
        path = self._written(path)
        for text_path, text in self._sets.items():
            if path == text_path or path.startswith(f"{text_path}."):
                return f"--set {text}"
        if path == "seed" and self._other_seed and "seed" not in self._sets:
            return "given for this run"
        found = _line_of(self._tree, path.split("."))
        if found is not None:
            return f"line {found}"
        return "default, or the file it extends" if self._extends else "default"

    def _written(self, path: str) -> str:
        """In a cell, the path of a key that varies leads to its variant."""
        key = path.partition(".")[0]
        return f"variants.{key}.{self._cell[key]}{path[len(key) :]}" if key in self._cell else path

    def text(self, path: str) -> str | None:
        """A single value of the file, as written."""
        node = self._tree
        for key in self._written(path).split("."):
            node = node.get(key) if isinstance(node, MapNode) else None
        return node.text if isinstance(node, ScalarNode) else None


def _line_of(node: Node | None, path: list[str]) -> int | None:
    line: int | None = None
    for key in path:
        entry = node.entry(key) if isinstance(node, MapNode) else None
        if entry is None:
            # `consensus: raft` says the model and nothing else.
            return line if isinstance(node, ScalarNode) and key in {"model", "profile"} else None
        line, node = entry.key.spot.line, entry.value
    return line


def _with_remark(line: Line, origin: _Origin) -> str:
    remark = origin.remark(line)
    return f"{line.text.ljust(_REMARK_COLUMN)} # {remark}".rstrip() if remark else line.text


def _lines(scenario: Scenario, origin: _Origin) -> Iterator[Line]:
    yield from _head(scenario)
    yield from _offices(scenario)
    yield from _parties(scenario)
    yield from consensus_lines(scenario.consensus, len(scenario.offices))
    yield from governance_lines(scenario.governance)
    yield from _network(scenario.network, origin)
    yield Line("steps: []" if not scenario.steps else "steps:")
    for number, step in enumerate(scenario.steps):
        yield from step_lines(step, scenario.steps[number - 1] if number else None)
    yield Line("load: []" if not scenario.load else "load:")
    for load in scenario.load:
        yield Line(f"  - id: {quoted(load.id)}", remark=f"line {load.line}" if load.line else "")
        yield Line(f"    register: {{kind: {load.kind.value}}}")
        yield Line(f"    rate: {rate_text(load.rate)}")
        yield Line(f"    at_offices: {flow(load.at_offices)}")
        if load.shared:
            yield Line("    share: equal")
        yield Line(f"    from: {span_text(load.from_us)}")
        yield Line(f"    until: {span_text(load.until_us)}")
    yield Line("faults: []" if not scenario.faults else "faults:")
    for fault in scenario.faults:
        yield from fault_lines(fault)
    yield Line("expect: []" if not scenario.expect else "expect:")
    for one in scenario.expect:
        yield from expectation_lines(one)
    yield Line(f"built_in: {'on' if scenario.built_in else 'off'}", "built_in")
    yield Line("measure:")
    yield Line(f"  warm_up: {span_text(scenario.warm_up_us)}", "measure.warm_up")
    if scenario.budget != Budget(wall_time_us=None):
        yield Line("budget:")
    if scenario.budget.wall_time_us is not None:
        yield Line(f"  wall_time: {span_text(scenario.budget.wall_time_us)}", "budget.wall_time")
    if scenario.budget.events is not None:
        yield Line(f"  events: {scenario.budget.events}", "budget.events")


def _head(scenario: Scenario) -> Iterator[Line]:
    yield Line("ipchain: 1", "ipchain")
    yield Line(f"title: {quoted(scenario.title)}", "title")
    if scenario.description:
        yield Line(f"description: {quoted(scenario.description)}", "description")
    if scenario.authors:
        yield Line(f"authors: {flow(scenario.authors)}", "authors")
    if scenario.tags:
        yield Line(f"tags: {flow(scenario.tags)}", "tags")
    yield Line(f"language: {scenario.language}", "language")
    yield Line(f"calendar: {scenario.calendar.isoformat()}", "calendar")
    yield Line(f"seed: {scenario.seed}", "seed")
    yield Line(f"duration: {span_text(scenario.duration_us)}", "duration")


def _offices(scenario: Scenario) -> Iterator[Line]:
    yield Line("offices:", "offices")
    for office in scenario.offices:
        more = f"weight: {office.weight}, review: {span_text(office.review_us)}"
        if office.invented:
            near = _near(office)
            text = f"  {office.code}: {{name: {quoted(office.name, in_flow=True)}, near: {near}, {more}}}"
            yield Line(text, remark="invented; law of nodes/invented.yaml")
        else:
            remark = f"{office.name}, {office.city}; nodes/offices/{office.code}.yaml"
            yield Line(f"  {office.code}: {{{more}}}", remark=remark)


def _near(office: OfficeProfile) -> str:
    """The real office whose place an invented one has."""
    for code in known_codes():
        real = load_profile(code)
        if (real.latitude_udeg, real.longitude_udeg) == (office.latitude_udeg, office.longitude_udeg):
            return code
    raise AssertionError(office.code, office.city)


def _parties(scenario: Scenario) -> Iterator[Line]:
    if scenario.parties:
        yield Line("parties:", "parties")
    for party in scenario.parties:
        yield Line(f"  {party.id}: {{name: {quoted(party.name, in_flow=True)}, home: {party.home}}}")


def _network(network: Network, origin: _Origin) -> Iterator[Line]:
    def from_profile(key: str) -> str:
        found = origin.of(f"network.{key}")
        return f"profile {network.profile}" if found.startswith("default") else found

    yield Line("network:")
    yield Line(f"  profile: {network.profile}", "network.profile")
    values: Mapping[str, str | None] = {
        "delays": origin.text("network.delays"),
        "topology": network.topology,
        "delay": None if network.delay_us is None else span_text(network.delay_us),
        "jitter": _jitter(network.jitter),
        "shape": network.shape,
        "loss": share_text(network.loss),
        "duplicate": share_text(network.duplicate),
        "bandwidth": None if network.bandwidth_bps is None else f"{network.bandwidth_bps} bit/s",
        "disk": span_text(network.disk_us),
        "handling": span_text(network.handling_us) if network.handling_us else None,
        "uplink": None if network.uplink_bps is None else f"{network.uplink_bps} bit/s",
        "processing": span_text(network.processing_us) if network.processing_us else None,
    }
    for key, value in values.items():
        if value is not None:
            yield Line(f"  {key}: {value}", remark=from_profile(key))
    if network.links:
        yield Line("  links:", "network.links")
    for link in network.links:
        parts = [f"between: [{link.first}, {link.second}]"]
        if link.delay_us is not None:
            parts.append(f"delay: {span_text(link.delay_us)}")
        if link.jitter is not None:
            parts.append(f"jitter: {_jitter(link.jitter)}")
        if link.loss is not None:
            parts.append(f"loss: {share_text(link.loss)}")
        if link.bandwidth_bps is not None:
            parts.append(f"bandwidth: {link.bandwidth_bps} bit/s")
        parts.append(f"one_way: {'yes' if link.one_way else 'no'}")
        yield Line(f"    - {{{', '.join(parts)}}}")


def _jitter(jitter: Jitter) -> str:
    return span_text(jitter.absolute_us) if jitter.absolute_us else share_text(jitter.share)
