"""Check references to offices, parties, rights, steps, faults and variants.

The kind of each scalar says what it must refer to. Rights are checked in step order: a right exists only after its
filing, and a licence reaches only as far as the right.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final

from ipchain.names import OfficeId
from ipchain.problems import MOST_PROBLEMS, Edit, Position, truncate
from ipchain.rights.actions import VERBS
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, is_office_code, names_of, unknown_office
from ipchain.scenario.reading.edits import insert_before
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport, Value, leaves
from ipchain.scenario.reading.scalars import Moment
from ipchain.scenario.sections.steps.deposits import first_dated
from ipchain.scenario.yaml.writing import format_inline_list, quoted
from ipchain.suggestions import did_you_mean, format_short_list

_TAKES_NO_PART = "{} takes no part in this scenario"
_NAME_THE_STEP = "a step is named with 'id:'; add that key to the step that you mean"
_DEPOSIT_FIRST = "write a step 'deposit' before this one, and give it this name as its 'id'"
_DECLARE_PARTY = "add it to 'parties'"
_FILE_FIRST = "file it with a step 'register', or deposit it with 'kind: work' or 'kind: secret'"
_OFFICE_KINDS = frozenset({"office", "office-or-all", "office-or-any"})
FORGED = frozenset({*VERBS, "propose"}) - {"answer"}
"""Verbs with which a thief can enter something: those whose entry needs nothing but the event key."""
_ROLES = frozenset({"leader", "minority", "all"})

VERBS_OF_NAMED_STEP: Final = {
    "certificate_of": ("certify",),
    "proposal": ("propose",),
    "challenge": ("challenge", "oppose"),
    "knew_of": ("assign", "license", "pledge"),
}
"""For a key that names a step, the verbs which that step may have."""


def check_references(
    top: ParsedMapping, offices: tuple[OfficeId, ...], report: ProblemReport, held: Mapping[str, Sequence[str]]
) -> None:
    """Report every name that refers to nothing.

    `offices` is empty if the participants could not be read; then only codes that do not exist are reported.
    `held` has the offices of each right that the holdings answer for.
    """
    written = {key: value for key, value in top.fields.items() if key != "offices"}
    ids = _ids(top, report)
    parties = block.key_positions if (block := top.block("parties")) else {}
    rights = dict.fromkeys(
        leaf.text for value in written.values() for leaf in leaves(value) if leaf.kind == "new-right"
    ) | dict.fromkeys(sorted(first_dated(top)))
    steps = {name: kind for name, kind in ids.items() if kind != "fault"}
    divided = {
        details.get("right", str)
        for step in top.blocks("steps")
        if (details := step.block("assign") or step.block("challenge"))
        and {"part_of", "territory"} & set(details.fields)
    }
    all_verbs_known = all(item.word for item in top.blocks("steps"))
    texts = {leaf.spot for block in _blocks(top.fields.values()) if (leaf := block.leaf("contents_of"))}
    misplaced_roles = _check_roles_in_faults(top, offices, report)
    party_uses = []
    for value in written.values():
        for leaf in leaves(value):
            if leaf.spot in misplaced_roles:
                continue
            if leaf.kind in _OFFICE_KINDS or (leaf.kind == "selection" and isinstance(leaf.value, str)):
                _office(leaf, offices, report)
            elif leaf.kind == "home-office":
                check_code(leaf.text, leaf.spot, (), report)
            elif leaf.kind == "party-or-office" and leaf.text not in parties and leaf.text.isupper():
                _office(leaf, offices, report)
            elif leaf.kind in {"party", "party-or-office"}:
                party_uses.append(leaf)
            elif leaf.kind == "right" and all_verbs_known and not _is_held_or_split(leaf.text, held, divided):
                check_named(leaf, "E403", "right", rights, report, _FILE_FIRST)
            elif leaf.kind == "step":
                remedy = _DEPOSIT_FIRST if leaf.spot in texts else _NAME_THE_STEP
                check_named(leaf, "E404", "step", steps, report, remedy)
            elif leaf.kind == "fault":
                check_named(leaf, "E404", "fault or step", ids, report)
            elif isinstance(leaf.value, Moment):
                check_named(replace(leaf, text=leaf.value.name), "E404", "fault or step", ids, report)
    _check_parties(top, party_uses, report)
    _keyed_offices(top, offices, report)
    _concerned_offices(top, offices, report)
    _thieves(top, report)
    _roles_of_steps(top, ids, report)
    _rights_in_order(top, held, report)
    _votes_in_order(top, report)
    _texts_in_order(top, report)


def _check_parties(top: ParsedMapping, uses: Sequence[Leaf], report: ProblemReport) -> None:
    """Report parties that are not declared (E402). A missing `parties` is one error, and an invalid one has its own."""
    declared = top.block("parties")
    if uses and "parties" not in top.key_positions:
        names = list(dict.fromkeys(leaf.text for leaf in uses))
        line = f"parties: {format_inline_list(names)}"
        section = top.key_positions.get("steps")
        edits = insert_before(section, line) if section is not None and section.column == 1 else ()
        message = f"there is no party '{truncate(uses[0].text)}'"
        report.add("E402", uses[0].spot, message, "list all parties under 'parties'", edits=edits)
    if declared is None:
        return

    first_party = next(iter(declared.key_positions.values()), None)
    for leaf in uses:
        if leaf.text in declared.key_positions:
            continue
        check_named(leaf, "E402", "party", declared.key_positions, report, _DECLARE_PARTY)
        if report.problems[-1].note == _DECLARE_PARTY and first_party is not None:
            name = quoted(leaf.text, in_flow=True)
            is_list = first_party.before.rstrip().endswith(("[", "-"))
            edits = insert_before(first_party, name if is_list else f"{name}: {{}}")
            report.problems[-1] = replace(report.problems[-1], edits=edits)


def _check_roles_in_faults(top: ParsedMapping, offices: Sequence[OfficeId], report: ProblemReport) -> set[Position]:
    """Report a role such as `leader` in a fault that needs a code (E401), and return the places of these roles.

    The checkers must know before the run whose word and key they cannot trust.
    """
    places = set()
    for fault in top.blocks("faults"):
        details = fault.block(fault.word)
        leaf = details.leaf("office") if details else None
        if leaf is None or leaf.kind != "office" or leaf.text.lower().partition(" ")[0] not in {*_ROLES, "random"}:
            continue
        places.add(leaf.spot)
        message = f"'{fault.word}' needs the code of an office, not the role '{truncate(leaf.text)}'"
        candidates = [code for code in offices if fault.word != "byzantine" or code in ALL_INVENTED_CODES]
        if not candidates:
            report.add("E401", leaf.spot, message, "let an invented one lie: QM to QY are free")
            continue
        code = candidates[0]
        advice = [f"Write 'first_leader: {code}' under consensus to make it lead."] if leaf.text == "leader" else []
        report.add("E401", leaf.spot, message, f"write '{code}'", *advice, edits=[Edit(leaf.spot, code)])
    return places


def _is_held_or_split(name: str, held: Collection[str], divided: Collection[str | None]) -> bool:
    """True for an existing right, or for `X/2` if a step may split something off `X`."""
    parent, _, number = name.rpartition("/")
    return name in held or (parent in divided and number.isascii() and number.isdigit())


def _office(leaf: Leaf, offices: tuple[OfficeId, ...], report: ProblemReport) -> None:
    if leaf.text in offices:
        return
    if leaf.kind == "office-or-all" and leaf.text == "all":
        return
    if leaf.kind == "office-or-any" and leaf.text == "any":
        return
    if leaf.kind == "selection" and leaf.text in _ROLES:
        return
    check_code(leaf.text, leaf.spot, offices, report)


def check_code(code: str, spot: Position, offices: tuple[OfficeId, ...], report: ProblemReport) -> None:
    """Report a code that is not among `offices`: it takes no part, or does not exist (E401)."""
    if is_office_code(code) or (len(code) == 2 and code.startswith("Q")):
        if offices:
            report.add("E401", spot, _TAKES_NO_PART.format(code), f"offices here: {format_short_list(offices)}")
        return
    meant = names_of().get(code.strip().casefold())
    if meant is None and (note := did_you_mean(code, offices)):
        report.add("E401", spot, f"there is no office code '{truncate(code)}'", note)
        return
    unknown_office(code, spot, report)


def _keyed_offices(top: ParsedMapping, offices: tuple[OfficeId, ...], report: ProblemReport) -> None:
    """Office codes that stand as keys: weights, ballots, days. Names of chambers are free, even 'weights'."""
    blocks = list(_blocks(value for key, value in top.fields.items() if key != "offices"))
    chambers = [block.fields["chambers"] for block in blocks if "chambers" in block.fields]
    settings = filter(None, (top.block("costs"), top.block("voters")))
    for by_office in (top.block("holdings"), *(block.block("offices") for block in settings)):
        for code, spot in by_office.key_positions.items() if by_office else ():
            if code not in offices:
                check_code(code, spot, offices, report)
    for block in blocks:
        if any(block is one for one in chambers):
            continue
        for key in ("weights", "ballots", "gap_days", "days"):
            group = block.block(key)
            for code, spot in group.key_positions.items() if group else ():
                if code not in offices:
                    check_code(code, spot, offices, report)


def _concerned_offices(top: ParsedMapping, offices: tuple[OfficeId, ...], report: ProblemReport) -> None:
    """A motion concerns an office that takes part; only one to be admitted comes from outside."""
    for step in top.blocks("steps"):
        details = step.block("propose")
        leaf = details.leaf("office") if details else None
        if details is not None and leaf is not None and leaf.text not in offices:
            # An invalid decision has its own error, and may be a misspelt admission.
            joins = details.get("decision", str) in {"admit-office", None}
            check_code(leaf.text, leaf.spot, () if joins else offices, report)
            if joins:
                _advise_on_candidate(leaf.text, offices, report)


def _advise_on_candidate(code: str, offices: Sequence[OfficeId], report: ProblemReport) -> None:
    """Add to the errors about an unlisted office that is to be admitted how it can take part."""
    advice = explain_candidate(code, offices)
    for index, problem in enumerate(report.problems):
        if problem.message == _TAKES_NO_PART.format(code) and advice not in problem.advice:
            report.problems[index] = replace(problem, advice=(*problem.advice, advice))


def explain_candidate(code: str, offices: Sequence[OfficeId]) -> str:
    """Say how to declare an office that takes part, but is not a member yet."""
    members = format_short_list(office for office in offices if office != code)
    return (
        f"A candidate is listed under 'offices' and left out of the members: "
        f"write 'members: [{members}]' under 'consensus', beside 'model'. See the scenario 'members-change'."
    )


def _thieves(top: ParsedMapping, report: ProblemReport) -> None:
    """Check that a step signed by a thief makes an entry, and that a fault steals the office's event key."""
    stolen = {
        key.get("office", str)
        for fault in top.items("faults")
        if isinstance(fault, ParsedMapping) and (key := fault.block("key")) and key.get("event", str) == "stolen"
        if (key.get("role", str) or "event") == "event"
    }
    for step in top.blocks("steps"):
        leaf, details = step.leaf("signed_by"), step.block(step.word)
        if leaf is None or leaf.text != "thief" or details is None:
            continue
        office = details.get("at_office", str)
        if step.word not in FORGED:
            report.add("E302", leaf.spot, f"a thief hands in nothing with '{step.word}'", "take 'signed_by' away")
        elif "confidential" in step.key_positions:
            report.add("E302", leaf.spot, "a thief cannot seal a confidential text", "take 'confidential' away")
        elif office is not None and office not in stolen:
            said = f"nobody steals the event key of {office}"
            report.add("E404", leaf.spot, said, f"add the fault 'key: {{office: {office}, event: stolen}}'")


def check_named(
    leaf: Leaf, code: str, what: str, names: Collection[str], report: ProblemReport, remedy: str = ""
) -> None:
    """Report a name that is not among `names`, with the nearest one, or else the remedy."""
    if leaf.text in names:
        return
    said = f"there is no {what} '{truncate(leaf.text)}'"
    # A suggestion compares with every name, which is too slow for thousands of errors.
    note = did_you_mean(leaf.text, names) if len(report.problems) < 5 * MOST_PROBLEMS else ""
    report.add(code, leaf.spot, said, note or remedy, *_known(names))


def _known(names: Iterable[str]) -> tuple[str, ...]:
    known = format_short_list(names)
    return (f"Known here: {known}.",) if known else ()


def _ids(top: ParsedMapping, report: ProblemReport) -> Mapping[str, str]:
    """The ids of steps (with their verb) and faults (with the word `fault`); an id names one thing in a file."""
    ids: dict[str, str] = {}
    for sections in (("steps", "faults"), ("load",), ("expect",)):
        lines: dict[str, int] = {}
        for where, item in [(section, item) for section in sections for item in top.items(section)]:
            leaf = item.leaf("id") if isinstance(item, ParsedMapping) else None
            if leaf is None or not isinstance(item, ParsedMapping):
                continue
            if leaf.text in lines:
                said = f"the id '{leaf.text}' stands twice; line {lines[leaf.text]} has it already"
                report.add("E408", leaf.spot, said, "give one of the two another id")
            elif sections == ("steps", "faults"):
                ids[leaf.text] = "fault" if where == "faults" else item.word
            lines.setdefault(leaf.text, leaf.spot.line)
    return ids


def _roles_of_steps(top: ParsedMapping, ids: Mapping[str, str], report: ProblemReport) -> None:
    """A certificate comes from a certify step, a vote belongs to a proposal, a text that is shown was confidential."""
    confidential = [
        name
        for step in top.blocks("steps")
        if (name := step.get("id", str))
        if step.word == "deposit"
        or "confidential" in {*step.key_positions, *(step.block(step.word) or step).key_positions}
    ]
    for block in _blocks(top.fields.values()):
        for key, verbs in VERBS_OF_NAMED_STEP.items():
            leaf = block.leaf(key)
            if leaf is not None and ids.get(leaf.text, "") not in {*verbs, ""}:
                said = f"'{leaf.text}' is a step with '{ids[leaf.text]}', not with {' or '.join(map(repr, verbs))}"
                steps = [name for name, word in ids.items() if word in verbs]
                report.add(
                    "E404", leaf.spot, said, f"write {format_short_list(steps)}" if steps else "", *_known(steps)
                )
        leaf = block.leaf("contents_of")
        if leaf is not None and leaf.text in ids and leaf.text not in confidential:
            said = f"'{leaf.text}' enters no confidential text"
            report.add(
                "E404", leaf.spot, said, "write 'confidential: {to: [...], text: ...}' there", *_known(confidential)
            )


def _rights_in_order(top: ParsedMapping, held: Mapping[str, Sequence[str]], report: ProblemReport) -> None:
    """A right is used after it was filed (E403), and licensed where it has an entry or was extended to (E407)."""
    steps = top.blocks("steps")
    filed_later = {right: number for number, step in enumerate(steps) if (right := _filed(step))}
    reach = {right: list(offices) for right, offices in held.items()}
    all_valid = all(one.word and one.is_whole() for one in steps)
    for number, step in enumerate(steps):
        details = step.block(step.word)
        if details is None:
            continue
        for key in ("right", "priority_of"):
            leaf = details.leaf(key)
            if leaf is None or (step.word == "register" and key == "right"):
                continue
            filing = filed_later.get(leaf.text)
            if filing is not None and (filing > number or _earlier(step, steps[filing])):
                said = f"the right '{leaf.text}' is used before it exists"
                note = f"it is filed in line {steps[filing].spot.line}"
                report.add("E403", leaf.spot, said, note)
        right, office = details.get("right", str), details.get("at_office", str)
        if right is None:
            continue
        if step.word == "register":
            if right in reach:
                said = f"the right '{right}' is filed twice"
                report.add("E408", details.fields["right"].spot, said, "give the second one another name")
            reach.setdefault(right, []).append(office or "")
        elif step.word == "extend":
            reach.setdefault(right, []).extend(details.values("to", str))
        elif step.word == "move":
            reach.setdefault(right, []).append(details.get("to_office", str) or "")
        elif step.word == "license" and all_valid:
            _territory(details, right, reach, report)


def _votes_in_order(top: ParsedMapping, report: ProblemReport) -> None:
    """A motion is voted on after it was proposed (E403)."""
    steps = top.blocks("steps")
    proposed = {step.get("id", str): number for number, step in enumerate(steps) if step.word == "propose"}
    for number, step in enumerate(steps):
        details = step.block("vote")
        leaf = details.leaf("proposal") if details else None
        made = proposed.get(leaf.text) if leaf else None
        if leaf is not None and made is not None and (made > number or _earlier(step, steps[made])):
            said = f"'{leaf.text}' is voted on before it is proposed"
            report.add("E403", leaf.spot, said, f"it is proposed in line {steps[made].spot.line}")


def _texts_in_order(top: ParsedMapping, report: ProblemReport) -> None:
    """A text is shown, erased, published or proved after it was deposited (E403)."""
    steps = top.blocks("steps")
    places = {step.get("id", str): number for number, step in enumerate(steps)}
    for number, step in enumerate(steps):
        details = step.block(step.word) if step.word in {"disclose", "erase", "publish", "prove"} else None
        leaf = details.leaf("contents_of") if details else None
        made = places.get(leaf.text) if leaf else None
        if leaf is None or made is None or (step.word == "disclose" and steps[made].word != "deposit"):
            continue
        if made > number or _earlier(step, steps[made]):
            said = f"nothing is deposited as '{leaf.text}' yet"
            report.add("E403", leaf.spot, said, f"put this step after the one in line {steps[made].spot.line}")


def _filed(step: ParsedMapping) -> str | None:
    details = step.block("register")
    return details.get("right", str) if details else None


def _earlier(step: ParsedMapping, other: ParsedMapping) -> bool:
    """True when both moments are written and this one is the earlier."""
    mine, others = step.get("at", int), other.get("at", int)
    return mine is not None and others is not None and mine < others


def _territory(details: ParsedMapping, right: str, reach: Mapping[str, list[str]], report: ProblemReport) -> None:
    covered = reach.get(right)
    for item in details.items("territory"):
        if covered and isinstance(item, Leaf) and item.text not in covered and "" not in covered:
            said = f"the right '{right}' does not reach {item.text}"
            report.add("E407", item.spot, said, f"it reaches {format_short_list(covered)}; extend it first")


def check_comparison(top: ParsedMapping, report: ProblemReport) -> None:
    """Axes are keys of `variants` (E406), and their values names of variants (E405)."""
    variants, compare = top.block("variants"), top.block("compare")
    known = (
        {key: tuple(group.key_positions) for key, group in variants.fields.items() if isinstance(group, ParsedMapping)}
        if variants
        else {}
    )
    cells: list[ParsedMapping] = []
    if compare:
        cells += [block for key in ("axes", "baseline", "labels") if (block := compare.block(key))]
        cells += [
            item for key in ("include", "exclude") for item in compare.items(key) if isinstance(item, ParsedMapping)
        ]
    for item in top.items("expect"):
        if isinstance(item, ParsedMapping) and (where := item.block("where")):
            cells.append(where)
    for cell in cells:
        for axis, value in cell.fields.items():
            if axis not in known:
                said = f"no variants are given for '{truncate(axis)}'"
                report.add("E406", cell.key_positions[axis], said, did_you_mean(axis, known), *_known(known))
                continue
            keys = value.key_positions.items() if isinstance(value, ParsedMapping) else None
            for name, spot in keys or ((leaf.text, leaf.spot) for leaf in leaves(value)):
                if name not in known[axis]:
                    said = f"'{truncate(name)}' is no variant of '{axis}'"
                    report.add("E405", spot, said, did_you_mean(name, known[axis]), *_known(known[axis]))


def _blocks(values: Iterable[Value]) -> Iterable[ParsedMapping]:
    for value in values:
        if isinstance(value, ParsedMapping):
            yield value
            yield from _blocks(value.fields.values())
        elif isinstance(value, ParsedList):
            yield from _blocks(value.items)
