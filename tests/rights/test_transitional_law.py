"""Terms that depend on the day of filing or of registration. The worked cases are in `cases/periods`."""

import json
from datetime import date

import pytest

from ipchain.rights.life_cycles.lifecycle import Event, State
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.parts import (
    RegisterPart,
    apply_event,
    complete_imported_part,
    get_protected_state,
    open_part,
)
from ipchain.scenario.data.law_editions import InvalidLaw, load_profiles_under

DAY = date.fromisoformat


def profile(code, law=NEWEST_EDITION):
    return load_profiles_under(law, [code])[code]


def corrected(edition, path, value):
    return f"{edition} {json.dumps({'DE': {path: [value, 'Invented', '2026-01-01', 'unverified', '']}})}"


def last_day_of_import(code, kind, filed, registered, today, law=NEWEST_EDITION):
    rules = build_office_law(profile(code, law)).kinds[Kind(kind)]
    part = RegisterPart(code, rules.life_cycle, get_protected_state(rules.life_cycle), "1", DAY(filed))
    part = complete_imported_part(
        part, rules, DAY(today), published_on=None, registered_on=DAY(registered), expires_on=None
    )
    return str(part.to_stated_expiry(part.expires_on))


@pytest.mark.parametrize(
    ("code", "kind", "filed", "registered", "today", "last_day"),
    [
        ("DE", "trade-mark", "1974-01-25", "1975-03-04", "2026-01-13", "2034-01-31"),
        ("DE", "trade-mark", "2018-11-05", "2019-01-13", "2026-01-13", "2028-11-30"),
        ("DE", "trade-mark", "2018-11-05", "2019-01-14", "2026-01-13", "2028-11-05"),
        ("US", "trade-mark", "1963-02-01", "1964-03-03", "1990-01-02", "2004-03-03"),
        ("US", "trade-mark", "1963-02-01", "1964-03-03", "2005-01-03", "2014-03-03"),
        ("US", "patent", "1970-02-02", "1971-03-02", "1980-01-02", "1988-03-02"),
        ("US", "patent", "1977-02-01", "1978-06-13", "1980-01-02", "1997-02-01"),
        ("JP", "design", "2007-03-30", "2008-02-01", "2010-01-04", "2023-02-01"),
        ("JP", "design", "2007-04-02", "2008-02-01", "2010-01-04", "2028-02-01"),
    ],
)
def test_an_imported_right_has_the_terms_of_its_days(code, kind, filed, registered, today, last_day):
    assert last_day_of_import(code, kind, filed, registered, today) == last_day


def test_a_later_grant_can_bring_a_right_under_the_newer_law():
    rules = build_office_law(profile("US")).kinds[Kind.PATENT]
    filed = open_part("US", rules, "1", DAY("1977-02-01"), DAY("1977-02-01"))
    granted = apply_event(filed, rules, Event.DECIDE_FOR, DAY("1978-06-13"))
    assert (granted.state, granted.to_stated_expiry(granted.expires_on)) == (State.IN_FORCE, DAY("1997-02-01"))


def test_an_old_right_cites_the_old_fact():
    old, new = (
        profile("US").for_right(Kind.DESIGN, DAY(day), DAY("2016-01-05")) for day in ("2015-05-12", "2015-05-13")
    )
    assert [one.fact("registers.KIND.protection.term", Kind.DESIGN).value for one in (old, new)] == [Term(14), Term(15)]
    assert old.protection[Kind.DESIGN].term.article == "35 U.S.C. § 173 note"


def test_the_edition_before_has_no_transitional_law_even_as_a_correction():
    law = corrected("2027-01", "registers.trade-mark.registered_before.2019-01-14.protection.ends", "month-end")
    assert last_day_of_import("DE", "trade-mark", "2018-11-05", "2019-01-13", "2026-01-13", law) == "2028-11-05"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edition", "path", "said"),
    [
        (NEWEST_EDITION, "registers.patent.filed_before.2019-02-30.protection.term", "not a day of the calendar"),
        (NEWEST_EDITION, "registers.patent.filed_before.soon.protection.term", "not a date"),
        (NEWEST_EDITION, "registers.patent.filed_before.2019-01-01.opposition.window", "has no key 'opposition'"),
        (NEWEST_EDITION, "registers.patent.filed_before", "not a date"),
        ("2026-12", "registers.patent.filed_before.2019-01-01.protection.term", "has no fact"),
    ],
)
def test_transitional_law_that_cannot_be_applied_is_refused(edition, path, said):
    with pytest.raises(InvalidLaw, match=said):
        profile("DE", corrected(edition, path, "5 years"))


def test_every_office_knows_who_is_outside_the_treaties():
    for code in ("DE", "KE", "QM"):
        madrid, hague = (profile(code).fact(f"{route}.non_members").value for route in ("madrid", "hague"))
        assert ("VE" in madrid, "AU" in madrid, "AU" in hague) == (True, False, True)
        assert (madrid | hague).isdisjoint({"MT", "SN", "LU", "OA", "QM"})
        assert profile(code, "2027-01").fact("madrid.non_members") is None
