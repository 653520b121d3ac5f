"""A deployed office keeps its filings in order, whichever is endorsed first."""

from types import SimpleNamespace

from ipchain.governance.settings import LedgerSettings
from ipchain.node.endorsing import PeerEndorsementCollector
from ipchain.office.state import as_endorsed
from tests.support.office.office_harness import A, B, OfficeHarness, filing


def test_a_filing_waits_for_an_earlier_one_whose_endorsement_is_late():
    harness = OfficeHarness(A, settings=LedgerSettings(endorse=(("register", 2),)))
    questions = []
    collector = PeerEndorsementCollector(A, harness.office, SimpleNamespace(broadcast=questions.append))
    peer_port = SimpleNamespace(send=lambda _, answer: collector.receive(B, answer))
    peer = PeerEndorsementCollector(B, OfficeHarness(B, ideal=harness.ideal).office, peer_port)

    released = []
    for name in ("first", "second"):
        collector.gather(name, as_endorsed(filing(name)), lambda _, name=name: released.append(name))
    for question in reversed(questions):
        peer.receive(A, question)
    assert released == ["first", "second"]
