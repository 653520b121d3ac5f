"""What the elements of one right say together: its state, its present owners, and what is in force on it.

Whatever may bear on these and is not understood goes into the notes.

Not here: where the elements stand (`xml_paths`), and the values of dates, numbers and classes (`reading`).
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from msgspec import Struct

from ipchain.problems import truncate
from ipchain.register_files import xml_codes as codes
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import AND, Fields, InvalidField
from ipchain.register_files.statuses import state_of
from ipchain.suggestions import format_short_list

_folded: Final = lru_cache(maxsize=1024)(normalise_words)
_SPELLINGS: Final = ("original", "docdba", "docdb")
_PERSON: Final = ("first_name", "middle_name", "last_name", "second_last_name")
_NO_HABITS: Final = codes.Habits()
_OFFICES: Final = re.compile(rf"[A-Z]{{2}}(?:[ ,;{AND}]+[A-Z]{{2}})*")
_MOST_NOTES: Final = 30
_MOST_STANDING: Final = 200


class Node(Struct, gc=False):
    """The contents of one scope: its fields with their ranks, and the scopes inside it. `word` names its element."""

    scope: str
    word: str
    fields: Fields = {}
    ranks: dict[str, float] = {}
    children: list["Node"] = []
    fault: InvalidField | None = None

    def of(self, *scopes: str) -> list["Node"]:
        """The children with these scopes."""
        return [child for child in self.children if child.scope in scopes]


class Notes:
    """What was assumed or not understood, how often, and where first. `place` names the record that is being read."""

    def __init__(self) -> None:
        self.place = ("", 0)
        self._counts: Counter[str] = Counter()
        self._first: dict[str, tuple[str, int]] = {}

    def add(self, text: str) -> None:
        """Note something about the present record."""
        if len(self._first) > 100 * _MOST_NOTES and text not in self._first:
            text = "further things are not understood"
        self._counts[text] += 1
        self._first.setdefault(text, self.place)

    def doubt(self, what: str) -> None:
        """Note what may bear on owner, status or licence."""
        self.add(f"not understood: {what}")

    def lines(self) -> list[str]:
        """One line for each of the first notes, and one for the rest."""
        lines = [
            f"{text} ({file}, record {row}{f', and {self._counts[text] - 1:,} more' * (self._counts[text] > 1)})"
            for text, (file, row) in self._first.items()
        ]
        rest = [text.removeprefix("not understood: ") for text in list(self._first)[_MOST_NOTES:]]
        return [*lines[:_MOST_NOTES], *([f"also: {format_short_list(rest, 100)}"] if rest else [])]


class RowMaker:
    """Turns nodes into the fields of rows. `office` counts for records that name none."""

    def __init__(self, office: str, notes: Notes, *, old_reading: bool = False) -> None:
        self._office, self._notes, self._is_old = office, notes, old_reading

    def habits(self, fields: Fields) -> codes.Habits:
        """Those of the record's office."""
        return codes.HABITS.get(fields.get("office", self._office), _NO_HABITS)

    def parts(self, right: Node) -> list[Fields]:
        """Complete the fields of a right, and return its parties, classes, licences and claims."""
        fields, habits = right.fields, self.habits(right.fields)
        if right.scope == "ST.36 patent":
            if fields.get("status") in codes.NO_STATUS[: 1 if self._is_old else None]:
                del fields["status"]
            _flatten(right)
            if "not_granted" in fields and not self._is_old:  # some offices gave the code B to an application
                fields.pop("registration_number", None)
                fields |= {"state": "examination", "published": fields.pop("registered", fields["not_granted"])}
        recordals = right.of("recordal")
        if recordals and "state_code" in recordals[0].fields:
            recordals = self._fold_events(right, recordals)
        if "kind" in fields:
            fields["kind"] = codes.KINDS.get(_folded(fields["kind"]), fields["kind"])
        self._settle_state(right, recordals)
        more = self.owners(right.of("owner", "applicant"), habits)
        if right.of("licensee"):
            recordals += [Node("recordal", "", one.fields, {}, [one]) for one in right.of("licensee")]
        if recordals:
            more += self.interests(recordals, habits)
        more += _classes(right.of("classes"), habits)
        more += (one.fields for one in right.of("basic"))
        more += self._priorities(right, habits)
        return more

    # ---- state --------------------------------------------------------------------------------------

    def _settle_state(self, right: Node, recordals: Sequence[Node]) -> None:
        fields = right.fields
        word, is_granted = _folded(fields.get("status", "")), "registered" in fields
        state = fields.get("state") or codes.STATES.get(word, ("", ""))[is_granted]
        if word == codes.OPPOSITION_UNDECIDED and "opposed" in fields:
            state = "post-grant-challenge"
        if state == codes.ENDED or (not word and "ended" in fields and right.scope.endswith("patent")):
            grounds = " ".join(_folded(one.fields.get(key, "")) for one in recordals for key in ("what", "ground"))
            has_run_out = codes.RAN_OUT.search(grounds) or fields.get("expires", "9") <= fields.get("ended", "")
            state = "withdrawn" if not is_granted else "expired" if has_run_out else "cancelled"
            if not has_run_out and not right.scope.endswith("patent"):
                self._notes.add(f"'{truncate(fields['status'])}' does not say how the right ended: read as {state}")
            fields.setdefault("status", "ended")
        if state:
            fields["state"] = state
        if "ended" in fields or "status_date" in fields:
            state = state or state_of(word)
            if state == "expired" and "expires" in fields:
                fields.pop("ended", None)
            elif state in {"withdrawn", "refused", "cancelled", "surrendered"} and "status_date" in fields:
                fields.setdefault("ended", fields["status_date"])

    def _fold_events(self, right: Node, events: list[Node]) -> list[Node]:
        """Give the right what its events of ST.27 leave, and return those about licences."""
        fields, licensing = right.fields, []
        for event in sorted(events, key=lambda one: one.fields.get("day", "")):
            said = event.fields
            code, day = said.get("event", ""), said.get("day", "")
            if code.startswith("S"):
                licensing.append(event)
            elif "licence_territory" in said and said["licence_territory"] != fields.get("office"):
                self._notes.doubt(f"event {truncate(code)}, which counts in some states only")
                continue
            if code.startswith("F"):
                fields.setdefault("registered", day)
            if said.get("state_code") == "A" and said.get("stage") in codes.STAGES:
                fields |= {"status": f"A-{said['stage']}", "state": codes.STAGES[said["stage"]]}
                fields.pop("ended", None)
            elif said.get("state_code") in {"N", "T"} and fields.get("status") not in {"N", "T"}:
                fields |= {
                    "status": said["state_code"],
                    "state": "ceased" if "registered" in fields else "discontinued",
                }
                fields["ended"] = said.get("ended", day)
            if "words" in said:
                fields["words"] = said["words"]
            if "fee_due" in said:
                fields["expires" if _is_true(said, "is_last_term") else "fee_due"] = said["fee_due"]
            right.children += event.of("priority")
            if said.get("share") == "Partial":
                self._notes.doubt("a partial transfer")
            elif (owners := event.of("owner", "applicant")) and code not in codes.NOT_RECORDED:
                right.children = [*(one for one in right.children if one.scope not in {"owner", "applicant"}), *owners]
        return licensing

    # ---- owners -------------------------------------------------------------------------------------

    def owners(self, parties: Sequence[Node], habits: codes.Habits) -> list[Fields]:
        """One part for each party. One that has only a key has it as `key` too."""
        parts = []
        if len(parties) > 1:
            parties = _each_once(parties, habits, _SPELLINGS[: 1 if self._is_old else None])
        for party in parties:
            said = party.fields
            name, rank = name_of(party, habits), said.get("party_type", "")
            if not rank and habits.party_types and len(said.get("sequence", "")) == 2:
                rank = said["sequence"]
            if rank == codes.CORRESPONDENT or (said.get("designation") == "us-only" and not habits.party_types):
                continue
            part = {"owner": name or said.get("key", ""), "role": party.scope}
            if not name and "key" in said:
                part["key"] = said["key"]
            if rank:
                part["owner_rank"] = rank
            if "country" in said:
                part["country"] = said["country"]
            parts.append(part)
        # Where a record lists ten owners or more, 10 is their count and not a type.
        if habits.party_types and any(len(party.fields.get("sequence", "")) == 1 for party in parties):
            for part in parts:
                part.pop("owner_rank", None)
        return parts

    def check_transfer(self, parts: Sequence[Fields]) -> None:
        """The record's own list of owners counts. Note it if the newest transfer names somebody else."""
        transferees = {normalise_words(part["transferee"]) for part in parts if part.get("transferee")}
        if transferees and not transferees <= {normalise_words(part["owner"]) for part in parts if "owner" in part}:
            self._notes.doubt("the newest transfer names a party that is not listed as an owner")

    # ---- licences and pledges -----------------------------------------------------------------------

    def interests(self, recordals: Sequence[Node], habits: codes.Habits) -> list[Fields]:
        """The licences and pledges that these entries leave in force, and the parties of the newest transfer."""
        standing: list[Fields] = []
        transferees: Sequence[Node] = ()
        for recordal in sorted(recordals, key=lambda one: one.fields.get("day", "")):
            said = recordal.fields
            if len(standing) > _MOST_STANDING:
                self._notes.doubt(f"the entries after {_MOST_STANDING} licences and pledges")
                break
            if _is_security(recordal):
                self._apply_security(recordal, standing, habits)
                continue
            if not _is_known(recordal):
                self._notes.doubt(f"an entry '{truncate(said['what'], 80)}'")
            elif said.get("share", "").startswith("Partial"):
                self._notes.doubt("a partial transfer")
            else:
                transferees = recordal.of("owner") or transferees
            is_licence = recordal.of("licensee") or "licence_event" in said or recordal.word in {"licence", "license"}
            for licence in recordal.of("recordal") or ([recordal] if is_licence else []):
                self._apply_licence({**said, **licence.fields}, licence.of("licensee"), standing, habits)
            if said.get("event", "").startswith("S") and not is_licence and not recordal.of("recordal"):
                self._notes.doubt(f"event {truncate(said['event'])}, which names no licensee")
        return [*standing, *({"transferee": name_of(party, habits)} for party in transferees)]

    def _apply_security(self, recordal: Node, standing: list[Fields], habits: codes.Habits) -> None:
        said = recordal.fields
        if not codes.RELEASE.search(_folded(said["what"])):
            holders = (name_of(party, habits) for party in recordal.of("owner"))
            standing += ({"pledgee": name, "pledge_date": said.get("day", "")} for name in holders)
            return
        releasing = {normalise_words(name_of(party, habits)) for party in recordal.of("assignor")}
        kept = [one for one in standing if normalise_words(one.get("pledgee", "")) not in releasing]
        if len(kept) == len(standing):
            self._notes.doubt("a release by a party that holds no security")
        standing[:] = kept

    def _apply_licence(
        self, said: Fields, parties: Sequence[Node], standing: list[Fields], habits: codes.Habits
    ) -> None:
        # A closing `AND` keeps a name with a semicolon whole.
        found = (name_of(party, habits) or party.fields.get("key") for party in parties)
        names = "".join(f"{name}{AND}" for name in found if name)
        event, status = _folded(said.get("licence_event", "")), _folded(said.get("licence_status", "valid"))
        code, written = _folded(said.get("event", "")), said.get("category", "")
        category = codes.CATEGORIES.get(_folded(written), written) or codes.CATEGORIES.get(code, "")
        if category == codes.OFFER:
            self._notes.add("an offer of licences is no licence")
            return
        holder, start = "pledgee" if category == codes.PLEDGE else "licensee", _start_of(said)
        is_ending = codes.ENDS.search(event) or codes.ENDS.search(code)

        def is_same(one: Fields) -> bool:
            if "identifier" in said and "identifier" in one:
                return one["identifier"] == said["identifier"]
            is_later = is_ending or event == "amendment" or start in {one.get("licence_start"), one.get("pledge_date")}
            return one.get(holder) == names and bool(is_later)

        if is_ending or event == "amendment" or codes.ENDS.search(status) or "identifier" in said:
            before = len(standing)
            standing[:] = [one for one in standing if not is_same(one)]
            if codes.ENDS.search(status) or (is_ending and (len(standing) < before or not standing)):
                self._notes.add("a licence or pledge that has ended is left out")
                return
        part: Fields = {key: said[key] for key in ("identifier", "licence_classes") if key in said}
        if is_ending or event not in codes.GRANTS:
            part |= {"licensee": names, "licence_event": said.get("licence_event") or said["event"]}
        elif category == codes.PLEDGE:
            part |= {"pledgee": names, "pledge_date": start}
        else:
            part |= {"licensee": names, "licence_start": start, "licence_end": said.get("licence_end", "")}
            part |= {"exclusive": category} if category else {}
        standing.append(self._with_limits(part, said, status))

    def _with_limits(self, part: Fields, said: Fields, status: str) -> Fields:
        """The licence or pledge with its territory. Notes the limits that cannot be read."""
        limitation = _folded(said.get("limitation", "false"))
        if limitation == "remove from list" or (limitation not in {"false", "0"} and "licence_classes" not in said):
            part.pop("licence_classes", None)
            self._notes.doubt("the limits of a licence's goods; it is taken for all")
        if _OFFICES.fullmatch(said.get("licence_territory", "")):
            part["licence_territory"] = said["licence_territory"]
        elif "licence_territory" in said:
            self._notes.doubt("a licence's territory in words; it is taken for the whole")
        if "period" in said and "licence_end" not in said:
            self._notes.doubt("a licence's period in words; it is taken without an end")
        if status not in codes.IN_FORCE:
            self._notes.doubt(f"a licence's status '{truncate(said['licence_status'])}'; it is taken as in force")
        if _is_true(said, "is_sublicence") or "sub" in f"{said.get('licence_event')} {said.get('category')}".lower():
            self._notes.add("a sub-licence is taken as a licence from the owner")
        return part

    # ---- priorities ---------------------------------------------------------------------------------

    def _priorities(self, right: Node, habits: codes.Habits) -> Iterator[Fields]:
        fields, claims = right.fields, right.of("priority")
        for claim in claims:
            status = _folded(claim.fields.get("claim_status", ""))
            if _is_true(claim.fields, "is_partial") or status == "partially refused":
                self._notes.add("a priority for a part of the goods is left out")
            elif status not in codes.FAILED_CLAIMS:
                yield claim.fields
        if habits.backdates and not claims and fields.get("registered", "9") < fields.get("filed", ""):
            yield {"priority_date": fields["registered"]}


def name_of(party: Node, habits: codes.Habits) -> str:
    """Empty for a party that has none, or only a key."""
    said = party.fields
    if party.word == "partyidentifier":
        said["key"] = said.pop("name", said.get("key", ""))
    elif said.get("key", "").startswith("http"):
        said["key"] = said["key"].rpartition("/")[2]
    name = said.get("name") or " ".join(said[part] for part in _PERSON if part in said)
    return name or ("" if habits.legal_forms else said.get("legal_name", ""))


def _each_once(parties: Sequence[Node], habits: codes.Habits, spellings: Sequence[str]) -> list[Node]:
    """Without the keys of parties that are named too, and without the EPO's own spellings of their names."""
    named = {one.fields.get("key") for one in parties if name_of(one, habits)} - {None}
    best = next((spelling for spelling in spellings for one in parties if one.fields.get("spelling") == spelling), "")
    return [
        one
        for one in parties
        if (name_of(one, habits) or one.fields.get("key") not in named)
        and (not best or one.fields.get("spelling", best) == best)
    ]


def _flatten(right: Node) -> None:
    """Take the newest version of each list, and the dates of the publications."""
    newest: dict[str, Node] = {}
    for version in right.of("version"):
        known = newest.setdefault(version.word, version)
        if version.fields.get("changed", "") > known.fields.get("changed", "9"):
            newest[version.word] = version
    right.children += (child for version in newest.values() for child in version.children)
    for one in sorted((one.fields for one in right.of("publication")), key=lambda said: said.get("day", "")):
        if "code" in one:
            right.fields["publication"] = max(one["code"], right.fields.get("publication", ""))
        if "day" in one and (right.word == "uspatentgrant" or one.get("code", "").startswith("B")):
            right.fields.setdefault("registered", one["day"])
            right.fields.setdefault("registration_number", one.get("document", ""))
        elif "day" in one and one.get("code", "").startswith("A"):
            right.fields.setdefault("published", one["day"])
        if "day" in one and right.word == "exchangedocument":  # one for each publication
            right.fields["changed"] = one["day"]


def _classes(nodes: Sequence[Node], habits: codes.Habits) -> list[Fields]:
    """The Nice classes. If the record marks some as active, only those."""
    found = list(_nice_classes(nodes))
    active = [one for one in found if one.get("class_status") == codes.ACTIVE_CLASS]
    numbers = (number for one in active or found for number in one["classes"].split(AND))
    kept = dict.fromkeys(number for number in numbers if number not in habits.other_classes)
    return [{"classes": AND.join(kept)}] if kept else []


def _nice_classes(nodes: Sequence[Node]) -> Iterator[Fields]:
    for node in nodes:
        if _folded(node.fields.get("class_system", "nice")).startswith(("nice", "niz", "ncl")):
            if "classes" in node.fields:
                yield node.fields
            yield from _nice_classes(node.children)
        else:
            yield from _nice_classes([child for child in node.children if "class_system" in child.fields])


def _start_of(licence: Fields) -> str:
    return licence.get("licence_start") or licence.get("day") or licence.get("licence_date", "")


def _is_true(fields: Fields, name: str) -> bool:
    return fields.get(name, "").lower() in {"true", "1"}


def _is_known(recordal: Node) -> bool:
    what = _folded(recordal.fields.get("what", ""))
    return not what or bool(codes.SHOWN_ELSEWHERE.fullmatch(what))


def _is_security(recordal: Node) -> bool:
    """True for an assignment that grants or releases a security."""
    what = _folded(recordal.fields.get("what", ""))
    return recordal.word == "assignment" and bool(codes.SECURITY.search(what) or codes.RELEASE.search(what))
