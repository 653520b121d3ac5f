"""The text form of a key change, in a file of its own or in the consortium file.

    did: did:ipchain:pacific:EM
    change: rotate
    role: event
    old: 5f0a...
    new: 77d2...
    signed: {old: ..., new: ...}

`signed` has `old`, `new` and `recovery` for the office's own keys, and office codes for the signatures of others.

Not here: which signatures a change needs (`ipchain.identity.key_history`).
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.identity.did import format_did
from ipchain.identity.key_changes import KeyChange, RevokeKey, RotateKey, SignedKeyChange
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys.key_text import (
    parse_format_version,
    parse_office_did,
    parse_public_key,
    parse_yaml_tree,
    read_bounded,
)
from ipchain.problems import InvalidValue, Problem, ScenarioError
from ipchain.rights.office_law.clauses import MEMBERS_REVOKE
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, list_offices_with_file
from ipchain.scenario.data.st3 import load_st3_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.yaml.forms import Form, make_choice_parser, make_enum_parser, open_form
from ipchain.scenario.yaml.portable import quote_ambiguous_scalars
from ipchain.scenario.yaml.values import parse_non_negative_integer

CHANGE_KEYS: Final = ("did", "change", "role", "old", "new", "contested_after", "members", "signed")

_FORMAT: Final = "ipchain-key-change"
_OWN_SIGNERS: Final = ("old", "new", "recovery")
_SIGNATURE: Final = re.compile(rf"[0-9a-f]{{{2 * SIGNATURE_BYTES}}}", re.ASCII)


def format_change_file(network: str, signed: SignedKeyChange) -> str:
    """Format a key change as a file of its own."""
    change = signed.change
    verb = "replaces" if isinstance(change, RotateKey) else "revokes"
    lines = [
        f"# {change.office} {verb} its {change.role.value} key in the network '{network}'. Nothing here is secret.",
        "# Give this file to the network's administrator.",
        f"{_FORMAT}: 1",
        *format_change_lines(network, signed),
    ]
    return quote_ambiguous_scalars("\n".join(lines) + "\n")


def format_change_lines(network: str, signed: SignedKeyChange) -> Iterator[str]:
    """Yield the YAML lines of a key change."""
    change = signed.change
    yield f"did: {format_did(network, change.office)}"
    yield f"change: {'rotate' if isinstance(change, RotateKey) else 'revoke'}"
    yield f"role: {change.role.value}"
    yield f"old: {change.old.hex()}"
    if isinstance(change, RotateKey):
        yield f"new: {change.new.hex()}"
    elif change.contested_after is not None:
        yield f"contested_after: {change.contested_after}"
    if signed.members:
        yield f"members: [{', '.join(signed.members)}]"
    own_signatures = zip(_OWN_SIGNERS, (signed.by_old, signed.by_new, signed.by_recovery), strict=True)
    all_signatures = (*own_signatures, *sorted(signed.by_others.items()))
    signatures = [f"  {name}: {signature.hex()}" for name, signature in all_signatures if signature]
    yield "signed:" if signatures else "signed: {}"
    yield from signatures


def read_change(path: Path) -> tuple[str, SignedKeyChange]:
    """Read the network and the key change from a file. Raises ScenarioError with every problem, or ComputerError."""
    problems: list[Problem] = []
    file = open_form(
        parse_yaml_tree(read_bounded(path), str(path)), "a change of a key", (_FORMAT, *CHANGE_KEYS), problems
    )
    if file is not None:
        file.value(_FORMAT, parse_format_version)
    parsed = parse_key_change(file) if file is not None else None
    if problems or parsed is None:
        raise ScenarioError(problems)
    return parsed


def parse_key_change(file: Form) -> tuple[str, SignedKeyChange] | None:
    """Parse the network and the key change in a mapping. Return None after reporting a problem."""
    identity = file.value("did", parse_office_did)
    kind = file.value("change", make_choice_parser(("rotate", "revoke")))
    role = file.value("role", make_enum_parser(KeyRole))
    old = file.value("old", parse_public_key)
    new = file.value("new", parse_public_key, needed=kind == "rotate")
    contested_after = file.value("contested_after", parse_non_negative_integer, needed=False)
    offices = (*list_offices_with_file(), *load_st3_offices(), *ALL_INVENTED_CODES)
    members = file.parse_list("members", make_choice_parser(offices)) if file.node.get("members") else ()
    signers = (*_OWN_SIGNERS, *offices)
    signed = file.open_subform("signed", signers)
    if identity is None or kind is None or role is None or old is None or signed is None:
        return None
    network, office = identity
    change: KeyChange = RevokeKey(office, role, old, contested_after)
    if kind == "rotate":
        if new is None:
            return None
        change = RotateKey(office, role, old, new)
    signatures = {name: signed.value(name, _parse_signature, needed=False) or b"" for name in signers}
    return network, state_members(_attach_signatures(change, signatures), map(OfficeId, members))


def state_members(signed: SignedKeyChange, members: Iterable[OfficeId]) -> SignedKeyChange:
    """State among which members the signatures of other offices are counted, if the change has any."""
    return replace(signed, members=tuple(sorted(set(members)))) if signed.by_others else signed


def state_first_members(signed: SignedKeyChange, scenario: Scenario) -> SignedKeyChange:
    """State the scenario's members, unless the change states others or the scenario's law lets all offices revoke."""
    if signed.members or not MEMBERS_REVOKE.is_in_version(scenario.law):
        return signed
    return state_members(signed, scenario.governance.constitution.members)


def _attach_signatures(change: KeyChange, signatures: Mapping[str, bytes]) -> SignedKeyChange:
    others = {
        OfficeId(name): signature for name, signature in signatures.items() if signature and name not in _OWN_SIGNERS
    }
    return SignedKeyChange(change, signatures["old"], signatures["new"], signatures["recovery"], others)


def _parse_signature(text: str) -> bytes | InvalidValue:
    if _SIGNATURE.fullmatch(text):
        return bytes.fromhex(text)
    return InvalidValue("E206", "this is not a signature", f"copy the {2 * SIGNATURE_BYTES} digits again")
