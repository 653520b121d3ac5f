"""Every reason code is provoked once; the table and the cases name the same codes."""

import re
from datetime import date
from pathlib import Path

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.rights.actions import (
    Answer,
    Correct,
    Decide,
    Extend,
    Freeze,
    Oppose,
    Record,
    Renew,
    Surrender,
    Unfreeze,
    encode_action,
)
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode, Term
from ipchain.rights.office_law.reasons import LINK_REASONS, REASONS
from tests.support.rights.deposit_steps import STEPS as OF_DEPOSITS
from tests.support.rights.duty_refusals import REASONS as OF_DUTIES
from tests.support.rights.period_refusals import REASONS as OF_PERIODS
from tests.support.rights.rights_harness import DAY, RightsHarness, filing, licence, profile, refusal, sale

PRE, POST, NONE = OppositionMode.PRE, OppositionMode.POST, OppositionMode.NONE
ACCEPT = Answer("mark", accept=True, reason="")


def filed(*profiles, **act):
    harness = RightsHarness(*profiles)
    harness.file(**act)
    return harness


def frozen():
    harness = filed()
    harness.must("EM", Freeze("mark", "a court", "an order"))
    return harness


def co_owned(share=(1, 2)):
    harness = filed()
    harness.must("EM", sale("aurora", "borealis", share))
    return harness


def licensed(**terms):
    """A five-year exclusive licence at CH, whose law blocks what collides with it."""
    harness = filed(profile("EM"), profile("CH", blocks=True))
    harness.extend_to("CH")
    harness.must("CH", licence("aurora", "daintree", ("CH",), **{"exclusive": True, "term": (5, 0, 0), **terms}))
    return harness


def unreadable_payload():
    harness = filed()
    return harness.submit(harness.raw("EM", "renew", b"\xc1"))[0].reason


def unreadable_body():
    return RightsHarness().submit(SignedTransaction(b"nothing", bytes(64)))[0].reason


def impossible_date():
    harness = RightsHarness()
    return harness.submit(harness.raw("EM", *encode_action(filing()), legal_date=2**62))[0].reason


def number_used():
    harness = RightsHarness()
    first, second = (harness.entry("EM", filing(name), number=7) for name in ("mark", "other"))
    return harness.submit(first, second)[1].reason


def unknown_office():
    harness = RightsHarness()
    return harness.submit(harness.raw("ZZ", *encode_action(filing())))[0].reason


def surrendered():
    harness = filed()
    harness.must("EM", Surrender("mark", "aurora"))
    return harness


def priority(of="first", *, kind="trade-mark", first_kind="trade-mark", owner="aurora", on=DAY):
    harness = filed(right="first", kind=first_kind)
    harness.today = on
    return harness.do(
        "RU", filing(kind=kind, owner=owner, priority=of, words="FIRST")
    ).reason  # a failed claim may leave the filing


def renewed_at_once():
    harness = filed()
    harness.today = date(2026, 4, 2)
    harness.must("EM", Renew("mark"))
    return harness.refused("EM", Renew("mark"))


def at_the_longest_term():
    harness = filed(profile("EM", term=Term(years=5), most=Term(years=7)))
    harness.must("EM", Renew("mark"))
    harness.today = date(2032, 12, 31)
    return harness.refused("EM", Renew("mark"))


def window_over(mode):
    harness = filed(profile("EM", mode))
    harness.today = date(2026, 4, 2)
    return harness.refused("EM", Oppose("mark", "carpathia", ""))


def entry_of(harness, office):
    return next(entry.entry.hex() for entry in harness.view().history if entry.office == office)


def entry_of_another_office():
    harness = filed()
    harness.extend_to("RU")
    return harness.refused("EM", Correct("mark", entry_of(harness, "RU"), "", "", "a remark"))


def field_not_correctable(field="kind", value="patent"):
    harness = filed()
    return harness.refused("EM", Correct("mark", entry_of(harness, "EM"), field, value, ""))


def words_of_a_later_entry():
    harness = filed()
    harness.must("EM", Freeze("mark", "a court", ""))
    return harness.refused("EM", Correct("mark", harness.view().newest_entry.entry.hex(), "words", "NEW", ""))


def divided_elsewhere():
    harness = filed(profile("EM"), profile("RU", partial_goods=False))
    harness.extend_to("RU")
    return harness.refused("EM", sale("aurora", "borealis", goods=(29,)))


def sublicence(*, power, wider, allowed=None):
    harness = filed(profile("EM", sublicence=allowed), profile("RU"))
    harness.extend_to("RU")
    harness.must("EM", licence("aurora", "borealis", ("EM",), power=power))
    territory = ("EM", "RU") if wider else ("EM",)
    return harness.refused("EM", licence("borealis", "carpathia", territory))


def frozen_elsewhere(act):
    harness = filed()
    harness.extend_to("RU")
    harness.must("RU", Freeze("mark", "a court", ""))
    return harness.refused("EM", act)


def suspended():
    harness = filed()
    harness.registers.mix_into_root(Digest(bytes(32)), ("EM",))
    harness.must("RU", filing("other"))
    return harness.refused("EM", sale("aurora", "borealis"))


def under_a_wrong_key(code):
    harness = filed()
    kind, payload = encode_action(sale("aurora", "borealis"))
    body = encode(Transaction("EM", 1, DAY.toordinal(), "r", kind, payload))
    return harness.registers.reject_signature(9, 0, SignedTransaction(body, b""), code).reason


def extended():
    harness = filed()
    harness.extend_to("RU")
    return harness


def sold_at_home(frozen_at=""):
    harness = extended()
    harness.must("EM", sale("aurora", "borealis"))
    if frozen_at:
        harness.must(frozen_at, Freeze("mark", "a court", ""))
    return harness


CASES = [
    ("unreadable", unreadable_payload),
    ("unreadable", unreadable_body),
    ("date-impossible", impossible_date),
    ("number-used", number_used),
    ("reference-used", lambda: under_a_wrong_key("reference-used")),
    ("not-endorsed", lambda: under_a_wrong_key("not-endorsed")),
    ("endorsement-outdated", lambda: under_a_wrong_key("endorsement-outdated")),
    ("unknown-office", unknown_office),
    ("office-suspended", suspended),
    ("key-unknown", lambda: under_a_wrong_key("key-unknown")),
    ("key-too-early", lambda: under_a_wrong_key("key-too-early")),
    ("key-replaced", lambda: under_a_wrong_key("key-replaced")),
    ("key-revoked", lambda: under_a_wrong_key("key-revoked")),
    ("unknown-office", lambda: filed().refused("EM", Extend("mark", ("RU", "ZZ")))),
    ("unknown-right", lambda: RightsHarness().refused("EM", Renew("mark"))),
    ("unknown-right", lambda: RightsHarness().refused("EM", refusal())),
    ("right-exists", lambda: filed().refused("RU", filing())),
    ("no-part-here", lambda: filed().refused("RU", sale("aurora", "borealis"))),
    ("life-cycle", lambda: surrendered().refused("EM", sale("aurora", "borealis"))),
    ("life-cycle", lambda: surrendered().refused("EM", Decide("mark", upheld=True, grounds=""))),
    ("life-cycle", lambda: surrendered().refused("EM", Oppose("mark", "carpathia", ""))),
    ("frozen", lambda: frozen().refused("EM", sale("aurora", "borealis"))),
    ("frozen", lambda: frozen().refused("EM", licence("aurora", "daintree", ("EM",)))),
    ("frozen", lambda: frozen().refused("EM", Surrender("mark", "aurora"))),
    ("frozen", lambda: frozen_elsewhere(sale("aurora", "borealis"))),
    ("frozen", lambda: frozen_elsewhere(licence("aurora", "daintree", ("RU",)))),
    ("kind-not-kept", lambda: RightsHarness(profile("EM", kinds=(Kind.PATENT,))).refused("EM", filing())),
    ("kind-not-kept", lambda: RightsHarness().refused("EM", filing(kind="star"))),
    ("law-not-stated", lambda: RightsHarness(profile("EM", stated=())).refused("EM", filing())),
    ("name-missing", lambda: RightsHarness().refused("EM", filing(right=""))),
    ("name-missing", lambda: RightsHarness().refused("EM", filing(owner=""))),
    ("name-missing", lambda: filed().refused("EM", sale("aurora", ""))),
    ("name-missing", lambda: filed().refused("EM", licence("", "daintree", ("EM",)))),
    ("name-missing", lambda: filed().refused("EM", Oppose("mark", "", ""))),
    ("class-unknown", lambda: RightsHarness().refused("EM", filing(classes=(46,)))),
    ("class-unknown", lambda: RightsHarness().refused("EM", filing(classes=(1, 1)))),
    ("number-taken", lambda: filed(number="1").refused("EM", filing("other", number="1"))),
    ("priority-unknown", lambda: priority(of="nothing")),
    ("priority-not-offered", lambda: priority(first_kind="patent")),
    ("priority-not-offered", lambda: priority(kind="gi", first_kind="gi")),
    ("priority-other-applicant", lambda: priority(owner="borealis")),
    ("earlier-mark", lambda: examined().refused("JP", filing("copy", "borealis", words="MARK"))),
    ("priority-too-late", lambda: priority(on=date(2026, 7, 2))),
    ("not-office-of-origin", lambda: extended().refused("RU", Extend("mark", ("AU",)))),
    ("nothing-asked", lambda: filed().refused("EM", Extend("mark", ()))),
    ("nothing-asked", lambda: filed().refused("EM", licence("aurora", "daintree", ()))),
    ("already-extended", lambda: extended().refused("EM", Extend("mark", ("AU", "RU")))),
    ("already-extended", lambda: filed().refused("EM", Extend("mark", ("EM",)))),
    ("already-extended", lambda: filed().refused("EM", Extend("mark", ("RU", "RU")))),
    ("not-designated", lambda: filed().refused("RU", ACCEPT)),
    ("not-designated", lambda: extended().refused("RU", ACCEPT)),
    ("reason-unknown", lambda: asked().refused("RU", refusal(reason=""))),
    ("reason-unknown", lambda: asked().refused("RU", refusal(reason="because"))),
    ("not-owner", lambda: filed().refused("EM", sale("carpathia", "borealis"))),
    ("not-owner", lambda: co_owned().refused("EM", sale("aurora", "carpathia"))),
    ("not-owner", lambda: co_owned().refused("EM", Surrender("mark", "aurora"))),
    ("not-owner", lambda: filed().refused("EM", licence("carpathia", "daintree", ("EM",)))),
    ("nothing-to-record", lambda: extended().refused("RU", Record("mark"))),
    ("nothing-to-record", lambda: sold_at_home().refused("EM", Record("mark"))),
    ("frozen", lambda: sold_at_home(frozen_at="RU").refused("RU", Record("mark"))),
    ("same-party", lambda: filed().refused("EM", sale("aurora", "aurora"))),
    ("same-party", lambda: filed().refused("EM", licence("aurora", "aurora", ("EM",)))),
    ("share-impossible", lambda: filed().refused("EM", sale("aurora", "borealis", (0, 1)))),
    ("share-impossible", lambda: filed().refused("EM", sale("aurora", "borealis", (1, 0)))),
    ("share-impossible", lambda: filed().refused("EM", sale("aurora", "borealis", (3, 2)))),
    ("share-impossible", lambda: filed().refused("EM", sale("aurora", "borealis", (-1, -2)))),
    ("share-too-fine", lambda: filed().refused("EM", sale("aurora", "borealis", (1, 10**12 + 1)))),
    ("share-too-fine", lambda: co_owned((1, 999_983)).refused("EM", sale("aurora", "borealis", (1, 10**12 - 11)))),
    ("partial-not-allowed", lambda: filed(profile("EM", partial_goods=False)).refused("EM", part_sale())),
    ("partial-not-allowed", lambda: filed(profile("EM", partial_goods=None)).refused("EM", part_sale())),
    ("partial-not-allowed", divided_elsewhere),
    ("goods-outside-right", lambda: filed().refused("EM", sale("aurora", "borealis", goods=(29, 31)))),
    ("goods-outside-right", lambda: filed().refused("EM", use_at_em(part_of=(29, 31)))),
    (
        "partial-not-allowed",
        lambda: filed(profile("EM", partial_licence=False)).refused("EM", use_at_em(part_of=(29,))),
    ),
    ("contract-later", lambda: filed().refused("EM", use_at_em(signed_on=DAY.toordinal() + 1))),
    (
        "contract-later",
        lambda: filed().refused("EM", replace(sale("aurora", "borealis"), signed_on=DAY.toordinal() + 1)),
    ),
    ("date-impossible", lambda: filed().refused("EM", replace(sale("aurora", "borealis"), signed_on=-1))),
    ("licence-not-recordable", lambda: filed(profile("EM", recordable=False)).refused("EM", use_at_em())),
    ("licence-not-recordable", lambda: japanese().refused("EM", use_at_em())),
    ("sublicence-not-recordable", lambda: sublicence(power=True, wider=False, allowed=False)),
    ("no-power-to-sublicense", lambda: sublicence(power=False, wider=False)),
    ("beyond-parent-licence", lambda: sublicence(power=True, wider=True)),
    ("territory-outside-right", lambda: filed().refused("EM", licence("aurora", "daintree", ("RU",)))),
    ("territory-outside-right", lambda: asked().refused("EM", licence("aurora", "daintree", ("EM", "RU")))),
    ("term-impossible", lambda: filed().refused("EM", licence("aurora", "daintree", ("EM",), term=(-1, 0, 0)))),
    ("term-impossible", lambda: filed().refused("EM", licence("aurora", "daintree", ("EM",), term=(0, 0, 2**62)))),
    ("term-beyond-right", lambda: once_only().refused("EM", licence("aurora", "d", ("EM",), term=(10, 0, 2)))),
    ("exclusive-conflict", lambda: licensed().refused("CH", licence("aurora", "borealis", ("CH",)))),
    ("not-renewable", lambda: once_only().refused("EM", Renew("mark"))),
    ("too-early", renewed_at_once),
    ("longest-term-reached", at_the_longest_term),
    ("opposition-not-offered", lambda: filed(profile("EM", NONE)).refused("EM", Oppose("mark", "carpathia", ""))),
    ("window-closed", lambda: window_over(PRE)),
    ("window-closed", lambda: window_over(POST)),
    ("window-open", lambda: filed().refused("EM", Decide("mark", upheld=False, grounds=""))),
    ("own-right", lambda: filed().refused("EM", Oppose("mark", "aurora", ""))),
    ("nothing-to-decide", lambda: filed(profile("EM")).refused("EM", Decide("mark", upheld=True, grounds=""))),
    ("entry-unknown", lambda: filed().refused("EM", Correct("mark", "00" * 32, "", "", ""))),
    ("entry-of-another-office", entry_of_another_office),
    ("field-not-correctable", field_not_correctable),
    ("field-not-correctable", lambda: field_not_correctable("words", "")),
    ("field-not-correctable", words_of_a_later_entry),
    ("already-frozen", lambda: frozen().refused("EM", Freeze("mark", "a court", ""))),
    ("not-frozen", lambda: filed().refused("EM", Unfreeze("mark", "a court", ""))),
]


def asked():
    harness = filed()
    harness.must("EM", Extend("mark", ("RU",)))
    return harness


def part_sale():
    return sale("aurora", "borealis", goods=(29,))


def use_at_em(**other):
    return replace(licence("aurora", "daintree", ("EM",)), **other)


def examined():
    harness = RightsHarness(profile("JP", earlier_marks=True))
    harness.file("JP")
    return harness


def japanese():
    """Non-exclusive patent licences cannot be recorded; all others can."""
    return filed(profile("EM", unrecordable=((Kind.PATENT, False),)), kind="patent")


def once_only():
    return filed(profile("EM", renewable=False))


@pytest.mark.sampled(4)
@pytest.mark.parametrize(("code", "provoke"), CASES, ids=[f"{i}-{code}" for i, (code, _) in enumerate(CASES)])
def test_an_entry_that_cannot_stand_is_refused_with_its_reason(code, provoke):
    assert provoke() == code


def test_every_reason_has_a_case_and_every_case_a_reason():
    """The cases for the reasons of links and courts are in tests/interop; stories name theirs after an arrow."""
    stories = "".join(path.read_text("utf-8") for path in Path(__file__).parent.glob("test_*.py"))
    told = {*re.findall(r" => ([a-z-]+)", stories), *(end for _, end in OF_DEPOSITS)} & set(REASONS) - set(LINK_REASONS)
    assert {code for code, _ in (*CASES, *OF_PERIODS, *OF_DUTIES)} | told == set(REASONS) - set(LINK_REASONS)
