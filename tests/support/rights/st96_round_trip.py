"""Export registers as ST.96, import the files, and compare. Also stories to do that with."""

import re
from collections import Counter

from ipchain.foundation.random_streams import RandomStream
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.register_files.st96 import assign_export_numbers, export_st96, find_export_losses
from ipchain.rights.actions import Challenge, Decide, Discharge, EndLicence, Freeze, Grant, Pledge, Seize
from ipchain.rights.life_cycles.lifecycle import Phase
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.importing import build_imported_part
from ipchain.rights.records.parts import advance_part
from ipchain.scenario.completing.imported_names import build_holding
from tests.support.rights.periods_harness import consortium, drawn_entry
from tests.support.rights.rights_harness import filing, licence, sale


def drawn_story(seed, entries=60):
    """A harness after filings, designations, dealings, interests and challenges, many on the last day of a period."""
    harness, draw = consortium(wipo=seed % 3 == 0), RandomStream(seed, "st96")
    for number in range(entries):
        names = harness.registers.list_right_ids()
        if not names or draw.happens(3, 5):
            harness.submit(drawn_entry(harness, draw))
            continue
        right = harness.registers.right(draw.choose(names[-4:]))
        name, at, owner = right.id, draw.choose(right.parts).office, right.title.list_owners()[0][0]
        goods, kind = draw.choose(((), right.nice_classes[:1])), draw.choose(("trade-mark", "design", "utility-model"))
        acts = (
            filing(f"n{number}", "R&D <Ltd>", kind, (9,) * (kind == "trade-mark"), f"{number}/26", words="A & 星"),
            licence(owner, "cirrus", (at,), exclusive=draw.happens(1, 2), power=True, right=name, goods=goods),
            licence("cirrus", "Vesta; Sons", (at,), term=(1, 0, 0), right=name, goods=goods),
            sale(owner, "umbra", (1, draw.choose((2, 3))), right=name),
            sale(owner, "umbra", goods=goods, right=name),
            Pledge(name, owner, draw.choose(("bank", "fund")), goods),
            Challenge(name, "rival", "invalidity", goods),
            Decide(name, draw.happens(1, 2), ""),
            Grant(name),
            draw.choose((EndLicence(name, "cirrus"), Discharge(name, "bank"))),
            draw.choose((Seize(name, "fund"), Freeze(name, "", ""))),
        )  # fmt: skip
        harness.do(at, draw.choose(acts))
    return harness


def remove_refused_limits(content):
    """A sub-licence or a partial priority refuses its record. Without their marks, the rest can be compared."""
    tags = rb"com:SublicenceIndicator|com:RelatedLicenceIdentifier|tmk:PriorityPartialIndicator"
    return re.sub(rb"<(%b)>.*?</\1>" % tags, b"", content)


def _has_refused_limit(one):
    return "partial-priority" in one.remarks or any(it.parent_number and not end for it, end in one.licences)


def round_trip(extracts, on, names, laws):
    """The files, each difference after their import that `find_export_losses` does not name, and counts."""
    files, wrong, seen = export_st96(extracts, on, names).files, [], Counter()
    for file in files:
        office, kind = file.name.removesuffix(".xml").split("-", 1)
        written = [one for one in extracts if (one.office, one.kind) == (office, kind)]
        content = remove_refused_limits(file.content)
        reading = read_register(((file.name, content),), Hints(), laws[office], on, office=office)
        if content != file.content:
            refused = read_register(((file.name, file.content),), Hints(), laws[office], on, office=office).refused
            if [refusal.field for refusal in refused] != ["limitation"] * sum(map(_has_refused_limit, written)):
                wrong.append(f"{file.name}: sub-licences and partial priorities refuse {refused}")
        wrong += [*map(str, reading.refused), *(note for note in reading.notes if "not understood" in note)]
        back = {taken.number: taken for taken in reading.imported}
        for one, number in zip(written, assign_export_numbers(written), strict=True):
            left_out, found = find_export_losses(one, names), back.get(number)
            expected = _as_written(one, names)
            came = _as_read(found, laws[office], on) if found else {}
            excused = {field for code in left_out for field in _EXCUSED.get(code, ())}
            wrong += [
                f"{file.name} {one.right}: {field} {value} came back as {came.get(field)}"
                for field, value in expected.items()
                if field not in excused and came.get(field) != value
            ]
            seen.update([kind, one.state, *left_out, *(field for field in _RARE if expected[field])])
    return files, wrong, seen


_EXCUSED = {
    "design-state": ("state",),
    "invented-office": ("offices",),
    "characters": ("words", "owners"),
}
_RARE = ("licences", "pledges", "priority", "basic mark")


def _as_written(one, names):
    has_run_out = one.state in {"expired", "ceased"} and one.last_day
    pledges = (interest for interest in one.interests if interest.sort == "pledge")
    is_attacked = one.kind == "trade-mark" and any(ground in {"invalidity", "non-use"} for ground, _ in one.challenges)
    return {
        "kind": one.kind,
        "state": "challenged" if is_attacked and one.phase is Phase.PROTECTED else one.state,
        "words": one.words,
        "classes": one.classes if one.kind == "trade-mark" else (),
        "owners": one.list_owner_names(names),
        "days": (one.filed_on, one.published_on, one.registered_on),
        "end": one.state_since if one.phase is Phase.ENDED and not has_run_out else one.last_day,
        "licences": {
            (
                names.get(it.licensee, it.licensee),
                it.exclusive,
                it.known_start,
                it.last_day,
                it.territory,
                _goods(one, it),
            )
            for it, ended_on in one.licences
            if not ended_on
        },
        "pledges": {(names.get(it.holder, it.holder), it.entered_on, _goods(one, it)) for it in pledges},
        "priority": [(one.priority.number, one.priority.filed_on)] if one.priority else [],
        "basic mark": [(one.basic_mark.number, one.basic_mark.filed_on)] if one.basic_mark else [],
        "offices": [it.office for it in (one.priority, one.basic_mark) if it],
    }


def _goods(one, item):
    return item.goods if one.kind == "trade-mark" else ()


def _as_read(taken, law, on):
    holding = build_holding(taken, "", str)
    return {
        "kind": taken.kind,
        "state": advance_part(
            build_imported_part(holding, law.office, law.kinds[Kind(taken.kind)], on), on
        ).state.value,
        "words": taken.words,
        "classes": taken.classes,
        "owners": list(taken.owners),
        "days": (taken.filed, taken.published, taken.registered),
        "end": taken.expires,
        "licences": {(it.licensee, it.exclusive, it.start, it.end, it.territory, it.classes) for it in taken.licences},
        "pledges": {(it.pledgee, it.entered, it.classes) for it in taken.pledges},
        "priority": [(it.number, it.filed) for it in taken.priorities],
        "basic mark": [(it.number, it.filed) for it in taken.basic_marks],
        "offices": [it.office for it in (*taken.priorities, *taken.basic_marks)],
    }
