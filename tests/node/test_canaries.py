"""Secrets are in no file, log, trace or message, and the search would find them. `make canaries` looks for fifty."""

from base64 import b32encode, b64encode, urlsafe_b64encode
from json import dumps

import pytest

from tests.campaigns.canaries import judged, of_a_run, of_offices
from tests.support.node.searching import encodings, search

pytestmark = pytest.mark.slow

KEY = bytes(range(120, 152))
TEXT = "text-5f0a90bc77d2-ö-1"


@pytest.mark.parametrize("secret", [KEY, TEXT.encode()])
@pytest.mark.parametrize("before", range(5))
def test_every_encoding_is_found_wherever_it_begins(secret, before):
    whole = b"x" * before + secret + b"yz"
    written = {
        "raw": whole,
        "hex": whole.hex().encode(),
        "base64": b64encode(whole),
        "base32": b32encode(whole),
        "decimal": repr(list(whole)).encode(),
        "escaped": repr(whole).encode(),
    }
    assert written.keys() == encodings(secret).keys()

    for encoding, content in written.items():
        found = {hit.encoding for hit in search({"here": content}, {"it": secret})}
        # A text of plain letters is its own escaped form.
        assert encoding in found
        assert not search({"here": content}, {"it": secret[::-1]})


@pytest.mark.parametrize(
    "content",
    [
        KEY.hex().upper().encode(), urlsafe_b64encode(b"-" + KEY), b32encode(KEY).lower(),
        ",".join(map(str, KEY)).encode(), "".join(f"\\x{byte:02x}" for byte in KEY).encode(),
    ],
)  # fmt: skip
def test_other_ways_to_write_the_same_are_found(content):
    assert search({"here": content}, {"key": KEY})


@pytest.mark.parametrize("written", [dumps([TEXT]), dumps([TEXT], ensure_ascii=False), ascii([TEXT])])
def test_a_text_is_found_however_programs_escape_it(written):
    assert search({"here": written.encode()}, {"it": TEXT.encode()})


def test_a_found_secret_a_blind_search_and_a_failed_reader_are_faults():
    contents = {"a/log": b"control " + TEXT.encode(), "b/log": b"control"}
    secrets = {"text": TEXT.encode()}

    assert judged({"b/log": b"control"}, secrets, {"b/": ["control"]}, []) == []
    assert judged(contents, secrets, {"b/": ["control"]}, []) == ["found: text, raw, in a/log"]
    assert judged({"b/log": b""}, secrets, {"b/": ["control"]}, []) == ["the search is blind: no control in b/"]
    assert judged({}, secrets, {}, [TEXT]) == [f"a reader could not read: {TEXT}"]


@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("forked_starts")
@pytest.mark.parametrize("play", [of_offices, of_a_run])
def test_nothing_secret_is_found_where_public_words_are(play):
    faults, size, _ = play(3)

    assert faults == []
    assert size > 100_000
