"""An action with confidential contents is the same action, and its contents are bound to its entry."""

import pytest

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import encode
from ipchain.identity.confidential import IdealCiphers
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.confidential_request import confidential_request, seal_confidential_request
from ipchain.office.state import decode_request, encode_request
from ipchain.rights.actions import Register, Renew, decode_action, encode_action
from ipchain.rights.records.confidential_action import ConfidentialAction, find_confidential_contents
from tests.support.rights.rights_harness import RightsHarness

FILING = Register("mark", "trade-mark", "aurora", "", (9,), (), "", (), "")
VAULT = IdealCiphers(1, ("EM", "RU", "AU"))


def enclosing(action=FILING, reference="step", office="EM", text="4 %"):
    return seal_confidential_request(
        confidential_request(action, ("EM", "RU"), text), reference, VAULT.create_cipher(office)
    )


def test_whoever_reads_the_action_sees_no_difference():
    verb, payload = encode_request(enclosing())

    assert (verb, decode_action(verb, payload)) == ("register", FILING)
    assert decode_request(verb, payload) == enclosing_of(payload)
    with pytest.raises(EncodingError, match="encloses one to register"):
        decode_action("renew", payload)


def enclosing_of(payload):
    from ipchain.foundation.encoding import decode

    return decode(payload, ConfidentialAction)


def test_nothing_can_be_enclosed_twice():
    inner = encode(enclosing())

    with pytest.raises(EncodingError):
        decode_action("register", encode(ConfidentialAction("register", inner, enclosing().contents)))


def test_the_register_takes_it_like_any_other_and_knows_where_it_stands():
    harness, plain = RightsHarness(), RightsHarness()
    harness.reference = "step"
    entry = harness.raw("EM", *encode_request(enclosing(reference="step")))
    (receipt,) = harness.submit(entry)
    (other,) = plain.submit(plain.raw("EM", *encode_action(FILING)))

    assert (receipt.outcome, receipt.owners, receipt.status_after) == (other.outcome, other.owners, other.status_after)
    assert plain.registers.confidential_entries == {}
    ((place, at),) = harness.registers.confidential_entries.items()
    assert (place, at.height, at.index) == (("EM", "step"), 1, 0)
    bound = find_confidential_contents(entry)
    assert VAULT.create_cipher("RU").open(bound.binding, bound.contents).text == "4 %"
    assert VAULT.create_cipher("AU").open(bound.binding, bound.contents) == "not-named"


def test_contents_that_another_office_copies_are_noise_there():
    stolen = enclosing(reference="step").contents
    verb, action = encode_action(FILING)
    copied = find_confidential_contents(
        RightsHarness().raw("RU", verb, encode(ConfidentialAction(verb, action, stolen)))
    )

    assert copied.contents == stolen
    assert VAULT.create_cipher("EM").open(copied.binding, copied.contents) == "unreadable"


def test_what_is_no_entry_carries_no_letter():
    harness = RightsHarness()

    assert find_confidential_contents(SignedTransaction(b"nonsense", b"")) is None
    assert find_confidential_contents(harness.raw("EM", "register", encode(enclosing())[:9])) is None
    assert find_confidential_contents(harness.raw("EM", *encode_action(FILING))) is None


def test_a_request_does_not_show_its_text():
    asked = confidential_request(Renew("mark"), ("EM",), "4 %")

    assert "4 %" not in repr(asked)
    assert decode_request(*encode_request(asked)) == asked
    with pytest.raises(EncodingError):
        decode_request("confide", encode(type(asked)("renew", b"nonsense", ("EM",), "4 %")))
