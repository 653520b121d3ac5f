"""Only named offices read confidential contents; everybody can check a text that is shown; an entry's stay its own."""

import copy
import pickle

import msgspec
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.errors import EncodingError, InvariantViolation
from ipchain.foundation.encoding import encode
from ipchain.identity.confidential import (
    BUCKET_BYTES,
    MAX_TEXT_BYTES,
    Opening,
    SealedContents,
    pad_opening,
    unpad_opening,
)
from ipchain.identity.secret import Secret
from ipchain.node.keys.confidential import SealingCipher
from ipchain.node.keys.key_file import derive_public_key

TEXT = "Royalty: 4 % of net sales"
ABOUT = b"the entry"
SECRETS = {office: Secret(office.encode() * 16) for office in ("EM", "GB", "US")}


def cipher(office, network="pacific", **more):
    readers = {one: derive_public_key(secret) for one, secret in SECRETS.items()}
    return SealingCipher(office, network, [SECRETS[office]], readers, **more)


def sealed(text=TEXT, readers=("EM", "GB")):
    return cipher("EM").seal(ABOUT, readers, text)


def test_the_named_offices_read_the_text_and_nobody_else_does():
    contents = sealed()

    assert contents.readers == ("EM", "GB")
    assert cipher("EM").open(ABOUT, contents).text == cipher("GB").open(ABOUT, contents).text == TEXT
    assert cipher("US").open(ABOUT, contents) == "not-named"


@pytest.mark.parametrize("readers", [("EM", "GB"), ("GB",)])
def test_the_sender_recognises_its_text_also_with_a_later_reading_key(readers):
    contents = sealed(readers=readers)
    sender = cipher("EM")
    sender.add_key(Secret(b"n" * 32))

    assert [sender.may_contain(ABOUT, contents, text) for text in (TEXT, TEXT.replace("4", "5"))] == [True, False]


@pytest.mark.parametrize("is_replaced", [True, False], ids=["replaced", "revoked"])
def test_a_former_reading_key_confirms_no_guess_of_a_later_text(is_replaced):
    new_key = Secret(b"n" * 32)
    public_keys = {"GB": derive_public_key(SECRETS["GB"])} | ({"EM": derive_public_key(new_key)} if is_replaced else {})
    contents = SealingCipher("EM", "pacific", [SECRETS["EM"], new_key], public_keys).seal(ABOUT, ("GB",), TEXT)

    thief = cipher("EM")
    assert thief.may_contain(ABOUT, contents, TEXT) == thief.may_contain(ABOUT, contents, TEXT.replace("4", "5"))


def test_without_a_derived_salt_a_reader_compares_the_text_and_another_office_its_length():
    """Released versions drew the salt at random, as an office without a reading key still does."""
    public_keys = {office: derive_public_key(secret) for office, secret in SECRETS.items()}
    contents = SealingCipher("EM", "pacific", [], public_keys).seal(ABOUT, ("GB",), TEXT)
    texts = (TEXT, TEXT.replace("4", "5"), TEXT * 20)

    assert [cipher("GB").may_contain(ABOUT, contents, text) for text in texts] == [True, False, False]
    assert [cipher("EM").may_contain(ABOUT, contents, text) for text in texts] == [True, True, False]


def test_an_office_that_puts_its_name_on_contents_still_cannot_read_them():
    contents = sealed()
    (_, key), *_ = contents.keys

    assert cipher("US").open(ABOUT, msgspec.structs.replace(contents, keys=(("US", key),))) == "unreadable"


def test_contents_copied_into_another_entry_are_noise():
    contents = sealed()

    assert cipher("GB").open(b"another entry", contents) == "unreadable"
    assert cipher("GB", "atlantic").open(ABOUT, contents) == "unreadable"


def test_anybody_can_check_a_text_that_is_shown_and_no_other_text_fits():
    contents = sealed()
    shown = cipher("GB").open(ABOUT, contents)

    assert cipher("US").matches_commitment(ABOUT, contents, shown)
    for wrong in (Opening(TEXT + " ", shown.salt), Opening(TEXT, bytes(32)), Opening("", shown.salt)):
        assert not cipher("US").matches_commitment(ABOUT, contents, wrong)
    assert not cipher("US").matches_commitment(b"another entry", contents, shown)


def test_whoever_enters_another_text_than_it_commits_to_is_found_out():
    """The ciphertext is bound to the commitment, so the liar has to make both itself."""

    class Liar(SealingCipher):
        def _associated(self, about, _commitment):
            return super()._associated(about, b"c" * 32)

    readers = {one: derive_public_key(secret) for one, secret in SECRETS.items()}
    lie = Liar("US", "pacific", [SECRETS["US"]], readers).seal(ABOUT, ("GB",), TEXT)

    assert cipher("GB").open(ABOUT, msgspec.structs.replace(lie, commitment=b"c" * 32)) == "not-as-committed"
    assert cipher("GB").open(ABOUT, lie) == "unreadable"


@pytest.mark.parametrize("field", ["commitment", "ciphertext"])
def test_a_changed_bit_makes_contents_unreadable(field):
    contents = sealed()
    raw = bytearray(getattr(contents, field))
    raw[-1] ^= 1

    assert cipher("GB").open(ABOUT, msgspec.structs.replace(contents, **{field: bytes(raw)})) == "unreadable"


@pytest.mark.slow
@settings(max_examples=30)
@given(st.binary(max_size=99), st.binary(max_size=99), st.binary(max_size=99))
def test_no_contents_of_a_peer_raise_an_error(commitment, key, ciphertext):
    assert cipher("GB").open(ABOUT, SealedContents(commitment, (("GB", key),), ciphertext)) == "unreadable"
    whole = sealed()
    changed = msgspec.structs.replace(whole, commitment=commitment, ciphertext=ciphertext)
    assert cipher("GB").open(ABOUT, changed) == "unreadable"


def test_equal_texts_look_different_and_have_equal_lengths():
    first, second, longer = sealed(), sealed(), sealed(TEXT * 4)

    assert not {first.commitment, first.ciphertext} & {second.commitment, second.ciphertext}
    assert len(first.ciphertext) == len(second.ciphertext) == len(longer.ciphertext)


def test_an_office_opens_with_its_old_key_what_was_sealed_for_it():
    contents = sealed()
    new = Secret(b"n" * 32)
    readers = {"GB": derive_public_key(new)}

    assert SealingCipher("GB", "pacific", [new, SECRETS["GB"]], readers).open(ABOUT, contents).text == TEXT
    assert SealingCipher("GB", "pacific", [new], readers).open(ABOUT, contents) == "unreadable"


@pytest.mark.slow
@settings(max_examples=30)
@given(st.text(max_size=MAX_TEXT_BYTES // 4), st.binary(min_size=32, max_size=32))
def test_padding_is_undone_and_has_whole_buckets(text, salt):
    raw = pad_opening(Opening(text, salt))

    assert len(raw) % BUCKET_BYTES == 0
    assert unpad_opening(raw) == Opening(text, salt)
    for other in (raw + bytes(BUCKET_BYTES), raw[:-1], raw.rstrip(b"\0\x80"), b"", bytes(256)):
        with pytest.raises(EncodingError):
            unpad_opening(other)


def test_the_longest_text_fits_and_a_longer_one_is_our_own_mistake():
    longest = "x" * MAX_TEXT_BYTES

    assert cipher("GB").open(ABOUT, sealed(longest)).text == longest
    assert len(encode(sealed(longest))) < 2_600
    with pytest.raises(InvariantViolation, match="size-in-bounds"):
        sealed(longest + "x")
    with pytest.raises(InvariantViolation, match="readers-have-keys"):
        sealed(readers=("JP",))


def test_a_confidant_shows_its_secret_to_nobody():
    one = cipher("EM")

    assert "not shown" in repr(one)
    for take in (pickle.dumps, copy.copy):
        with pytest.raises(TypeError, match="never pickled"):
            take(one)
