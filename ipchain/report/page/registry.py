"""The registry of identities: when each ledger learnt of a revoked key, and which names it takes for one holder."""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final

from ipchain.report.document.blocks import Block, Content, Finding, Heading, Paragraph, Table, add_notes
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.registry_summary import KeyRevoked, RegistryMeasured

MOST_HOLDERS_SHOWN: Final = 200


def blocks(registry: RegistryMeasured | None, ledgers: Sequence[str], say: SectionLocalizer) -> Iterator[Block]:
    """Nothing without a registry."""
    if registry is None:
        return
    yield Finding(say("finding", keys=len(registry.revocations), spellings=len(registry.holders)))
    if registry.revocations:
        rows = [
            (
                add_notes(one.office, registry.offices[one.office]),
                say.time(one.at_us),
                *(_ended(one, name, say) for name in ledgers),
            )
            for one in registry.revocations
        ]
        yield Heading(say("revocations"))
        yield Table((say("head-key"), say("head-revoked"), *ledgers), rows, "revocations", say("revocations"))
    if registry.holders:
        yield from _holders(registry, ledgers, say)
    yield Heading(say("offices"))
    yield Table(
        (say("head-office"), say("head-identifier")), tuple(registry.offices.items()), "identifiers", say("offices")
    )
    yield Paragraph(say("note"), "note")


def _ended(key: KeyRevoked, ledger: str, say: SectionLocalizer) -> Content:
    def after(took_us: int | None) -> str:
        return say("still-counts") if took_us is None else say("after", time=say.length(took_us))

    entries, proofs = key.entries_after_us, key.proofs_after_us
    return add_notes(
        after(entries[ledger]) if ledger in entries else say("never-counted"),
        say("in-proofs", when=after(proofs[ledger])) if ledger in proofs else "",
    )


def _holders(registry: RegistryMeasured, ledgers: Sequence[str], say: SectionLocalizer) -> Iterator[Block]:
    def short(identifier: str | None) -> str:
        return (identifier or "").rpartition(":")[2] or say("not-heard")

    rows = [
        (add_notes(one.name, one.office), one.party, *(short(one.identifiers[name]) for name in ledgers))
        for one in registry.holders[:MOST_HOLDERS_SHOWN]
    ]
    precision, recall = (
        say.share(Fraction(registry.pairs_right, pairs)) if pairs else say("ledgers.not-measured")
        for pairs in (registry.pairs_joined, registry.pairs_true)
    )
    more = say("more", count=len(registry.holders)) if len(registry.holders) > len(rows) else ""
    yield Heading(say("holders"))
    yield Table((say("head-spelling"), say("head-party"), *ledgers), rows, "holders", say("holders"))
    yield Paragraph(say.sentences(say("pairs", precision=precision, recall=recall), more))
