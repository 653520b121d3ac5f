"""The title to a right: who owns which share, kept as tokens that can be spent only once.

A token has a number, a version, an owner and an exact fraction. A transfer spends versions: both the assigned share and
the remainder are new versions or new tokens, so no version ever has two owners or is assigned twice. A right has one
title, unless each register keeps its own (`own_register`).
"""

from fractions import Fraction
from functools import lru_cache

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import invariant
from ipchain.foundation.names import PartyId
from ipchain.ledger.interned import interned

FULL_SHARE = Fraction(1)


class ShareToken(Struct, frozen=True, array_like=True):
    """A positive share of a right. The next version of a token's number exists only once this one is spent."""

    number: int
    version: int
    owner: PartyId
    fraction: Fraction


class Title(Struct, frozen=True, array_like=True):
    """The unspent tokens of a right, in order of number. `last_token_number` is the highest number issued so far."""

    tokens: tuple[ShareToken, ...]
    last_token_number: int

    def __post_init__(self) -> None:
        if len(self.tokens) == 1:
            # By far the most common title: one owner of the whole.
            fraction = self.tokens[0].fraction
            invariant(
                fraction is FULL_SHARE or fraction == FULL_SHARE, "title.shares-add-up-to-one", tokens=self.tokens
            )
            return
        total = sum((token.fraction for token in self.tokens), Fraction())
        invariant(total == FULL_SHARE, "title.shares-add-up-to-one", total=total, tokens=self.tokens)
        for token in self.tokens:
            invariant(token.fraction > 0, "title.no-empty-share", token=token)
        numbers = {token.number for token in self.tokens}
        invariant(len(numbers) == len(self.tokens), "title.one-version-live", tokens=self.tokens)

    def share_of(self, party: PartyId) -> Fraction:
        """Return the party's total share, which is 0 if it is no owner."""
        return sum((token.fraction for token in self.tokens if token.owner == party), Fraction())

    def list_owners(self) -> tuple[tuple[str, int, int], ...]:
        """List (party, numerator, denominator) for each owner, in the order of their first tokens."""
        if len(self.tokens) == 1:
            return interned(((self.tokens[0].owner, 1, 1),))
        shares: dict[PartyId, Fraction] = {}
        for token in self.tokens:
            shares[token.owner] = shares.get(token.owner, Fraction()) + token.fraction
        return tuple((owner, share.numerator, share.denominator) for owner, share in shares.items())


@lru_cache(maxsize=1024)
def build_sole_title(owner: PartyId) -> Title:
    """Return the title of a sole owner. It is cached, so that all filings of a party share one object."""
    return Title((ShareToken(1, 1, owner, FULL_SHARE),), last_token_number=1)


def give_whole_title(title: Title, party: PartyId) -> Title:
    """Return the title after a decision that this party owns all of it."""
    tokens = tuple(replace(token, version=token.version + 1, owner=party) for token in title.tokens)
    return replace(title, tokens=tokens)


def transfer_share(title: Title, assignor: PartyId, assignee: PartyId, share: Fraction) -> Title | None:
    """Return the title after the assignment of a share, or None if the assignor does not own that much.

    `share` is a fraction of the whole right, with 0 < share <= 1. The assignor's tokens are spent in order of number.
    """
    if title.share_of(assignor) < share:
        return None

    outstanding = share
    tokens: list[ShareToken] = []
    issued = title.last_token_number
    for token in title.tokens:
        if token.owner != assignor or not outstanding:
            tokens.append(token)
        elif token.fraction <= outstanding:
            outstanding -= token.fraction
            tokens.append(replace(token, version=token.version + 1, owner=assignee))
        else:
            issued += 1
            tokens.append(replace(token, version=token.version + 1, fraction=token.fraction - outstanding))
            tokens.append(ShareToken(issued, 1, assignee, outstanding))
            outstanding = Fraction()

    tokens.sort(key=lambda token: token.number)
    return Title(tuple(tokens), issued)
