"""Suggest the known word that the author probably meant.

Synonyms come first, because spelling does not lead from `sell` to `assign`. Then `difflib` compares spellings,
ignoring case, spaces and underscores.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from difflib import SequenceMatcher, get_close_matches
from types import MappingProxyType
from typing import Final

from ipchain.vocabulary import list_ids_in_any_scope

SYNONYMS: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {
        "licence": ("license", "licensees"),
        "licensing": ("license",),
        "apply": ("register",),
        "application": ("register",),
        "designate": ("extend",),
        "transform": ("transforms",),
        "transformation": ("transforms",),
        "holidays": ("closed",),
        "closing_days": ("closed",),
        "via": ("route",),
        "backdate": ("received_on",),
        "recordal": ("record",),
        "object": ("oppose",),
        "certificate": ("certify", "certificate_of"),
        "check": ("verify",),
        "secret": ("confidential",),
        "encrypted": ("confidential",),
        **dict.fromkeys(("reveal", "retrieve", "fetch"), ("disclose",)),
        **dict.fromkeys(("author-right", "software", "book"), ("work",)),
        **dict.fromkeys(("know-how", "knowhow", "business-secret"), ("secret",)),
        **dict.fromkeys(("timestamp", "time-stamp", "stamp", "notarise", "anchor"), ("deposit", "document")),
        **dict.fromkeys(("delete", "erasure", "forget", "purge"), ("erase",)),
        **dict.fromkeys(("defer", "deferment", "embargo"), ("release",)),
        "access-code": ("code",),
        "lapse": ("surrender",),
        "withdraw": ("surrender",),
        "block": ("freeze", "partition"),
        "wait": ("jump",),
        **dict.fromkeys(("office", "node"), ("at_office", "office", "isolate", "at_offices", "offices")),
        **dict.fromkeys(("target", "server", "replica"), ("office", "isolate", "at_office")),
        **dict.fromkeys(("offices", "nodes"), ("offices", "at_offices", "office", "isolate", "territory", "to")),
        **dict.fromkeys(("at", "where", "registry"), ("at_office",)),
        **dict.fromkeys(("country", "jurisdiction"), ("home", "territory", "at_office")),
        **dict.fromkeys(("countries", "jurisdictions", "territories"), ("territory", "to", "offices")),
        **dict.fromkeys(("nationality", "domicile", "residence"), ("home",)),
        **dict.fromkeys(("id", "asset", "ip", "patent", "design"), ("right",)),
        "title": ("words", "name", "say"),
        "description": ("say", "words"),
        "version": ("ipchain",),
        "scenario": ("title",),
        "type": ("kind", "model", "behaviour", "what"),
        **dict.fromkeys(("class", "classes"), ("nice_classes", "part_of")),
        "goods": ("part_of",),
        "t": ("at",),
        "when": ("at", "after"),
        **dict.fromkeys(("start", "starts", "begin", "from"), ("at", "from")),
        "duration": ("for", "term", "until", "open_for"),
        **dict.fromkeys(("ends", "recover", "restart", "heal"), ("until",)),
        "text": ("say", "words"),
        "does": ("what",),
        "reason": ("because", "why", "grounds"),
        "name": ("id", "title", "words", "right", "model"),
        "members": ("offices",),
        **dict.fromkeys(("people", "actors", "owners", "users", "companies", "accounts"), ("parties",)),
        **dict.fromkeys(("partitions", "crashes", "outages", "chaos"), ("faults",)),
        "timeline": ("steps",),
        **dict.fromkeys(("events", "transactions", "operations"), ("steps",)),
        "latency": ("delay", "slow", "time_to_final"),
        **dict.fromkeys(("drop", "drop-rate"), ("lose", "loss")),
        "stop": ("crash",),
        **dict.fromkeys(("disconnect", "cut", "cut-off", "isolate", "offline", "unreachable"), ("partition",)),
        **dict.fromkeys(("down", "outage", "shutdown", "power-cut", "fail"), ("crash",)),
        "injunction": ("freeze",),
        **dict.fromkeys(("seizure", "attachment", "attach", "execution", "levy", "distrain", "garnish"), ("seize",)),
        **dict.fromkeys(("mortgage", "lien", "charge", "collateral", "security", "security-interest"), ("pledge",)),
        **dict.fromkeys(("hypothec", "hypothecate", "encumber", "encumbrance"), ("pledge",)),
        **dict.fromkeys(("release", "redeem", "redemption", "repay", "unpledge", "release-pledge"), ("discharge",)),
        **dict.fromkeys(("lift", "thaw"), ("unfreeze",)),
        **dict.fromkeys(("payment", "fee", "annuity", "maintain", "declare", "declare-use"), ("pay",)),
        **dict.fromkeys(("bankrupt", "bankruptcy", "insolvent", "liquidation", "receivership"), ("insolvency",)),
        **dict.fromkeys(("trustee", "liquidator", "receiver"), ("administrator",)),
        **dict.fromkeys(("revoke", "revocation", "cancel", "cancellation", "disuse"), ("challenge", "non-use")),
        **dict.fromkeys(("invalidate", "invalidation", "invalidity", "nullity", "annul"), ("challenge", "invalidity")),
        **dict.fromkeys(("entitlement", "ownership", "vindication", "vindicate"), ("challenge", "title")),
        **dict.fromkeys(("non-use", "attack", "contest", "sue"), ("challenge",)),
        **dict.fromkeys(("bad-faith", "absolute", "relative", "novelty"), ("invalidity",)),
        **dict.fromkeys(("terminate", "termination", "terminate-licence", "revoke-licence"), ("end-licence",)),
        **dict.fromkeys(("allow", "approve", "accept", "granted", "issue"), ("grant",)),
        **dict.fromkeys(("reinstate", "reinstatement", "restoration", "revive", "re-establish"), ("restore",)),
        **dict.fromkeys(("advertisement", "publication", "gazette"), ("advertise",)),
        **dict.fromkeys(("reject", "rejection", "refusal", "deny"), ("refuse",)),
        **dict.fromkeys(("judgment", "judgement", "ruling", "dismiss", "uphold"), ("decide",)),
        **dict.fromkeys(("proof-of-use", "declaration-of-use", "genuine-use"), ("use",)),
        **dict.fromkeys(("renounce", "renunciation", "abandon", "limit", "limitation"), ("surrender",)),
        **dict.fromkeys(("pledgee", "creditor", "lender", "mortgagee"), ("to", "by", "pledgees")),
        **dict.fromkeys(("pledgor", "debtor", "borrower", "mortgagor"), ("from", "of")),
        **dict.fromkeys(("opponent", "challenger", "claimant"), ("by",)),
        **dict.fromkeys(("notice", "knowledge", "aware-of"), ("knew_of",)),
        **dict.fromkeys(("court-order", "by-order"), ("ordered",)),
        "delay": ("slow",),
        "max": ("at_most", "p99"),
        "min": ("at_least",),
        "validators": ("offices",),
        **dict.fromkeys(("trademark", "trade-mark", "mark"), ("trade-mark", "right", "words")),
        "utility": ("utility-model",),
        **dict.fromkeys(("pdo", "pgi", "appellation-of-origin"), ("gi",)),
        **dict.fromkeys(("plant", "breeders-right"), ("variety",)),
        "approved": ("final", "adopted"),
        "accepted": ("adopted",),
        "failed": ("rejected", "lapsed"),
        "motion": ("propose", "proposal"),
        "ballot": ("vote", "ballots"),
        "votes": ("weights", "ballots"),
        "exclude": ("expel-office",),
        "reinstate": ("readmit-office",),
        "majority": ("one-office-one-vote", "quota"),
        "double-majority": ("two-chamber",),
        "bicameral": ("two-chamber",),
        "chair": ("rotating-chair", "order"),
        "leader": ("lead", "lead-office"),
        "quorum": ("present", "quota"),
        "rejected": ("refused",),
        "denied": ("refused",),
        **dict.fromkeys(("safety", "consistency"), ("same-ledger",)),
        **dict.fromkeys(("progress", "convergence"), ("registers-agree-after-faults",)),
        "eventual-consistency": ("registers-agree-after-faults",),
        **dict.fromkeys(("no-double-spend", "no-double-spending"), ("one-owner",)),
        "latency-p95": ("time_to_final",),
        "finality": ("time_to_final",),
        "tps": ("throughput", "rate"),
        "commit-time": ("time_to_final",),
    }
)


CUT_OFF = 0.6
_CUT_OFF_WITH_OTHER_INITIAL: Final = 0.82
"""Typing errors seldom hit the first letter: `owner` is no misspelt `power`."""

_NOT_MODELLED: Final[Mapping[str, tuple[str, ...]]] = {
    "inheritance": ("inherit", "bequeath", "heir"),
    "seniority": ("seniority",),
}
"""Dealings that the registers lack, with the beginnings of their words. A similar spelling would mislead."""


def find_nearest_word(word: str, known: Iterable[str]) -> str | None:
    """Return the known word that was probably meant, or None."""
    words = list(dict.fromkeys(known))
    return find_synonym(word, words) or _find_similar(word, words)


def find_synonym(word: str, known: Collection[str]) -> str | None:
    """Find the known word of which this one is a synonym."""
    synonyms = SYNONYMS.get(_normalise(word).replace("-", "_"), SYNONYMS.get(_normalise(word), ()))
    synonyms = synonyms or list_ids_in_any_scope(_normalise(word))  # an exact synonym may be misplaced
    return next((synonym for synonym in synonyms if synonym in known), None)


def _find_similar(word: str, known: Sequence[str]) -> str | None:
    by_spelling = {_normalise(candidate): candidate for candidate in reversed(known)}
    written = _normalise(word)[:80]
    for spelling in get_close_matches(written, list(by_spelling), cutoff=CUT_OFF):
        is_part = written in spelling.split("-") or spelling in written.split("-")
        is_very_close = SequenceMatcher(None, spelling, written).ratio() >= _CUT_OFF_WITH_OTHER_INITIAL
        if spelling[:1] == written[:1] or is_part or is_very_close:
            return by_spelling[spelling]
    return None


def did_you_mean(word: str, known: Iterable[str]) -> str:
    """Return the suggestion that is shown beside an error's marker; empty if no known word is similar."""
    words = list(known)
    meant = find_nearest_word(word, words)
    for dealing, stems in _NOT_MODELLED.items():
        # The user's own names may have such a stem.
        if _normalise(word).startswith(stems) and not any(stem in _normalise(meant or "") for stem in stems):
            return f"ipchain does not model {dealing}"
    return f"did you mean '{meant}'?" if meant else ""


def format_short_list(words: Iterable[str], limit: int = 12) -> str:
    """Format the first words as `a, b, c`, and say how many more there are."""
    names = list(words)
    more = f" and {len(names) - limit} more" if len(names) > limit else ""
    return ", ".join(names[:limit]) + more


def _normalise(word: str) -> str:
    return word.strip().lower().replace(" ", "-").replace("_", "-")
