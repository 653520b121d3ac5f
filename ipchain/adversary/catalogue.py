"""Every Byzantine behaviour, by its name in a scenario.

Behaviours can be combined: each gets the output of the one before.

Not here: detection (`ipchain.office.equivocation_detector`).
"""

from collections.abc import Callable, Mapping
from types import MappingProxyType
from typing import Final, Literal

from msgspec import Struct

from ipchain.adversary import equivocation as two_faces
from ipchain.adversary import forgery as false_batches
from ipchain.adversary import forgery as false_proofs
from ipchain.adversary import forgery as false_words
from ipchain.adversary import timing as lateness
from ipchain.adversary import timing as silence
from ipchain.adversary import timing as usurpation
from ipchain.adversary.attack_context import OnReceive, OnSend, OnTick, Reply
from ipchain.adversary.forgery import accuse, instead, spread_forged_entry, tampered
from ipchain.adversary.variation import vary_others, vary_own
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import MessageTable, Role
from ipchain.structs import replaceable

Double = Literal["", "twins", "amnesia"]
"""A second office with the same key: beside the original, or in its place without its safety records."""


@replaceable
class Behaviour(Struct, frozen=True):
    """One Byzantine behaviour. `fits` says whether a protocol has the messages that it needs."""

    meaning: str
    fits: Callable[[MessageTable], bool]
    says: OnSend | None = None
    hears: OnReceive | None = None
    adds: OnTick | None = None
    answers: Reply | None = None
    double: Double = ""
    needs_lead: bool = False
    """Only a leader can behave like this."""


def _has(*roles: Role) -> Callable[[MessageTable], bool]:
    return lambda message_table: any(kind.role in roles for kind in message_table.kinds.values())


def _chooses(*roles: Role) -> Callable[[MessageTable], bool]:
    """Tests whether the protocol's messages of this use carry a choice."""
    return lambda message_table: any(kind.role in roles and kind.choice for kind in message_table.kinds.values())


def _proves(message_table: MessageTable) -> bool:
    """Votes are signed, so that there are certificates."""
    return any(kind.role == "vote" and kind.signature for kind in message_table.kinds.values())


def _signs(message_table: MessageTable) -> bool:
    return any(kind.signature for kind in message_table.kinds.values())


def _always(_message_table: MessageTable) -> bool:
    return True


DECEITS: Final[Mapping[str, Behaviour]] = MappingProxyType(
    {
        # ---- those that most people mean ----
        "equivocate": Behaviour(
            "it tells different offices different things", _has("proposal"), says=two_faces.equivocate, needs_lead=True
        ),
        "twins": Behaviour("two copies of it run with one key", _always, double="twins"),
        "double-vote": Behaviour("it votes twice", _chooses("vote"), says=two_faces.vote_twice),
        "withhold-votes": Behaviour("it keeps its votes back", _has("vote"), says=silence.withhold("vote")),
        "censor": Behaviour("it leaves some requests out", _always, hears=silence.censor),
        "forge": Behaviour("it signs in the name of others", _always, adds=spread_forged_entry),
        "stale": Behaviour("it repeats old messages", _always, says=lateness.stale),
        "campaign-early": Behaviour(
            "it wants to lead although a leader is there",
            lambda message_table: message_table.campaign is not None,
            adds=usurpation.campaign_early,
        ),
        # ---- saying less, or later ----
        "silent": Behaviour("it hears everything and says nothing", _always, says=silence.silent),
        "selective": Behaviour("it speaks to half of the others only", _always, says=silence.selective),
        "withhold-certificates": Behaviour(
            "it keeps proofs back that others need", _has("certificate"), says=silence.withhold("certificate")
        ),
        "just-in-time": Behaviour(
            "it speaks when the others are about to give up", _always, says=lateness.just_in_time
        ),
        "trickle": Behaviour("its votes reach one office after the other", _has("vote"), says=lateness.trickle),
        "vote-after-timeout": Behaviour(
            "it votes on for a leader it has given up",
            lambda message_table: _has("vote")(message_table) and _has("change")(message_table),
            says=lateness.vote_after_timeout,
        ),
        # ---- one wrong word, properly signed ----
        "wrong-digest": Behaviour(
            "its proposals name another content than they have",
            _chooses("proposal"),
            says=instead(false_words.wrong_digest, "proposal"),
            needs_lead=True,
        ),
        "skip-place": Behaviour(
            "its proposals leave a place on the ledger out",
            _has("proposal"),
            says=instead(false_words.skipped_place, "proposal"),
            needs_lead=True,
        ),
        "far-future": Behaviour(
            "it speaks of rounds that nobody will see",
            _always,
            says=instead(false_words.far_round, "proposal", "vote", "change"),
        ),
        "nudge": Behaviour(
            "one number in what it says is one too many or too few",
            _always,
            says=instead(false_words.nudged, "proposal", "vote", "change", "checkpoint"),
        ),
        "garbage-signatures": Behaviour(
            "what stands under its words is no signature",
            _signs,
            says=instead(false_words.not_signed, "proposal", "vote", "change", "checkpoint", sign=False),
        ),
        "false-checkpoint": Behaviour(
            "it vouches for a state that nobody has", _chooses("checkpoint"),
            says=instead(false_words.wrong_digest, "checkpoint"),
        ),
        "false-replies": Behaviour(
            "it tells readers that the ledger ends long before its end",
            _has("reply"),
            says=instead(false_words.last_place, "reply"),
        ),
        # ---- wrong content ----
        "forged-entry": Behaviour(
            "its proposals have an entry that its office did not sign",
            _has("proposal"),
            says=instead(false_batches.with_forged_entry, "proposal"),
            needs_lead=True,
        ),
        "unreadable-entry": Behaviour(
            "its proposals have an entry that is none",
            _has("proposal"),
            says=instead(false_batches.with_unreadable_entry, "proposal"),
            needs_lead=True,
        ),
        "hostile-time": Behaviour(
            "its proposals bear a time ten years ahead",
            _has("proposal"),
            says=instead(false_batches.from_the_future, "proposal"),
            needs_lead=True,
        ),
        "oversize": Behaviour(
            "its proposals are larger than any may be",
            _has("proposal"),
            says=instead(false_batches.oversize, "proposal"),
            needs_lead=True,
        ),
        "false-ledger": Behaviour(
            "to offices that catch up it gives another ledger",
            _has("repair"),
            says=instead(lambda context, _word, message: context.contrary(message), "repair"),
        ),
        # ---- proofs that prove nothing ----
        "forge-certificates": Behaviour(
            "it shows certificates that nobody else has signed",
            _proves,
            says=instead(tampered(false_proofs.forged), "proposal", "change", "certificate", "repair"),
        ),
        "repeat-signer": Behaviour(
            "it counts one vote as often as votes are needed",
            _proves,
            says=instead(tampered(false_proofs.repeated_signer), "proposal", "change", "certificate", "repair"),
        ),
        "false-proof": Behaviour(
            "its proofs are of something else",
            _proves,
            says=instead(tampered(false_proofs.about_something_else), "proposal", "change"),
        ),
        "nudge-certificates": Behaviour(
            "it changes one number or signer in the proofs that it passes on",
            _proves,
            says=false_proofs.nudge_certificates,
            answers=false_proofs.reflect_certificates,
        ),
        "vary": Behaviour(
            "it sends copies of its own and others' messages with one field changed",
            _proves,
            says=vary_own,
            answers=vary_others,
        ),
        "thin-proof": Behaviour(
            "as a new leader it shows one voice less than it needs",
            _proves,
            says=instead(false_proofs.thinned_new_view, "proposal", "certificate"),
        ),
        "no-proof": Behaviour(
            "it keeps silent about what it has prepared",
            lambda message_table: any(kind.bare for kind in message_table.kinds.values()),
            says=instead(false_proofs.without_proof, "proposal", "change"),
        ),
        "accuse": Behaviour(
            "it accuses an honest office, with evidence that proves nothing",
            lambda message_table: bool(message_table.questions),
            adds=accuse,
        ),
        # ---- out of turn, and out of mind ----
        "out-of-turn": Behaviour(
            "it proposes although another one leads",
            _has("proposal"),
            hears=usurpation.remember_proposal,
            adds=usurpation.propose_out_of_turn,
        ),
        "amnesia": Behaviour("it forgets again and again what it has promised", _proves, double="amnesia"),
        "agree-with-all": Behaviour(
            "it votes for whatever the office votes for that it speaks to",
            _chooses("vote"),
            says=two_faces.keep_own_votes,
            answers=two_faces.agree_with_all,
        ),
    }
)  # fmt: skip
"""The closed list of behaviours."""


def is_possible_under(behaviour: str, model: str) -> bool:
    """True when an office can lie like this under the model."""
    return DECEITS[behaviour].fits(MODELS[model].message_table)
