"""The catalogue of Byzantine behaviours, by their names in a scenario.

Behaviours can be combined: each gets the output of the one before.

Not here: their descriptions (the section `behaviours` of the language files), and detection
(`ipchain.office.equivocation_detector`).
"""

from collections.abc import Callable, Iterable, Mapping
from types import MappingProxyType
from typing import Final, Literal

from msgspec import Struct

from ipchain.adversary import equivocation, forgery, timing
from ipchain.adversary.attack_context import AttackContext, OnReceive, OnSend, OnTick, Reply
from ipchain.adversary.blank_signatures import BlankSignatures
from ipchain.adversary.by_type import TYPE_DRIVEN_ATTACKS
from ipchain.adversary.false_certificates import certify_own_vote, find_certificate_types, substitute_old_certificates
from ipchain.adversary.forgery import replace_messages, tamper_with_certificates
from ipchain.adversary.plugin_liar import PluginLiar
from ipchain.adversary.variation import forward_mutated_messages, mutate_own_messages
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import MessageTable, Role
from ipchain.plugins.plugin import Plugin
from ipchain.random_streams import RandomStream

Double = Literal["", "twins", "amnesia"]
"""A second office with the same key: beside the original, or in its place without its safety records."""


class Behaviour(Struct, frozen=True):
    """One Byzantine behaviour, as a set of hooks around an honest office.

    `fits` tests whether a protocol has the messages that the behaviour needs. `says` alters outgoing messages and
    `hears` incoming ones. `adds` makes additional messages once a second, and `answers` in response to a received one.
    """

    fits: Callable[[MessageTable], bool]
    says: OnSend | None = None
    hears: OnReceive | None = None
    adds: OnTick | None = None
    answers: Reply | None = None
    double: Double = ""
    needs_lead: bool = False
    """Whether the behaviour applies only while the office is the leader."""


def _needs_role(*roles: Role) -> Callable[[MessageTable], bool]:
    return lambda message_table: any(kind.role in roles for kind in message_table.kinds.values())


def _needs_choice(*roles: Role) -> Callable[[MessageTable], bool]:
    """Build a test of whether a message in one of these roles carries a choice: a digest, or a yes or no."""
    return lambda message_table: any(kind.role in roles and kind.choice for kind in message_table.kinds.values())


def _has_signed_votes(message_table: MessageTable) -> bool:
    """Return whether votes are signed, so that the protocol has certificates."""
    return any(kind.role == "vote" and kind.signature for kind in message_table.kinds.values())


def _has_signatures(message_table: MessageTable) -> bool:
    return any(kind.signature for kind in message_table.kinds.values())


def _fits_any_protocol(_message_table: MessageTable) -> bool:
    return True


BYZANTINE_BEHAVIOURS: Final[Mapping[str, Behaviour]] = MappingProxyType(
    {
        # ---- the classic attacks ----
        "equivocate": Behaviour(_needs_role("proposal"), says=equivocation.equivocate, needs_lead=True),
        "twins": Behaviour(_fits_any_protocol, double="twins"),
        "double-vote": Behaviour(_needs_choice("vote"), says=equivocation.vote_twice),
        "withhold-votes": Behaviour(_needs_role("vote"), says=timing.withhold("vote")),
        "censor": Behaviour(_fits_any_protocol, hears=timing.censor),
        "forge": Behaviour(_fits_any_protocol, adds=forgery.spread_forged_entry),
        "stale": Behaviour(_fits_any_protocol, says=timing.replay_old_message),
        "campaign-early": Behaviour(
            lambda message_table: message_table.campaign is not None,
            adds=timing.campaign_early,
        ),
        # ---- omission and delay ----
        "silent": Behaviour(_fits_any_protocol, says=timing.drop_all),
        "selective": Behaviour(_fits_any_protocol, says=timing.drop_for_half),
        "withhold-certificates": Behaviour(_needs_role("certificate"), says=timing.withhold("certificate")),
        "just-in-time": Behaviour(_fits_any_protocol, says=timing.delay_until_timeout),
        "trickle": Behaviour(_needs_role("vote"), says=timing.trickle_votes),
        "vote-after-timeout": Behaviour(
            lambda message_table: _needs_role("vote")(message_table) and _needs_role("change")(message_table),
            says=timing.vote_after_timeout,
        ),
        # ---- one wrong field ----
        "wrong-digest": Behaviour(
            _needs_choice("proposal"),
            says=replace_messages(forgery.with_wrong_digest, "proposal"),
            needs_lead=True,
        ),
        "skip-place": Behaviour(
            _needs_role("proposal"),
            says=replace_messages(forgery.with_skipped_height, "proposal"),
            needs_lead=True,
        ),
        "far-future": Behaviour(
            _fits_any_protocol,
            says=replace_messages(forgery.with_far_round, "proposal", "vote", "change"),
        ),
        "nudge": Behaviour(
            _fits_any_protocol,
            says=replace_messages(forgery.with_nudged_number, "proposal", "vote", "change", "checkpoint"),
        ),
        "garbage-signatures": Behaviour(
            _has_signatures,
            says=replace_messages(
                forgery.with_invalid_signature, "proposal", "vote", "change", "checkpoint", sign=False
            ),
        ),
        "false-checkpoint": Behaviour(
            _needs_choice("checkpoint"),
            says=replace_messages(forgery.with_wrong_digest, "checkpoint"),
        ),
        "false-replies": Behaviour(
            _needs_role("reply"),
            says=replace_messages(forgery.with_zero_height, "reply"),
        ),
        # ---- invalid content ----
        "forged-entry": Behaviour(
            _needs_role("proposal"),
            says=replace_messages(forgery.with_forged_entry, "proposal"),
            needs_lead=True,
        ),
        "unreadable-entry": Behaviour(
            _needs_role("proposal"),
            says=replace_messages(forgery.with_unreadable_entry, "proposal"),
            needs_lead=True,
        ),
        "hostile-time": Behaviour(
            _needs_role("proposal"),
            says=replace_messages(forgery.with_future_time, "proposal"),
            needs_lead=True,
        ),
        "oversize": Behaviour(
            _needs_role("proposal"),
            says=replace_messages(forgery.with_oversize_batch, "proposal"),
            needs_lead=True,
        ),
        "false-ledger": Behaviour(
            _needs_role("repair"),
            says=replace_messages(lambda context, _kind, message: context.make_conflicting_message(message), "repair"),
        ),
        # ---- invalid proofs ----
        "forge-certificates": Behaviour(
            _has_signed_votes,
            says=replace_messages(
                tamper_with_certificates(forgery.forge_all_signers), "proposal", "change", "certificate", "repair"
            ),
        ),
        "repeat-signer": Behaviour(
            _has_signed_votes,
            says=replace_messages(
                tamper_with_certificates(forgery.repeat_first_signer), "proposal", "change", "certificate", "repair"
            ),
        ),
        "false-proof": Behaviour(
            _has_signed_votes,
            says=replace_messages(tamper_with_certificates(forgery.change_certified_digest), "proposal", "change"),
        ),
        "nudge-certificates": Behaviour(
            _has_signed_votes,
            says=forgery.nudge_certificates,
            answers=forgery.reflect_certificates,
        ),
        "vary": Behaviour(
            _has_signed_votes,
            says=mutate_own_messages,
            answers=forward_mutated_messages,
        ),
        "false-votes": Behaviour(
            lambda message_table: any(any(find_certificate_types(message_table, kind)) for kind in message_table.kinds),
            says=certify_own_vote,
        ),
        "old-proof": Behaviour(
            lambda message_table: _has_signed_votes(message_table) and _needs_role("change")(message_table),
            says=substitute_old_certificates,
        ),
        "thin-proof": Behaviour(
            _has_signed_votes,
            says=replace_messages(forgery.with_thin_quorum, "proposal", "certificate"),
        ),
        "no-proof": Behaviour(
            lambda message_table: any(kind.bare for kind in message_table.kinds.values()),
            says=replace_messages(forgery.without_proof, "proposal", "change"),
        ),
        "accuse": Behaviour(
            lambda message_table: bool(message_table.questions),
            adds=forgery.accuse,
        ),
        # ---- ignoring turns and earlier votes ----
        "out-of-turn": Behaviour(
            _needs_role("proposal"),
            hears=timing.remember_proposal,
            adds=timing.propose_out_of_turn,
        ),
        "amnesia": Behaviour(_has_signed_votes, double="amnesia"),
        "agree-with-all": Behaviour(
            _needs_choice("vote"),
            says=equivocation.drop_own_votes,
            answers=equivocation.agree_with_all,
        ),
    }
)
"""Every built-in behaviour."""


def is_possible_under(behaviour: str, model: str) -> bool:
    """Return whether an office can have this behaviour under the consensus model."""
    table = MODELS[model].message_table
    return BYZANTINE_BEHAVIOURS[behaviour].fits(table) or (not table.kinds and behaviour in TYPE_DRIVEN_ATTACKS)


def build_behaviours(
    context: AttackContext, seed: int, protocol: Plugin | None, liars: Iterable[Plugin], blanks: BlankSignatures | None
) -> Mapping[str, Behaviour]:
    """Build the behaviours that one office can have, including those of the user's plugins in `liars`.

    `blanks` is given if the protocol has no message table. The behaviours derived from message types then replace the
    built-in ones of the same name.
    """

    def make_rng(name: str) -> RandomStream:
        return RandomStream(seed, f"adversary:{context.me}:{name}:{context.honest.height}")

    behaviours = dict(BYZANTINE_BEHAVIOURS)
    if blanks is not None:
        for name, make_attack in TYPE_DRIVEN_ATTACKS.items():
            attack = make_attack(context, blanks, make_rng(name))
            behaviours[name] = Behaviour(
                _fits_any_protocol, says=attack.says, hears=attack.hears, answers=attack.answers
            )
    for plugin in liars:
        plugin_attack = PluginLiar(plugin, protocol, context, blanks, make_rng(plugin.name))
        behaviours[plugin.name] = Behaviour(_fits_any_protocol, says=plugin_attack.says, answers=plugin_attack.answers)
    return behaviours
