"""Precision and recall of the registry on invented holders, each spelt by one to five offices.

    python -m tests.campaigns.holder_spellings --holders 10000 --seed 2

The names and the ways to misspell them are model-made, by the author of the matching rule. Real registers will give
other figures. Some variations are such that the rule cannot find them (`HARD`), and a tenth of the holders are drawn to
look like another one. Afterwards two offices correct every mistake by `split` and `merge`.
"""

import argparse
import re
import sys
import time
from collections import Counter, defaultdict
from dataclasses import dataclass, replace

from ipchain.analysis.metrics.identities import count_linkage_pairs
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.holder_names import Spelling, transliterate
from ipchain.identity.holders import EnrolHolder, HolderRegistry, MergeHolders, SplitHolder

OFFICES = ("QM", "QN", "QP", "QR", "QS")
SYLLABLES = re.findall(
    r"\S+",
    "al ber bo cha dan del dor el fen gar hal jo ka kor lin lu mar mü na nor o pha ra rö sa sel shi sto ta tsu va "
    "ve wex ya zhu zen é ix on us",
)
TRADES = re.findall(
    r"\S+",
    "Foods Textiles International Manufacturing Technologies Laboratories Pharmaceuticals Industries Brothers Trading "
    "Motors Systems Engineering Media Chemicals Logistics",
)
SHORT = {
    "International": "Int'l", "Manufacturing": "Mfg.", "Technologies": "Tech.", "Laboratories": "Labs",
    "Pharmaceuticals": "Pharma", "Industries": "Ind.", "Brothers": "Bros.", "Engineering": "Eng.", "Systems": "Sys.",
    "Chemicals": "Chem.",
}  # fmt: skip
FORMS = {
    "DE": (("GmbH", "G.m.b.H.", "Gesellschaft mit beschränkter Haftung"), ("AG", "Aktiengesellschaft")),
    "GB": (("Ltd", "Limited", "Ltd."), ("plc", "P.L.C.", "Public Limited Company")),
    "US": (("Inc.", "Incorporated", "Inc"), ("LLC", "L.L.C.")),
    "FR": (("SA", "S.A.", "Société Anonyme"), ("SARL", "S.à r.l."), ("SAS", "Société par actions simplifiée")),
    "RU": (("OOO", "LLC", "Limited Liability Company"), ("AO", "JSC", "Joint Stock Company")),
    "JP": (("Kabushiki Kaisha", "K.K.", "Co., Ltd."), ("Godo Kaisha", "G.K.")),
}
GIVEN = ("Anna", "Boris", "Chloé", "Daniel", "Elena", "Hans", "Ivan", "Jürgen", "Kenji", "Maria", "Olga", "Peter")
CYRILLIC = dict(
    zip(
        ("zh", "sh", "ch", "ts", "ya", "ph", *"abdefghijklmnoprstuvwxyzcqüöé"),
        (*"жшчцяф", *"абдефгхийклмнопрстувв", "кс", *"изкк", "ю", "ё", "э"),
        strict=True,
    )
)


@dataclass(frozen=True)
class Holder:
    """`forms` are the spellings of its legal form; a person has none."""

    words: tuple
    forms: tuple
    country: str
    address: tuple


def _word(chance, least=2):
    return "".join(chance.choose(SYLLABLES) for _ in range(chance.between(least, 3))).capitalize()


def _address(chance):
    return str(chance.between(1, 200)), _word(chance), str(chance.between(10000, 10999)), _word(chance)


def _holder(chance, earlier):
    if earlier and chance.happens(1, 10):
        return _like(chance, chance.choose(earlier))
    country = chance.choose(tuple(FORMS))
    if chance.happens(1, 4):
        return Holder((chance.choose(GIVEN), _word(chance)), (), country, _address(chance))
    words = (_word(chance), *chance.sample(TRADES, chance.between(0, 2)))
    return Holder(words, chance.choose(FORMS[country]), country, _address(chance))


def _like(chance, other):
    """A namesake elsewhere; or at the same address a relative, a subsidiary, or a company of another form."""
    if chance.happens(1, 2):
        return replace(other, address=_address(chance))
    if not other.forms:
        return replace(other, words=(chance.choose([one for one in GIVEN if one != other.words[0]]), *other.words[1:]))
    if chance.happens(1, 2):
        return replace(other, words=(*other.words, chance.choose(("Holding", "Services", "Europe", "II"))))
    return replace(other, forms=chance.choose([one for one in FORMS[other.country] if one != other.forms]))


def _typo(text, chance):
    at, letter = chance.below(len(text)), chance.choose("aeilnorst")
    changed = ("", letter, letter + text[at : at + 1])
    if chance.happens(1, 4):
        return text[:at] + text[at : at + 2][::-1] + text[at + 2 :]
    return text[:at] + chance.choose(changed) + text[at + 1 :] or text


def _cyrillic(text):
    return re.sub("|".join(CYRILLIC), lambda found: CYRILLIC[found[0]], text.lower())


VARIATIONS = {
    "capitals": 30, "umlauts written out": 30, "no legal form": 8, "form first": 8, "abbreviated": 15,
    "surname first": 40, "initial": 15, "typing error": 6, "Cyrillic": 8, "address reordered": 40, "no address": 10,
    "no postcode": 5, "moved": 4, "acronym": 2, "word dropped": 3,
}  # fmt: skip
"""In how many of 100 spellings each is tried."""

HARD = ("moved", "acronym", "word dropped")


def spelt(holder, chance):
    """The name and address at one office, and the variations that changed something."""
    drawn = {name for name, share in VARIATIONS.items() if chance.happens(share, 100)}
    used = set()

    def vary(name, value, varied):
        if name in drawn and varied != value:
            used.add(name)
            return varied
        return value

    words, form = holder.words, chance.choose(holder.forms) if holder.forms else ""
    if form:
        words = vary("word dropped", words, words[:-1] or words)
        words = vary("acronym", words, ("".join(word[0] for word in words),) if len(words) > 1 else words)
        words = vary("abbreviated", words, tuple(SHORT.get(word, word) for word in words))
    else:
        words = vary("initial", words, (f"{words[0][0]}.", *words[1:]))
        words = vary("surname first", words, (f"{words[1]},", words[0]))
    name = " ".join(words)
    name = vary("typing error", name, _typo(name, chance))
    number, street, postcode, city = vary("moved", holder.address, _address(chance))
    postcode = vary("no postcode", postcode, "")
    address = vary(
        "address reordered",
        f"{street} Str. {number}, {postcode} {city}",
        f"{number} {street} Street, {city} {postcode}",
    )
    name, address = vary(
        "Cyrillic", (name, address), (_cyrillic(name), _cyrillic(re.sub(r"Str(\.|eet)", "ul.", address)))
    )
    form = vary("no legal form", form, "")
    name = vary("form first", f"{name} {form}".strip(), f'{form} "{name}"' if form else name)
    name = vary("umlauts written out", name, name.replace("ü", "ue").replace("ö", "oe").replace("ä", "ae"))
    return vary("capitals", name, name.upper()), vary("no address", address, ""), used


@dataclass(frozen=True)
class Record:
    name: str
    holder: int
    office: str
    written: str
    spelling: Spelling
    variations: frozenset


def drawn_records(holders, seed):
    """All spellings, in a drawn order."""
    chance, known, records = RandomStream(seed, "holders"), {}, []
    earlier = []
    while len(known) < holders:
        holder = _holder(chance, earlier)
        if known.setdefault(holder, len(earlier)) < len(earlier):
            continue
        earlier.append(holder)
        for office in chance.sample(OFFICES, chance.between(1, len(OFFICES))):
            name, address, used = spelt(holder, chance)
            spelling = Spelling(transliterate(name), holder.country, transliterate(address))
            records.append(Record(f"r{len(records)}", known[holder], office, name, spelling, frozenset(used)))
    return sorted(records, key=lambda _: chance.one32())


def resolved(records):
    """The registry after all enrolments. Every record gives the same `party`, so the truth cannot leak."""
    registry = HolderRegistry()
    for one in records:
        assert not isinstance(registry.execute(one.office, EnrolHolder(one.name, "holder", one.spelling)), str), one
    return registry


def pairs_in(registry, records):
    return count_linkage_pairs((registry.records[one.name].holder, one.holder) for one in records)


def correct(registry, records):
    """Two offices that know the truth split, then merge. Returns how often they did each."""

    def enter(act):
        assert registry.execute("QM", act) == ()
        assert not isinstance(registry.execute("QN", act), str)
        done[type(act).__name__] += 1

    done, groups, first = Counter(), defaultdict(lambda: defaultdict(list)), {}
    for one in records:
        groups[registry.records[one.name].holder][one.holder].append(one.name)
    for by_truth in groups.values():
        for names in list(by_truth.values())[1:]:
            enter(SplitHolder(tuple(names)))
    for one in records:
        other = first.setdefault(one.holder, one.name)
        if registry.records[other].holder != registry.records[one.name].holder:
            enter(MergeHolders(other, one.name))
    return done


def merged_and_split_again(registry, records, count):
    """Merge so many pairs of different holders, and split them again. True if every identifier is as before."""
    before, groups = {name: one.holder for name, one in registry.records.items()}, defaultdict(list)
    for one in records:
        groups[before[one.name]].append(one.name)
    names = [groups[holder] for holder in sorted(groups)][: 2 * count]
    pairs = list(zip(names[::2], names[1::2], strict=True))
    for act in (
        *(MergeHolders(older[0], newer[0]) for older, newer in pairs),
        *(SplitHolder(tuple(newer)) for _, newer in pairs),
    ):
        assert [bool(registry.execute(office, act)) for office in OFFICES[:2]] == [False, True]
    return before == {name: one.holder for name, one in registry.records.items()}


def _line(what, pairs):
    print(f"{what:34}precision {float(pairs.precision):7.2%}   recall {float(pairs.recall):7.2%}")


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--holders", type=int, default=10_000)
    read.add_argument("--seed", type=int, default=2, help="the rule was developed on seed 1")
    asked = read.parse_args()
    records, began = drawn_records(asked.holders, asked.seed), time.process_time()
    registry = resolved(records)
    print(f"{asked.holders:,} holders, {len(records):,} spellings, {time.process_time() - began:.1f} processor s")
    _line(
        "equal name and country",
        count_linkage_pairs(((one.written.casefold(), one.spelling.country), one.holder) for one in records),
    )
    _line("the registry", pairs_in(registry, records))
    _line(
        "  without the hard variations", pairs_in(registry, [one for one in records if one.variations.isdisjoint(HARD)])
    )
    done = correct(registry, records)
    after = pairs_in(registry, records)
    _line(f"after {done['Split']:,} splits, {done['Merge']:,} merges", after)
    is_restored = merged_and_split_again(registry, records, asked.holders // 10)
    print(f"{asked.holders // 10:,} wrong merges split again; every identifier is back: {is_restored}")
    return not (is_restored and after.precision == after.recall == 1)


if __name__ == "__main__":
    sys.exit(main())
