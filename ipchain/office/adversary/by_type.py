"""Byzantine behaviours for a protocol that a user supplies as a plugin, derived from the types of its messages.

Such a protocol has no message table. Its votes are recognised by their types, and its round is read from its `status`.
`ipchain.office.adversary.message_parts` splits a message into its *proofs* (lists and optional fields) and its *claim*
(the rest). A *plain* message has no batch, digest, signature or list.

Every behaviour has its own random stream, so the shrinker can remove one without changing the others.
Source: Winter and others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", OOPSLA 2023.

Not here: how a message is altered (`ipchain.office.adversary.forger`).
"""

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, Final, NamedTuple

from ipchain.consensus.core import Message
from ipchain.consensus.plugin_core import wire_types
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.ledger.block import Batch
from ipchain.office.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.office.adversary.blank_signatures import BlankSignatures
from ipchain.office.adversary.forger import (
    Forger,
    align_proof_numbers,
    clear_optional_fields,
    copy_numbers,
    find_claimed_batch,
    has_locks,
    list_batches,
)
from ipchain.office.adversary.message_parts import (
    FieldPath,
    find_claim_values,
    find_proofs,
    find_vote_types,
    is_decodable,
    is_plain_message_type,
    list_parts,
    walk,
    with_part,
)

Outbox = Sequence[OutgoingMessage]

_MAX_PHASES: Final = 4
_MAX_TEMPLATES: Final = 12
_ATTEMPTS_WITH_LOCKS: Final = 12


class TypeDrivenAttack:
    """The base of one behaviour of one office. By itself, it only echoes the votes for batches that it has forged.

    `on_send`, `on_receive` and `on_reply` are the hooks of a `ByzantineBehaviour`. `rng` is its own random stream.
    """

    handles_plain_messages = False
    """Whether the behaviour also handles plain messages. Most messages are plain."""

    def __init__(self, context: AttackContext, blanks: BlankSignatures, rng: RandomStream) -> None:
        assert isinstance(context.settings, PluginSettings)
        self.context = context
        self.rng = rng
        self.forger = Forger(context, blanks, rng)
        self.timeout_us = context.message_table.leader_timeout_us(context.settings)
        self._wire_types = wire_types(context.settings.plugin)
        self.plain_types = set(filter(is_plain_message_type, self._wire_types))
        self._handled_types = self._wire_types.keys() - (set() if self.handles_plain_messages else self.plain_types)
        self.vote_types = find_vote_types(tuple(self._wire_types))
        self._recent_claims: deque[tuple[object, ...]] = deque(maxlen=16)

    def on_send(self, _context: AttackContext, now: Micros, outbox: Outbox) -> Outbox:
        """Alter an outgoing message of the protocol (`OnSend`). Other behaviours' forgeries pass unchanged."""
        honest_copies = [outgoing for outgoing in outbox if not outgoing.is_forged]
        body = self._unwrap(honest_copies[0].message) if honest_copies else None
        if body is None:
            return outbox

        replacements = self.replace_outgoing(now, body, honest_copies)
        if replacements is honest_copies:
            return outbox
        return [*(outgoing for outgoing in outbox if outgoing.is_forged), *replacements]

    def on_receive(self, _context: AttackContext, _sender: OfficeId, message: Message) -> Message | None:
        """Drop an incoming vote while the behaviour ignores votes (`OnReceive`)."""
        return None if self.is_ignoring_votes() and type(self._unwrap(message)) in self.vote_types else message

    def on_reply(self, _context: AttackContext, sender: OfficeId, message: Message) -> Outbox:
        """Respond to a message from an honest office (`OnReply`)."""
        body = self._unwrap(message)
        if body is None or sender in self.context.byzantine_offices:
            return ()
        forged_digests = self.forger.forged_digests
        if forged_digests and type(body) in self.vote_types and _names_any_batch(body, forged_digests):
            return self.echo_as_own(sender, body)
        return self.build_replies(sender, body)

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Return what to send in place of the copies of one message. Subclasses override this."""
        return outbox

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Return what to send in response to an honest office's message. Subclasses override this."""
        return ()

    def is_ignoring_votes(self) -> bool:
        """Return whether incoming votes must be hidden from the wrapped honest office."""
        return False

    def remember_if_new(self, message: Any) -> bool:
        """Remember the message's claim, and return whether it was not among the recent ones."""
        claim = self.forger.extract_anonymous_claim(message)
        if claim in self._recent_claims:
            return False
        self._recent_claims.append(claim)
        return True

    def echo_as_own(self, sender: OfficeId, message: Any) -> Outbox:
        """Broadcast another office's message as this office's own, unless its claim was seen recently."""
        if not self.remember_if_new(message):
            return ()
        return self.address_forgery(self.forger.adopt_as_own(message, sender), self.context.other_offices)

    def address_forgery(self, forgery: Any, receivers: Iterable[OfficeId], after_us: Micros = 0) -> Outbox:
        """Address the forgery to these offices. Send nothing if they could not decode it."""
        if not is_decodable(forgery):
            return ()
        message = self._wire_types[type(forgery)](forgery)
        return [OutgoingMessage(receiver, message, after_us, is_forged=True) for receiver in receivers]

    def pick_receivers(self, offices: Sequence[OfficeId]) -> Sequence[OfficeId]:
        """Pick receivers at random: any subset, the half that all Byzantine offices deceive, or all."""
        variant = self.rng.below(4)
        if variant == 0:
            return self.rng.sample(offices, self.rng.between(1, len(offices)))
        if variant == 1:
            return [office for office in offices if self.context.receives_conflicting(office)]
        return list(offices)

    def _unwrap(self, message: Message) -> Any:
        """Return the plugin's message inside a wire message, or None if this behaviour does not handle its type."""
        body = getattr(message, "body", None)
        return body if type(body) in self._handled_types else None


def _names_any_batch(message: object, digests: set[bytes]) -> bool:
    """Return whether the message contains one of these digests, or a batch that has one."""
    for _, part in walk(message):
        if type(part) is Batch and part.digest in digests:
            return True
        if type(part) is bytes and part in digests:
            return True
    return False


class ForgeryAttack(TypeDrivenAttack):
    """Sends forgeries ahead of its messages. The genuine message follows, so that the office stays in the protocol."""

    def __init__(self, change: Callable[[Forger, Any], Any], *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._change = change

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Send up to three forgeries before a message with a proof, and at most one before any other.

        A new proposal that carries locks is rare and has many checks to pass, so it gets more.
        """
        if type(message) in self.plain_types and self.rng.happens(7, 8):
            return outbox
        if has_locks(message) and self.remember_if_new(message):
            attempts = _ATTEMPTS_WITH_LOCKS
        else:
            attempts = self.rng.below(4 if _has_proof(message) else 2)

        receivers = [outgoing.to for outgoing in outbox]
        forgeries = [forgery for _ in range(attempts) for forgery in self.forge(message, receivers)]
        if not forgeries:
            return outbox

        deceived_offices = {forgery.to for forgery in forgeries}
        genuine_copies = []
        for outgoing in outbox:
            needs_delay = outgoing.to in deceived_offices and not outgoing.delay_us
            genuine_copies.append(outgoing._replace(delay_us=self.timeout_us // 20) if needs_delay else outgoing)
        return [*forgeries, *genuine_copies]

    def forge(self, message: Any, receivers: Sequence[OfficeId]) -> Outbox:
        """Alter the message, often with another batch too, sign it again, and address it to some of the receivers."""
        forger = self.forger
        forgery = self._change(forger, message)
        if forgery is message:
            return ()

        # A forgery with the genuine batch does no harm, and whoever accepts it ignores the next.
        has_genuine_batch = list_batches(forgery)[:1] == list_batches(message)[:1]
        if has_genuine_batch and (has_locks(message) or self.rng.happens(3, 4)):
            forgery = forger.with_other_batch(forgery)
        for extra_change in (forger.with_later_lock, forger.with_shuffled_lists, align_proof_numbers):
            if self.rng.happens(1, 3):
                forgery = extra_change(forgery)
        return self.address_forgery(forger.sign(forgery), self.pick_receivers(receivers))


class MutationAttack(ForgeryAttack):
    """Also forges some of the messages that it receives, as its own or in their sender's name."""

    handles_plain_messages = True

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Sometimes forward the message, unchanged or forged. Do so rarely for a vote or a plain message."""
        is_frequent = type(message) in self.plain_types or type(message) in self.vote_types
        if not self.rng.happens(1, 32 if is_frequent else 3):
            return ()

        variant = self.rng.below(4)
        if variant == 0:
            return self.address_forgery(message, self.pick_receivers(self.context.other_offices))
        if variant == 1:
            return self.forge(message, self.context.other_offices)
        return self.forge(self.forger.adopt_as_own(message, sender), self.context.other_offices)


class ThinProofAttack(ForgeryAttack):
    """Drops votes from its proofs. It also sends each voter a decision that rests on the votes so far and its own."""

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(Forger.with_thin_proof, *base_arguments)
        self._last_decision: Any = None
        self._batch: Batch | None = None
        self._votes_by_claim: dict[tuple[object, ...], dict[OfficeId, Any]] = {}
        """The votes received since the latest batch."""
        self._first_sender_by_decision: dict[tuple[object, ...], OfficeId] = {}

    def on_receive(self, _context: AttackContext, sender: OfficeId, message: Message) -> Message | None:
        """Drop a decision that only one office has sent, so that this office carries on with the others."""
        body = self._unwrap(message)
        if not _is_decision(body):
            return message
        first_sender = self._first_sender_by_decision.setdefault(self.forger.extract_anonymous_claim(body), sender)
        return None if sender == first_sender else message

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Answer a vote with a premature decision, modelled on the last decision that was received."""
        if _is_decision(message):
            self._last_decision = message
        else:
            batch = find_claimed_batch(message)
            if batch and batch != self._batch:
                self._batch = batch
                self._votes_by_claim = {}
        if self._last_decision is None or self._batch is None or type(message) not in self.vote_types:
            return ()

        votes = self._votes_by_claim.setdefault(self.forger.extract_anonymous_claim(message), {})
        if sender in votes:
            return ()
        votes[sender] = message
        votes[self.context.me] = self.forger.adopt_as_own(message, sender)
        decision = self.forger.build_decision(self._last_decision, self._batch, votes)
        return self.address_forgery(self.forger.sign(decision), (sender,))


class BorrowedProofAttack(ForgeryAttack):
    """Attaches the proofs of other messages. At about half of the heights, it also hides its newest lock."""

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(Forger.with_borrowed_proof, *base_arguments)
        self._height = -1
        self._hides_newest_lock = False
        self._sent_proofs: dict[type, list[Any]] = {}
        """By message type, the proofs that the honest office attached at this height."""

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Send forgeries first, or replace the message with one that has the previous proofs of its type."""
        self.forger.remember_proofs(message)
        if self._height != self.context.honest_office.height:
            self._height = self.context.honest_office.height
            self._hides_newest_lock = self.rng.happens(1, 2)
            self._sent_proofs = {}
        if not self._hides_newest_lock or find_claimed_batch(message) or not _has_proof(message):
            return super().replace_outgoing(now, message, outbox)

        current_proofs = tuple(find_proofs(message))
        history = self._sent_proofs.setdefault(type(message), [])
        if current_proofs not in history:
            history.append(current_proofs)

        forgery = clear_optional_fields(message)
        empty_proofs = [(path, ()) for path, proof in find_proofs(forgery) if proof]
        older_proofs = history[-2] if len(history) > 1 else empty_proofs
        for path, proof in older_proofs:
            forgery = with_part(forgery, path, proof)
        return self.address_forgery(self.forger.sign(forgery), [outgoing.to for outgoing in outbox]) or outbox

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Remember the message's proofs, and send nothing."""
        self.forger.remember_proofs(message)
        return ()


class ReplayAttack(TypeDrivenAttack):
    """Replays old messages, its own and others': unchanged, with another batch, or for the current height."""

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._history_by_type: dict[type, deque[tuple[Height, Any]]] = {}

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Send old messages along with the new one."""
        replays = self.build_replies(self.context.me, message)
        return [*replays, *outbox] if replays else outbox

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Replay one old message of each type at a round change, and rarely at other times."""
        same_type = self._history_by_type.setdefault(type(message), deque(maxlen=20))
        is_new = all(message != old_message for _, old_message in same_type)
        if is_new:
            same_type.append((self.context.honest_office.height, message))
        replays_every_type = _is_round_change(message) and (is_new or self.rng.happens(1, 4))

        replays: list[OutgoingMessage] = []
        for history in self._history_by_type.values():
            if replays_every_type or self.rng.happens(1, 32):
                replays += self._replay_one(history)
        return replays

    def _replay_one(self, history: Sequence[tuple[Height, Any]]) -> Outbox:
        """Replay one of these messages, preferring recent ones."""
        rng = self.rng
        window = rng.choose((1, min(3, len(history)), len(history)))
        old_height, original = history[-1 - rng.below(window)]

        message = original
        if rng.happens(1, 2):
            message = _move_to_height(original, old_height + 1, self.context.honest_office.height + 1)
        if message is not original and rng.happens(1, 2):
            message = align_proof_numbers(message)
        if rng.happens(3, 4):
            message = self.forger.with_other_batch(message)
        if message is not original:
            message = self.forger.sign(message)
        return self.address_forgery(message, self.pick_receivers(self.context.other_offices))


def _has_proof(message: Any) -> bool:
    return any(proof for _, proof in find_proofs(message))


def _is_round_change(message: Any) -> bool:
    """Return whether the message has a field for a proof and proposes no batch, as a call for a new round does."""
    return any(find_proofs(message)) and not find_claimed_batch(message)


def _is_decision(message: Any) -> bool:
    """Return whether the message has a batch, and a proof whose items have no proofs of their own."""
    proof_items = [item for _, proof in find_proofs(message) for item in list_parts(proof)]
    if not proof_items or not find_claimed_batch(message):
        return False
    return not any(any(find_proofs(item)) for item in proof_items)


def _find_height_field(message: Any, height: Height) -> FieldPath | None:
    """Find the first number in the message's claim that equals this height."""
    return next((path for path, value in find_claim_values(message) if type(value) is int and value == height), None)


def _move_to_height(message: Any, old_height: Height, new_height: Height) -> Any:
    path = _find_height_field(message, old_height)
    if path is None or old_height == new_height:
        return message
    return with_part(message, path, new_height)


class _ProposalTemplate(NamedTuple):
    """A received proposal, rewritten as this office's own. `part_count` counts its nested values."""

    part_count: int
    height: Height
    proposal: Any


class OutOfTurnAttack(TypeDrivenAttack):
    """Proposes out of turn by copying others: an empty batch before the leader, and another batch for later rounds."""

    handles_plain_messages = True

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._height: Height = 0
        self._templates: dict[tuple[object, ...], _ProposalTemplate] = {}
        """For each message type and round, the smallest message that has a batch."""

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Propose for the later rounds when a new proposal arrives, and for the next heights when one begins."""
        height = self.context.honest_office.height + 1
        forgeries: list[OutgoingMessage] = []

        is_proposal = type(message) not in self.plain_types and find_claimed_batch(message)
        height_path = _find_height_field(message, height) if is_proposal else None
        if height_path and self.remember_if_new(message):
            own_proposal = self.forger.adopt_as_own(message, sender)
            # Any other number in the claim may be the round.
            rounds = {
                path: value for path, value in find_claim_values(message) if type(value) is int and path != height_path
            }
            if self.rng.happens(1, 2):
                forgeries += self._propose_for_later_rounds(own_proposal, rounds, height)
            size = sum(1 for _ in walk(message))
            self._keep_template((type(message), *rounds.values()), _ProposalTemplate(size, height, own_proposal))

        if height != self._height:
            self._height = height
            forgeries += self._propose_for_next_heights()
        return forgeries

    def _keep_template(self, key: tuple[object, ...], template: _ProposalTemplate) -> None:
        if key in self._templates:
            if template.part_count <= self._templates[key].part_count:
                self._templates[key] = template
        elif len(self._templates) < _MAX_TEMPLATES:
            self._templates[key] = template

    def _propose_for_later_rounds(
        self, proposal: Any, rounds: Mapping[FieldPath, int], height: Height
    ) -> Iterator[OutgoingMessage]:
        """Try every round, as the office cannot know which it leads. Leave the current round time to decide first."""
        offsets = range(1, len(self.context.other_offices) + 1)
        renumbered = [
            with_part(proposal, path, number + offset) for path, number in rounds.items() for offset in offsets
        ]
        reused = [
            _move_to_height(template.proposal, template.height, height)
            for template in self._templates.values()
            if type(template.proposal) is type(proposal)
        ]
        for candidate in (*renumbered, *reused):
            forgery = self.forger.sign(self.forger.with_other_batch(candidate))
            yield from self.address_forgery(forgery, self.context.other_offices, self.timeout_us // 8)

    def _propose_for_next_heights(self) -> Iterator[OutgoingMessage]:
        """Propose an empty batch for this height and the next, after half of the block interval."""
        delay_us = self.context.settings.block_interval_us // 2
        largest_first = sorted(self._templates.values(), key=lambda template: -template.part_count)
        smallest_by_type = {type(template.proposal): template for template in largest_first}

        for _, old_height, proposal in smallest_by_type.values():
            empty_proposal = self.forger.with_batch(
                proposal, lambda batch: Batch(self.context.me, batch.proposed_at, ())
            )
            for new_height in (self._height, self._height + 1):
                forgery = self.forger.sign(_move_to_height(empty_proposal, old_height, new_height))
                yield from self.address_forgery(forgery, self.context.other_offices, delay_us)


class AgreeWithAllAttack(TypeDrivenAttack):
    """Echoes every vote and every round change as its own."""

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Broadcast a received vote or round change as this office's own."""
        if type(message) in self.vote_types or _is_round_change(message):
            return self.echo_as_own(sender, message)
        return ()


class FalseVotesAttack(TypeDrivenAttack):
    """At each height, shows one office a quorum that does not exist."""

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._height = -1
        self._victim = self.context.me

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Send the victim each vote as another type with the same signature, and echo its own vote in many names."""
        if type(message) not in self.vote_types:
            return ()
        if self._height != self.context.honest_office.height:
            self._height = self.context.honest_office.height
            self._victim = self.rng.choose(self.context.other_offices)

        forgeries = [
            other_type(*list_parts(message))
            for other_type in self._wire_types
            if other_type is not type(message)
            and getattr(other_type, "__struct_fields__", ()) == message.__struct_fields__
        ]
        if sender == self._victim and self.remember_if_new(message):
            own_vote = self.forger.adopt_as_own(message, sender)
            forgeries += map(self.forger.sign, self.forger.multiply_vote(own_vote))
        return [outgoing for forgery in forgeries for outgoing in self.address_forgery(forgery, (self._victim,))]


class EarlyCampaignAttack(TypeDrivenAttack):
    """Answers every proposal and every round change with a call for the round after it."""

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._last_round_change: Any = None

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Treat the office's own messages like received ones."""
        round_changes = self.build_replies(self.context.me, message)
        return [*outbox, *round_changes] if round_changes else outbox

    def build_replies(self, sender: OfficeId, message: Any) -> Outbox:
        """Broadcast the last round change that was seen, with this message's height and its other numbers plus one."""
        if _is_round_change(message):
            self._last_round_change = clear_optional_fields(self.forger.adopt_as_own(message, sender))
        height_path = _find_height_field(message, self.context.honest_office.height + 1)
        is_trigger = height_path is not None and (find_claimed_batch(message) or _is_round_change(message))
        if self._last_round_change is None or not is_trigger or not self.remember_if_new(message):
            return ()

        next_round_message = message
        for path, value in find_claim_values(message):
            if type(value) is int and path != height_path:
                next_round_message = with_part(next_round_message, path, value + 1)
        round_change = copy_numbers(self._last_round_change, next_round_message)
        return self.address_forgery(self.forger.sign(round_change), self.context.other_offices)


class WithholdCertificatesAttack(TypeDrivenAttack):
    """Helps no other office to catch up."""

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Drop a message that carries an already decided batch together with its height."""
        batch = find_claimed_batch(message)
        if not batch:
            return outbox
        ledger = self.context.honest_office.decisions
        for _, value in find_claim_values(message):
            if type(value) is int and 1 <= value <= ledger.height and ledger.decision(value)[0] == batch:
                return ()
        return outbox


class WithholdVotesAttack(TypeDrivenAttack):
    """In the first rounds of a height, withholds its votes from some phase on, and does not decide itself.

    Offices that need its vote then change the round, while others may have locked or decided.
    """

    def __init__(self, *base_arguments: Any) -> None:
        super().__init__(*base_arguments)
        self._phase_count = len(self.vote_types)
        self._height_and_round = (-1, 0)
        self._give_up_at_us: Micros = 0
        self._votes_in_round: list[Any] = []
        self._vote_allowances: list[int] = []
        """How many votes it lets through in this round and in each following one. Empty means all."""
        self._denied_offices: Sequence[OfficeId] = ()

    def replace_outgoing(self, now: Micros, message: Any, outbox: Outbox) -> Outbox:
        """Withhold a vote from some or all offices once this round's allowance is used up."""
        is_vote = type(message) in self.vote_types
        if is_vote and not self._is_same_round():
            self._begin_round(now)
        if self._vote_allowances and now > self._give_up_at_us and self._is_same_round():
            self._vote_allowances = []
        if not is_vote:
            return outbox

        if message not in self._votes_in_round:
            self._votes_in_round.append(message)
            self._phase_count = max(self._phase_count, min(len(self._votes_in_round), _MAX_PHASES))
        if not self._vote_allowances or self._votes_in_round.index(message) < self._vote_allowances[0]:
            return outbox
        return [outgoing for outgoing in outbox if outgoing.to not in self._denied_offices]

    def _begin_round(self, now: Micros) -> None:
        honest = self.context.honest_office
        is_same_height = self._height_and_round[0] == honest.height
        self._vote_allowances = self._vote_allowances[1:] if is_same_height else self._draw_allowances()
        self._height_and_round = (honest.height, honest.status.round)
        self._give_up_at_us = now + 2 * self.timeout_us
        self._votes_in_round = []
        self._denied_offices = (
            self.context.other_offices if self.rng.happens(2, 3) else self.pick_receivers(self.context.other_offices)
        )

    def _draw_allowances(self) -> list[int]:
        phase_count = max(1, self._phase_count)
        round_count = self.rng.between(0, 3)
        one_phase_further_each_round = list(range(phase_count))
        all_but_last_vote = [phase_count - 1] * max(1, round_count - 1)
        random_phases = [self.rng.below(phase_count) for _ in range(round_count)]
        return self.rng.choose((one_phase_further_each_round, all_but_last_vote, random_phases))

    def is_ignoring_votes(self) -> bool:
        """Return whether the office has cast its last vote in a round that it stalls."""
        return bool(self._vote_allowances) and len(self._votes_in_round) >= self._phase_count and self._is_same_round()

    def _is_same_round(self) -> bool:
        honest = self.context.honest_office
        return self._height_and_round == (honest.height, honest.status.round)


TYPE_DRIVEN_ATTACKS: Final[Mapping[str, Callable[[AttackContext, BlankSignatures, RandomStream], TypeDrivenAttack]]] = {
    "withhold-votes": WithholdVotesAttack,
    "false-proof": BorrowedProofAttack,
    "equivocate": partial(ForgeryAttack, Forger.with_other_batch),
    "agree-with-all": AgreeWithAllAttack,
    "garbage-signatures": partial(ForgeryAttack, Forger.with_garbled_signature),
    "no-proof": partial(ForgeryAttack, Forger.without_proof),
    "thin-proof": ThinProofAttack,
    "repeat-signer": partial(ForgeryAttack, Forger.with_repeated_signer),
    "forge-certificates": partial(ForgeryAttack, Forger.with_forged_signers),
    "forged-entry": partial(ForgeryAttack, Forger.with_forged_entry),
    "vary": partial(MutationAttack, Forger.with_changed_field),
    "nudge-certificates": partial(MutationAttack, Forger.with_changed_proof),
    "false-votes": FalseVotesAttack,
    "campaign-early": EarlyCampaignAttack,
    "stale": ReplayAttack,
    "out-of-turn": OutOfTurnAttack,
    "withhold-certificates": WithholdCertificatesAttack,
}
"""The behaviours by their names in a scenario, in the order in which a randomly drawn attacker applies them."""
