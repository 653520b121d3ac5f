"""Infer the candidates for admission from the motions of a file.

offices: [EM, GB, JP]                               offices: [EM, GB, JP, KR]
propose: {decision: admit-office, office: KR}  ->   consensus: {validators: [EM, GB, JP]}
"""

from collections.abc import Sequence

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import OfficeId
from ipchain.problems import Position
from ipchain.rights.office_law.legal_profile import collect_regions
from ipchain.scenario.checking.references import find_absent_offices
from ipchain.scenario.data.offices import is_real_office, parse_offices
from ipchain.scenario.files import CodeAccess
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import read_typed_values
from ipchain.scenario.sections.ledgers import parse_ledger_offices
from ipchain.scenario.sections.questions import ASK
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, get_text


def add_candidates(tree: MapNode, code: CodeAccess) -> MapNode:
    """Declare the real offices that a motion admits and `offices` lacks. `tree` is a file or one cell of it.

    Stored data that is opened gets only those that it involves elsewhere: up to 0.8.0, the others did not take part.
    """
    if not _has_admission(tree):
        return tree
    # A question must not change the run. The caller reports all problems.
    entries = tuple(entry for entry in tree.entries if entry.key.text != ASK.name)
    top = read_typed_values(MapNode(tree.spot, entries), TOP_LEVEL_KEYS, ProblemReport())
    if top is None:
        return tree

    profiles = parse_offices(top, ProblemReport())
    offices = tuple(profile.code for profile in profiles)
    involved_offices = find_absent_offices(top, offices, collect_regions(profile.legal for profile in profiles))
    offices_by_ledger = parse_ledger_offices(top, offices, ProblemReport()) if tree.get("ledgers") else {"": offices}

    admissions: dict[tuple[str, str], Position] = {}
    for step in top.blocks("steps"):
        motion = step.get_mapping("propose")
        if motion is None or motion.get("decision", str) != "admit-office":
            continue
        candidate = motion.get_scalar("office")
        if candidate is None or candidate.text in offices or not is_real_office(candidate.text):
            continue
        if code.older_editions == "keep" and candidate.text not in involved_offices:
            continue
        own_ledgers = (name for name, codes in offices_by_ledger.items() if motion.get("at_office", str) in codes)
        ledger = step.get("ledger", str) or next(own_ledgers, "")
        if ledger in offices_by_ledger:
            admissions.setdefault((ledger, candidate.text), candidate.position)

    for (ledger, office), position in admissions.items():
        tree = _add_candidate(tree, ledger, ScalarNode(position, office), offices_by_ledger[ledger])
    return tree


def _has_admission(tree: MapNode) -> bool:
    steps = tree.get("steps")
    items = steps.items if isinstance(steps, ListNode) else ()
    motions = (step.get("propose") for step in items if isinstance(step, MapNode))
    return any(get_text(motion, "decision") == "admit-office" for motion in motions)


def _add_candidate(tree: MapNode, ledger: str, candidate: ScalarNode, members: Sequence[OfficeId]) -> MapNode:
    """Add a candidate to the ledger of this name, or to the only one. Add nothing if its validators are fixed."""
    ledgers = tree.get("ledgers")
    section = ledgers.get(ledger) if isinstance(ledgers, MapNode) else tree
    if not isinstance(section, MapNode):
        return tree

    position = candidate.spot
    member_list = ListNode(position, tuple(ScalarNode(position, code) for code in members))
    consensus = section.get("consensus") or tree.get("consensus") or MapNode(position, ())
    if isinstance(consensus, ScalarNode):
        consensus = _set_key(MapNode(consensus.spot, ()), "protocol", consensus)
    if not isinstance(consensus, MapNode) or _has_fixed_validators(consensus):
        return tree
    validators = consensus.get("validators") or member_list
    section = _set_key(section, "consensus", _set_key(consensus, "validators", validators))

    governance = section.get("governance") or tree.get("governance")
    if isinstance(governance, MapNode) and _says_all(governance.get("members")):
        section = _set_key(section, "governance", _set_key(governance, "members", member_list))

    section = _add_office(section, candidate)
    if not isinstance(ledgers, MapNode):
        return section
    return _add_office(_set_key(tree, "ledgers", _set_key(ledgers, ledger, section)), candidate)


def _has_fixed_validators(consensus: MapNode) -> bool:
    model = MODELS.get(get_text(consensus, "protocol") or "raft")
    return model is not None and model.next_epoch is None


def _says_all(members: Node | None) -> bool:
    items = members.items if isinstance(members, ListNode) else (members,)
    return any(isinstance(item, ScalarNode) and item.text == "all" for item in items)


def _add_office(section: MapNode, office: ScalarNode) -> MapNode:
    """Append an office to the section's `offices`, unless it is there already."""
    offices = section.get("offices")
    if isinstance(offices, MapNode) and offices.get(office.text) is None:
        entry = Entry(office, MapNode(office.spot, ()))
        return _set_key(section, "offices", MapNode(offices.spot, (*offices.entries, entry)))
    if not isinstance(offices, ListNode):
        return section
    if office.text not in {item.text for item in offices.items if isinstance(item, ScalarNode)}:
        return _set_key(section, "offices", ListNode(offices.spot, (*offices.items, office)))
    return section


def _set_key(mapping: MapNode, key: str, value: Node) -> MapNode:
    entries = {entry.key.text: entry for entry in mapping.entries}
    entries[key] = Entry(entries[key].key if key in entries else ScalarNode(value.spot, key), value)
    return MapNode(mapping.spot, tuple(entries.values()))
