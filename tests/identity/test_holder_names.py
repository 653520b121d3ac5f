"""Which spellings are one holder. The pairs are model-labelled."""

import pytest

from ipchain.identity import holders
from ipchain.identity.holder_names import Spelling, transliterate
from ipchain.identity.holders import MAX_CANDIDATES_PER_KEY, EnrolHolder, HolderRegistry, MergeHolders, SplitHolder

HOME, AWAY = "Hafenweg 12, 20457 Hamburg", "Markt 3, 28195 Bremen"


def enrolled(*spellings):
    """Each is a name at HOME, or a name, an address and perhaps a country."""
    registry = HolderRegistry()
    for number, one in enumerate(spellings):
        name, address, country, *_ = (one, HOME, "DE") if isinstance(one, str) else (*one, "DE")
        registry.execute(
            "QM", EnrolHolder(str(number), "party", Spelling(transliterate(name), country, transliterate(address)))
        )
    return registry


def identifiers(registry):
    return [one.holder for one in registry.records.values()]


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("Müller & Söhne GmbH", "MUELLER UND SOEHNE G.M.B.H."),
        ("Müller Foods GmbH", "Муллер Фудс ГмбХ"),
        ("Aurora International Ltd.", "The Aurora Int'l Company Limited"),
        ("Aurora Engineering AG", "Aurora Eng. Aktiengesellschaft"),
        ("Aurora Foods AG", "Aurroa Foods"),
        ("Dr. Hans Meier", "MEIER, H."),
        ("Sun Rise S.A.", ("Sunrise SA", "12 Hafenweg, Hamburg")),
        ("Aurora Foods AG", ("Aurora Foods", "")),
        ("Fund II AG", "Fund 2 AG"),
        ("北京曙光", "Beijing Shuguang"),
    ],
)
def test_these_are_one_holder(one, other):
    assert identifiers(enrolled(one, other)) == identifiers(enrolled(other, one)) == [1, 1]


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ("Aurora Foods AG", "Aurora Foods GmbH"),
        ("Aurora Foods AG", "Aurora Foods Holding AG"),
        ("Aurora Foods AG", ("Aurora Foods AG", AWAY)),
        ("Aurora Foods AG", ("Aurora Foods AG", HOME, "AT")),
        ("Aurora Foods AG", ("Aurora Fools AG", "")),
        ("Aurora Fund I AG", "Aurora Fund II AG"),
        ("Aurora Fund 1 AG", "Aurora Fund 12 AG"),
        ("Aurora Holding A GmbH", "Aurora Holding B GmbH"),
        ("ABC AG", "ABD AG"),
        ("Hans Meier", "Olga Meier"),
        ("GmbH", "???"),
    ],
)
def test_these_are_two(one, other):
    assert identifiers(enrolled(one, other)) == identifiers(enrolled(other, one)) == [1, 2]


def test_a_name_without_an_address_joins_neither_of_two_namesakes_nor_bridges_them():
    assert identifiers(enrolled("Hans Meier", ("Hans Meier", AWAY), ("Hans Meier", ""))) == [1, 2, 3]
    assert identifiers(enrolled("Hans Meier", ("Hans Meier", ""), ("Hans Meier", AWAY))) == [1, 1, 2]


def test_a_request_lapses_when_its_records_change_and_a_new_split_gets_a_new_identifier():
    registry = enrolled("Aurora", "Aurora", "Borealis")
    assert registry.execute("QM", MergeHolders("1", "2")) == ()
    assert [len(registry.execute(office, SplitHolder(("1",)))) for office in ("QM", "QN")] == [0, 1]
    assert registry.execute("QN", MergeHolders("1", "2")) == ()
    assert identifiers(registry) == [1, 3, 2]


@pytest.mark.slow
def test_the_work_of_an_enrolment_does_not_grow_with_the_holders_at_one_address(monkeypatch):
    registry, compared = enrolled(*(f"Company {number} AG" for number in range(3 * MAX_CANDIDATES_PER_KEY))), []
    likeness = holders.compare_spellings
    monkeypatch.setattr(holders, "compare_spellings", lambda *pair: compared.append(pair) or likeness(*pair))
    (record,) = registry.execute("QN", EnrolHolder("again", "party", Spelling("COMPANY 0 AG", "DE", HOME)))
    assert (record.holder, len(compared)) == (1, MAX_CANDIDATES_PER_KEY + 1)
