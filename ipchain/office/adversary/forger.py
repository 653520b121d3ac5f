"""Forges messages for a protocol of which only the types are known.

`ipchain.office.adversary.message_parts` splits such a message into its *proofs* (lists and optional fields) and its
*claim* (the rest). A false proof is useful only for a false claim, so most forgeries also replace the message's batch
of entries. The forger remembers the batches that it has made up, so that the attacker can go on supporting them.

The forger does not know which bytes the protocol signs. It therefore signs with a placeholder, which becomes a valid
signature of whatever it is first verified against (`ipchain.office.adversary.blank_signatures`).

Not here: which message is forged, and who receives it (`ipchain.office.adversary.by_type`).
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from enum import Enum
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import asdict

from ipchain.foundation.encoding import digest
from ipchain.foundation.names import OfficeId, Signature
from ipchain.foundation.random_streams import RandomStream
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.adversary.attack_context import AttackContext, make_conflicting_batch
from ipchain.office.adversary.blank_signatures import BlankSignatures
from ipchain.office.adversary.forgery import MAX_FORGED_NUMBER, make_forged_entry
from ipchain.office.adversary.message_parts import (
    FieldPath,
    find_claim_values,
    find_optional_fields,
    find_proofs,
    is_homogeneous_collection,
    list_parts,
    rewrite_parts,
    walk,
    with_part,
    with_parts,
)

_Scope = Callable[[Any], Iterable[tuple[FieldPath, Any]]]
"""Yields the parts of a message, with their paths, that a change applies to."""

_MAX_REMEMBERED_PROOFS: Final = 40


class Forger:
    """Makes the forgeries of one Byzantine office. A method returns the message itself if it finds nothing to alter."""

    def __init__(self, context: AttackContext, signatures: BlankSignatures, rng: RandomStream) -> None:
        self._context = context
        self._placeholder_signatures = signatures
        self._rng = rng
        self._me = context.me
        self._offices = (context.me, *context.other_offices)
        self._non_members = tuple(OfficeId(office.lower()) for office in self._offices)
        self._remembered_proofs: dict[tuple[type, FieldPath], list[object]] = {}
        self.forged_digests: set[bytes] = set()
        """The digests of the batches that it has put into forgeries."""

    # ---- signatures ------------------------------------------------------------------------------

    def _find_signer(self, value: object) -> OfficeId | None:
        """Find the office that made this signature. Return None if the value is no signature."""
        return self._placeholder_signatures.signer_by_signature.get(value) if type(value) is bytes else None

    def _is_signed_by_another(self, value: object) -> bool:
        if is_homogeneous_collection(value):
            return False
        return any(self._find_signer(part) not in {None, self._me} for part in list_parts(value))

    def _walk_alterable(self, value: object, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Any]]:
        """Yield the parts that can be altered without breaking another office's signature."""
        if not self._is_signed_by_another(value):
            yield path, value
            for index, part in enumerate(list_parts(value)):
                yield from self._walk_alterable(part, (*path, index))

    def sign(self, value: Any) -> Any:
        """Replace this office's signatures with new placeholders, except inside what another office has signed."""
        if self._find_signer(value) == self._me:
            return self._placeholder_signatures.issue_blank(self._me)
        if self._is_signed_by_another(value):
            return value
        return with_parts(value, [self.sign(part) for part in list_parts(value)])

    def adopt_as_own(self, message: Any, sender: OfficeId) -> Any:
        """Replace the sender's name and signature in the message's claim with this office's."""
        for path, value in tuple(find_claim_values(message)):
            if self._find_signer(value) == sender:
                message = with_part(message, path, self._placeholder_signatures.issue_blank(self._me))
            elif value == sender:
                message = with_part(message, path, self._me)
        return message

    def with_garbled_signature(self, message: Any) -> Any:
        """Make one signature invalid: one in the claim if there is any, else one in a proof."""
        signatures = [(path, value) for path, value in find_claim_values(message) if self._find_signer(value)]
        if not signatures:
            signatures = [(path, value) for path, value in walk(message) if self._find_signer(value)]
        if not signatures:
            return message
        path, signature = self._rng.choose(signatures)
        return with_part(message, path, digest(signature) * 2)

    def extract_anonymous_claim(self, message: object) -> tuple[object, ...]:
        """Return the message's type and claim without names and signatures, to compare it across senders."""
        values = (
            value
            for _, value in find_claim_values(message)
            if value not in self._offices and not self._find_signer(value)
        )
        return (type(message), *values)

    # ---- claims ----------------------------------------------------------------------------------

    def with_other_batch(self, message: Any) -> Any:
        """Replace the batch with another valid one: usually one from the message's own proofs, if they have any."""
        batches = list_batches(message)
        alternatives = [batch for batch in batches if batch != batches[0]]
        if alternatives and self._rng.happens(3, 4):
            return self._swap_batch(message, batches[0], self._rng.choose(alternatives), find_claim_values)
        return self.with_batch(message, make_conflicting_batch)

    def with_batch(self, message: Any, change: Callable[[Batch], Batch]) -> Any:
        """Change the batch: only in the claim, wherever this office can sign the change, or everywhere."""
        batches = list_batches(message)
        if not batches:
            return message
        batch = batches[0]

        # A scope that is listed several times is chosen more often.
        scopes: list[_Scope] = [self._walk_alterable, walk]
        if batch is find_claimed_batch(message):
            scopes.append(find_claim_values)
        if has_locks(message):
            scopes += (self._walk_alterable, self._walk_alterable, self._walk_alterable, find_claim_values)
        return self._swap_batch(message, batch, change(batch), self._rng.choose(scopes))

    def with_later_lock(self, message: Any) -> Any:
        """Increase an integer field next to a batch in the proofs, such as the round in which a batch was locked."""
        alterable = dict(self._walk_alterable(message))
        claim = dict(find_claim_values(message))
        lock_paths = {path[:-1] for path, part in alterable.items() if type(part) is Batch and path not in claim}
        number_paths = [path for path, part in alterable.items() if type(part) is int and path[:-1] in lock_paths]
        if not number_paths:
            return message
        path = self._rng.choose(number_paths)
        return with_part(message, path, min(MAX_FORGED_NUMBER, alterable[path] + self._rng.choose((1, 1, 2))))

    def with_forged_entry(self, message: Any) -> Any:
        """Add a forged entry to the batch, or break an entry's signature, which the batch's digest does not cover."""

        def change(batch: Batch) -> Batch:
            entries = list(batch.entries)
            if entries and self._rng.happens(1, 2):
                entries[-1] = SignedTransaction(entries[-1].body, Signature(entries[-1].signature[::-1]))
            else:
                entries.append(make_forged_entry(self._context))
            return Batch(batch.proposer, batch.proposed_at, tuple(entries))

        return self.with_batch(message, change)

    def _swap_batch(self, message: Any, old_batch: Batch, new_batch: Batch, scope: _Scope) -> Any:
        """Replace the batch and its digest in those parts of the message that `scope` yields."""
        self.forged_digests.add(new_batch.digest)
        for path, value in tuple(scope(message)):
            if type(value) in {Batch, bytes} and value in (old_batch, old_batch.digest):
                message = with_part(message, path, new_batch if type(value) is Batch else new_batch.digest)
        return message

    def with_changed_field(self, message: Any) -> Any:
        """Mutate one value at any depth. Outer values are chosen more often."""
        fields = list_parts(message)
        if not fields:
            return message
        index = self._rng.below(len(fields))
        return with_part(message, (index,), self._mutate(fields[index]))

    def with_changed_proof(self, message: Any) -> Any:
        """Mutate one value inside a proof."""
        filled_proofs = [(path, proof) for path, proof in find_proofs(message) if proof]
        if not filled_proofs:
            return message
        path, proof = self._rng.choose(filled_proofs)
        return with_part(message, path, self._mutate(proof))

    def _mutate(self, value: Any) -> Any:
        rng = self._rng
        match value:
            case Enum():
                return rng.choose(list(type(value)))
            case bool():
                return not value
            case int():
                jump = rng.between(2, len(self._offices) + 1)
                offset = rng.choose((-1, 1, 1, jump, -value))
                lower_bound = min(0, value)
                return min(MAX_FORGED_NUMBER, max(lower_bound, value + offset))
            case bytes():
                return digest(value) * 2 if self._find_signer(value) else value[::-1]
            case str():
                return rng.choose(self._offices) if value in self._offices else value + "'"
            case Batch():
                return make_conflicting_batch(value)
            case _:
                return self.with_changed_field(value)

    # ---- proofs ----------------------------------------------------------------------------------

    def without_proof(self, message: Any) -> Any:
        """Empty the message's lists, or set its optional fields to None, or do both."""
        removal = self._rng.choose(("lists", "optional fields", "both"))
        if removal != "lists":
            message = clear_optional_fields(message)
        if removal != "optional fields":
            message = self._change_some_lists(message, lambda _items: ())
        return message

    def with_thin_proof(self, message: Any) -> Any:
        """Shorten the message's lists: by one item, by half, or to this office's own item."""
        variant = self._rng.below(3)

        def shorten(items: Any) -> Any:
            own_first = [self._make_own_item(items), *(item for item in items if not self._is_own(item))]
            lengths = (len(items) - 1, (len(items) + 1) // 2, 1)
            return own_first[: lengths[variant]]

        return self._change_some_lists(message, shorten)

    def with_repeated_signer(self, message: Any) -> Any:
        """Replace every item of the message's lists with this office's own."""
        return self._change_some_lists(message, lambda items: [self._make_own_item(items)] * len(items))

    def with_forged_signers(self, message: Any) -> Any:
        """Fill the lists with an item in the name of each office, or of non-members, all signed by this office."""
        names = self._rng.choose((self._offices, self._offices, self._non_members))
        return self._change_some_lists(message, lambda items: self._copy_under_names(self._make_own_item(items), names))

    def multiply_vote(self, vote: Any) -> list[Any]:
        """Copy this office's vote in the name of every office, of as many non-members, and repeatedly in its own."""
        own_name_repeated = [self._me] * len(self._context.other_offices)
        return self._copy_under_names(vote, (*self._offices, *self._non_members, *own_name_repeated))

    def build_decision(self, template: Any, batch: Batch, votes: Mapping[OfficeId, Any]) -> Any:
        """Build a message like the template for this batch, with lists that consist of these offices' votes."""

        def list_votes(items: Any) -> list[Any]:
            return [self._convert_vote(items[0], office, vote) for office, vote in sorted(votes.items())]

        message = rewrite_parts(template, lambda part: batch if type(part) is Batch else part)
        first_vote = next(iter(votes.values()))
        return _change_lists(copy_numbers(message, first_vote), list_votes)

    def _convert_vote(self, template: Any, voter: OfficeId, vote: Any) -> Any:
        """Give a vote the form of `template`, an item of a proof."""
        if isinstance(template, Struct) and template.__struct_fields__ == vote.__struct_fields__:
            return with_parts(template, list_parts(vote))
        signature = next((value for _, value in find_claim_values(vote) if self._find_signer(value)), b"")

        def replace_signer(part: Any) -> Any:
            if self._find_signer(part):
                return signature
            return voter if part in self._offices else part

        return rewrite_parts(template, replace_signer)

    def _copy_under_names(self, value: Any, names: Sequence[OfficeId]) -> list[Any]:
        return [_rename_office(value, self._me, name) for name in names]

    def with_shuffled_lists(self, message: Any) -> Any:
        """Shuffle the message's lists, whose order may decide between equal locks."""
        return _change_lists(message, lambda items: self._rng.sample(items, len(items)))

    def _change_some_lists(self, message: Any, change: Callable[[Any], Any]) -> Any:
        """Change all outermost lists, or a single list, which may lie inside this office's item of another."""
        lists = [
            (path, part) for path, part in self._walk_alterable(message) if is_homogeneous_collection(part) and part
        ]
        if len(lists) < 2 or self._rng.happens(1, 6):
            return _change_lists(message, change)
        path, items = self._rng.choose(lists)
        return with_part(message, path, _change_lists(items, change))

    def _is_own(self, item: object) -> bool:
        """Return whether this office's name or signature is in the claim of a list item."""
        return any(self._me in (value, self._find_signer(value)) for _, value in find_claim_values(_wrap_item(item)))

    def _make_own_item(self, items: Any) -> Any:
        """Return this office's item of a list, or else the first one under its name, without optional fields."""
        item = next((candidate for candidate in items if self._is_own(candidate)), items[0])
        wrapped_item = _wrap_item(item)
        possible_authors = (self._find_signer(value) or value for _, value in find_claim_values(wrapped_item))
        author = next((name for name in possible_authors if name in self._offices), self._me)
        return clear_optional_fields(self.adopt_as_own(wrapped_item, author)[0])

    def remember_proofs(self, message: object) -> None:
        """Keep the proofs of a message, so that `with_borrowed_proof` can put them into a later one."""
        for path, proof in find_proofs(message):
            history = self._remembered_proofs.setdefault((type(message), path), [])
            if proof != () and proof not in history[-3:]:
                history.append(proof)
                del history[:-_MAX_REMEMBERED_PROOFS]

    def with_borrowed_proof(self, message: Any) -> Any:
        """Replace the proofs of the message, or of a message nested in it, with those of an earlier one of that type.

        Recent proofs are preferred, and often those without optional fields or those for another batch.
        """
        known_types = {message_type for message_type, _ in self._remembered_proofs}
        nested = [(path, part) for path, part in self._walk_alterable(message) if path and type(part) in known_types]
        if nested and self._rng.happens(1, 2):
            path, nested_message = self._rng.choose(nested)
            return with_part(message, path, self.with_borrowed_proof(nested_message))

        window = self._rng.choose((2, 3, 6, _MAX_REMEMBERED_PROOFS))
        age = self._rng.below(window)
        current_batches = list_batches(message)
        preferences: tuple[Callable[[Any], object], ...] = (
            lambda proof: clear_optional_fields(proof) is proof,
            lambda proof: any(batch not in current_batches for batch in list_batches(proof)),
            lambda _proof: True,
        )
        is_preferred = self._rng.choose(preferences)

        for path, current_proof in tuple(find_proofs(message)):
            history = self._remembered_proofs.get((type(message), path), ())
            candidates = [proof for proof in history if proof != current_proof]
            if candidates:
                candidates = list(filter(is_preferred, candidates)) or candidates
                message = with_part(message, path, candidates[-1 - age % len(candidates)])
        return message


def find_claimed_batch(message: object) -> Batch | None:
    """Find the batch in the claim of a message, or return None if the claim has none."""
    return next((value for _, value in find_claim_values(message) if type(value) is Batch), None)


def list_batches(message: object) -> list[Batch]:
    """List all batches in a message, beginning with that of its claim."""
    batches = [part for _, part in walk(message) if type(part) is Batch]
    return sorted(batches, key=lambda batch: batch is not find_claimed_batch(message))


def has_locks(message: object) -> bool:
    """Return whether the message has a batch, and proofs with proofs of their own, as a justified proposal does."""
    proof_items = (item for _, proof in find_proofs(message) for item in list_parts(proof))
    nested_proofs = (proof for item in proof_items for _, proof in find_proofs(item))
    return any(nested_proofs) and find_claimed_batch(message) is not None


def align_proof_numbers(message: Any) -> Any:
    """Copy the message's numbers, such as height and round, into the fields of the same name in its proofs' items."""
    return _change_lists(message, lambda items: [copy_numbers(item, message) for item in items])


def copy_numbers(value: Any, source: Any) -> Any:
    """Copy the integer fields of `source` into the value's fields of the same name."""
    numbers = {name: field for name, field in asdict(source).items() if type(field) is int}
    field_names = getattr(value, "__struct_fields__", ())
    if not field_names:
        return value
    return with_parts(value, [numbers.get(name, getattr(value, name)) for name in field_names])


def clear_optional_fields(value: Any) -> Any:
    """Set every optional field to None, at any depth."""

    def clear_own_fields(part: Any) -> Any:
        optional_indexes = find_optional_fields(part)
        return with_parts(
            part, [None if index in optional_indexes else field for index, field in enumerate(list_parts(part))]
        )

    return rewrite_parts(value, clear_own_fields)


def _wrap_item(item: object) -> tuple[object, None]:
    """Wrap a list item so that `find_claim_values` also finds a bare name or signature.

    That function looks only at the parts of a value. The None keeps the pair from being taken for a list of proofs.
    """
    return item, None


def _change_lists(value: Any, change: Callable[[Any], Any]) -> Any:
    """Apply the change to each outermost list that is not empty."""
    old_parts = list_parts(value)
    if old_parts and is_homogeneous_collection(value):
        return with_parts(value, change(old_parts))
    return with_parts(value, [_change_lists(part, change) for part in old_parts])


def _rename_office(value: Any, old_name: OfficeId, new_name: OfficeId) -> Any:
    return rewrite_parts(value, lambda part: new_name if part == old_name else part)
