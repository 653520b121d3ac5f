import msgspec
import pytest

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import encode
from ipchain.rights.actions import (
    ALL_VERBS,
    VERB_OF,
    VERBS,
    Advertise,
    Answer,
    Assign,
    Challenge,
    Correct,
    Death,
    Decide,
    Deposit,
    Discharge,
    EndLicence,
    Erase,
    Extend,
    Freeze,
    Grant,
    HandOut,
    HandOver,
    Import,
    Insolvency,
    License,
    Oppose,
    Pay,
    Pledge,
    Publish,
    Record,
    Refuse,
    Register,
    Renew,
    Restore,
    Seize,
    Surrender,
    Unfreeze,
    Use,
    decode_action,
    encode_action,
)

EXAMPLES = (
    Register("m", "trade-mark", "aurora", "AURORA", (29, 30), ("A01B",), "20-1", ("deed",), "earlier"),
    Extend("m", ("RU", "AU")),
    Answer("m", accept=False, reason="kind-not-kept"),
    Assign("m", "aurora", "borealis", 1, 3, (29,), ("deed",)),
    License("m", "aurora", "daintree", ("AU",), True, 5, 0, 1, False),
    Renew("m"),
    Surrender("m", "aurora"),
    Oppose("m", "carpathia", "older mark"),
    Decide("m", True, "older mark proved"),
    Correct("m", "00" * 32, "words", "AURORAE", "slip of the pen"),
    Freeze("m", "a court", "interim order"),
    Unfreeze("m", "a court", "order lifted"),
    Record("m"),
    HandOver("m", "batch-7", "carrier", "aurora"),
    Challenge("m", "carpathia", "non-use", (29,), "never seen"),
    Grant("m"),
    Refuse("m", (29,), "descriptive"),
    Use("m", "aurora", (29,), 739_000),
    Pledge("m", "aurora", "bank", (29,), 739_000, ("borealis",), "sale", ordered=True),
    Seize("m", "bank"),
    Insolvency("m", "aurora", "trustee"),
    Discharge("m", "bank"),
    EndLicence("m", "daintree"),
    Pay("m", "royalty", "daintree", 1_000, "USD", "aurora"),
    Deposit("m", "aurora", "work"),
    HandOut("m", "EM", "recipe", ("JP",)),
    Publish("m", "EM", "recipe", "aurora"),
    Erase("m", "EM", "recipe"),
    Death("m", 739_000),
    Restore("m"),
    Advertise("m"),
)


@pytest.mark.sampled(7)
@pytest.mark.parametrize("action", EXAMPLES, ids=lambda action: VERB_OF[type(action)])
def test_an_action_comes_back_from_its_bytes(action):
    verb, payload = encode_action(action)
    assert decode_action(verb, payload) == action


def test_every_verb_has_an_example_and_its_own_tag():
    assert {type(example) for example in EXAMPLES} == set(ALL_VERBS.values()) - {Import}
    tags = [msgspec.msgpack.decode(encode_action(example)[1])[0] for example in EXAMPLES]
    assert tags == [*range(70, 82), 83, 350, *range(330, 339), 400, *range(420, 424), 426, 430, 431]


@pytest.mark.sampled(7)
@pytest.mark.parametrize("verb", VERBS)
def test_the_bytes_of_one_verb_are_nothing_under_another(verb):
    for example in EXAMPLES:
        kind, payload = encode_action(example)
        if kind != verb:
            with pytest.raises(EncodingError):
                decode_action(verb, payload)


def test_fields_of_a_later_edition_leave_older_bytes_as_they_were():
    sale = Assign("m", "aurora", "borealis", 1, 1, (), ())
    assert encode_action(sale)[1] == encode((73, "m", "aurora", "borealis", 1, 1, (), (), 0))
    assert encode_action(Surrender("m", ""))[1] == encode((76, "m", ""))
    with pytest.raises(EncodingError, match="not the canonical"):
        decode_action("surrender", encode((76, "m", "", ())))


def test_a_word_that_is_no_verb_is_refused():
    with pytest.raises(EncodingError, match="no such verb: certify"):
        decode_action("certify", encode(("m",)))


@pytest.mark.parametrize("payload", [b"", b"\xc1", b"\x92\x4b", encode((75,)), encode((75, "m", "more")), encode("m")])
def test_bytes_that_are_no_action_are_refused(payload):
    with pytest.raises(EncodingError):
        decode_action("renew", payload)


def test_a_field_of_a_later_edition_leaves_the_older_bytes_as_they_were():
    assert encode_action(Extend("m", ("RU",)))[1] == encode((71, "m", ("RU",)))
    assert decode_action("extend", encode((71, "m", ("RU",), "pct"))) == Extend("m", ("RU",), "pct")
    with pytest.raises(EncodingError, match="canonical"):
        decode_action("extend", encode((71, "m", ("RU",), "")))
