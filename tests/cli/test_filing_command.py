"""`ipchain node file`: an entry from the command line to the ledger of a real office, and what became of it."""

import json

import pytest

from ipchain.cli.offices import filing
from ipchain.cli.offices.filing import parse_action
from ipchain.errors import UsageError
from ipchain.register_files import st96
from ipchain.rights.actions import Assign, Decide, License, Register, Renew
from tests.support.cli.commands import HEALTHY, ONE_OFFICE, ipchain, write
from tests.support.wording.sentences import mentions, wording


@pytest.fixture
def cwd(tmp_path, forked_offices):
    """A folder with a running network of the offices of a small scenario."""
    write(tmp_path, small=HEALTHY.replace("[EM, RU, AU]", "[EM, RU]"))
    try:
        up = ipchain("network", "up", "small.ipchain.yaml", "--offices", cwd=tmp_path)
        assert up.code == 0, up
        yield tmp_path
    finally:
        ipchain("network", "down", cwd=tmp_path)


@pytest.mark.slow
def test_an_entry_is_made_and_its_fate_is_told(cwd):
    filed = ipchain("node", "file", "EM", "register", "right=mark-1", "kind=trade-mark", "owner=ann", cwd=cwd)
    assert filed.code == 0, filed
    assert mentions(filed.out, "mark-1", "published", "EM", "ann")

    sold = ipchain("node", "file", "EM", "assign", "right=mark-1", "assignor=ann", "assignee=bob", "share=1/4", cwd=cwd)
    assert "ann (3/4), bob (1/4)" in sold.out, sold

    shown = ipchain("node", "show", "EM", "mark-1", cwd=cwd)
    assert mentions(shown.out, "EM published", "filed", "opposed"), shown
    assert "ann (3/4), bob (1/4)" in shown.out, shown
    as_json = ipchain("node", "show", "EM", "mark-1", "--json", cwd=cwd)
    assert json.loads(as_json.out)["right"]["statuses"] == [["EM", "published"]], as_json
    exported = ipchain("node", "export", "EM", "--to", "st96", "--out", "register", cwd=cwd)
    assert mentions(exported.out, "1 right", st96.NOT_CARRIED["shares"]), exported
    (back,) = json.loads(ipchain("import", "register/EM-trade-mark.xml", "--json", cwd=cwd).out)["taken"]
    assert (back["number"], back["owners"], back["state"]) == ("mark-1", ["ann", "bob"], "published")
    past = ipchain("node", "show", "EM", "mark-1", "--on", "2020-01-01", cwd=cwd)
    assert (past.code, "--on 2020-01-01" in past.all) == (2, True), past
    unknown = ipchain("node", "show", "EM", "mark-2", cwd=cwd)
    assert (unknown.code, mentions(unknown.out, "EM", "'mark-2'")) == (1, True), unknown

    for typed, advice in {
        "register right=mark-9 kind=trademark owner=ann": "trade-mark",
        "extend right=mark-1 to=UK": "code GB",
        "extend right=mark-1 to=GB": "EM, RU",
        "license right=mark-1 licensor=ann licensee=ben territory=EUIPO": "code EM",
    }.items():
        mistyped = ipchain("node", "file", "EM", *typed.split(), cwd=cwd)
        assert (mistyped.code, advice in mistyped.err, mistyped.out) == (2, True, ""), mistyped

    refused = ipchain("node", "file", "EM", "renew", "right=mark-2", "--reference", "no", cwd=cwd)
    assert refused.code == 1, refused
    assert f"{wording('reasons.unknown-right')} (unknown-right)" in refused.out
    repeated = ipchain("node", "file", "EM", "renew", "right=mark-2", "--reference", "no", cwd=cwd)
    assert (repeated.code, "unknown-right" in repeated.out) == (1, True), repeated

    once = ("node", "file", "RU", "register", "right=mark-3", "kind=patent", "owner=ann", "--reference", "once")
    assert mentions(ipchain(*once, cwd=cwd).out, "committed", "block")
    again = ipchain(*once, cwd=cwd)
    assert (again.code, mentions(again.out, "already", "'once'")) == (0, True), again
    assert "is committed" in again.out, again
    told = json.loads(ipchain(*once, "--json", cwd=cwd).out)
    assert (told["reference"], told["state"], told["block"] > 0, told["is_new"]) == ("once", "final", True, False)
    other = ipchain("node", "file", "RU", "renew", "right=mark-3", "--reference", "once", "--json", cwd=cwd)
    assert (other.code, json.loads(other.out)["reason"]) == (1, "reference-used"), other
    claim = ("register", "right=mark-4", "kind=patent", "owner=ann", "priority_of=mark-1", "--json")
    failed = json.loads(ipchain("node", "file", "RU", *claim, cwd=cwd).out)
    is_entered = ipchain("node", "show", "RU", "mark-4", cwd=cwd).code == 0
    assert (failed["state"], bool(failed["reason"])) == ("final" if is_entered else "refused", True), failed

    long = ipchain("node", "file", "EM", "oppose", "right=mark-1", "by=bob", f"grounds={'x' * 40_000}", cwd=cwd)
    assert long.code != 0
    assert mentions(long.out, "EM refused", filing._ADMISSION_REFUSALS["too-long"]), long

    late = ipchain("node", "file", "EM", "renew", "right=mark-1", "--on", "9999-12-31", cwd=cwd)
    assert (late.code, mentions(late.all, "9999-12-31", "begun")) == (2, True), late


@pytest.mark.slow
@pytest.mark.parametrize("command", [("file", "EM", "renew", "right=mark-1"), ("show", "EM", "mark-1")])
def test_nobody_is_there_to_ask(tmp_path, command):
    asked = ipchain("node", *command, cwd=tmp_path)
    assert asked.code == 4, asked
    assert mentions(asked.all, "start EM", "--folder")


@pytest.mark.slow
@pytest.mark.usefixtures("forked_offices")
def test_an_office_that_dies_with_an_entry_in_hand_leads_nobody_to_enter_it_twice(tmp_path):
    write(tmp_path, small=ONE_OFFICE)
    file = ("node", "file", "EM", "register", "right=mark-1", "kind=design", "owner=ann", "--reference", "once")
    up = ("network", "up", "small.ipchain.yaml", "--offices")
    try:
        assert ipchain(*up, cwd=tmp_path, IPCHAIN_FAILPOINT="before-answer").code == 0
        died = ipchain(*file, cwd=tmp_path)
        assert (died.code, mentions(died.all, "stored", "--reference once")) == (4, True), died
        assert ipchain(*up, cwd=tmp_path).code == 0
        again = ipchain(*file, cwd=tmp_path)
        assert (again.code, mentions(again.out, "already", "'once'")) == (0, True), again
    finally:
        ipchain("network", "down", cwd=tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("arguments", "said"),
    [(("em", "mark-1"), "there is no office code 'em'"), (("EM", "bad\udcff"), "cannot be read; write a text")],
)
def test_what_names_nothing_is_said(tmp_path, arguments, said):
    asked = ipchain("node", "show", *arguments, cwd=tmp_path)
    assert (asked.code, said in asked.all) == (2, True), asked


@pytest.mark.slow
@pytest.mark.parametrize(
    ("act", "details", "action"),
    [
        (
            "register",
            ("right=m", "kind=patent", "owner=ann", "nice_classes=9, 35", "documents=a,b"),
            Register("m", "patent", "ann", "", (9, 35), (), "", ("a", "b"), ""),
        ),
        (
            "assign",
            ("right=m", "assignor=ann", "assignee=bob", "signed_on=0001-01-02"),
            Assign("m", "ann", "bob", 1, 1, (), (), 2),
        ),
        (
            "license",
            ("right=m", "licensor=ann", "licensee=bob", "territory=EM,AU", "exclusive=yes", "term_years=5"),
            License("m", "ann", "bob", ("EM", "AU"), True, 5, 0, 0, False),
        ),
        ("decide", ("right=m", "upheld=no"), Decide("m", False, "")),
        ("renew", ("right=a=b",), Renew("a=b")),
    ],
)
def test_words_become_the_action_of_the_ledger(act, details, action):
    assert parse_action(act, details) == action


@pytest.mark.parametrize(
    ("act", "details", "said"),
    [
        ("fly", (), "write one of register, extend"),
        ("licence", (), "did you mean 'license'"),
        ("register", ("kind=trademark",), "did you mean 'trade-mark'"),
        ("register", ("nice_classes=9,46",), "there is no Nice class 46"),
        ("register", ("nice_classes=9,09",), "each once"),
        ("assign", ("part_of=0",), "there is no Nice class 0"),
        ("assign", ("share=50",), "write a part of the whole"),
        ("extend", ("to=RU,au",), "au has the code AU"),
        ("answer", ("right=m", "accept=no"), "needs 'reason'"),
        ("answer", ("right=m", "accept=no", "reason=kind-not-kep"), "did you mean 'kind-not-kept'"),
        ("correct", ("field=word",), "did you mean 'words'"),
        ("correct", ("right=m", "field=words"), "needs 'value'"),
        ("correct", ("entry=12ab",), "64 hexadecimal digits"),
        ("renew", (), "write right=..."),
        ("decide", ("right=m",), "write upheld=..."),
        ("renew", ("right=m", "right=n"), "given twice"),
        ("renew", ("m",), "write KEY=VALUE with one of right"),
        ("assign", ("share_numerator=1",), "assignee, share, part_of"),
        ("assign", ("share=1/0",), "write a part of the whole: 1/2"),
        ("assign", ("share=1e999999999",), "write a part of the whole: 1/2"),
        ("register", ("nice_classes=99999999999999999999999",), "write whole numbers"),
        ("register", ("right=\udcff",), "write a text"),
        ("register", ("right= ", "kind=patent", "owner=ann"), "write right=..."),
        ("extend", ("to=RU,RU",), "each once: EM,AU"),
        ("register", ("nice_classes=nine",), "write whole numbers with commas, each once: 9,35"),
        ("license", ("exclusive=true",), "write yes or no"),
        ("license", ("signed_on=2.3.26",), "write a day: 2026-03-02"),
    ],
)
def test_what_cannot_be_meant_is_said_with_what_to_write(act, details, said):
    with pytest.raises(UsageError, match=said.replace(".", r"\.")):
        parse_action(act, details)
