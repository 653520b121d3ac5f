"""Interprets the parsed XML of one right: its state, its current owners, and the licences and pledges in force.

A `limitation` that the ledger cannot take refuses its record. Anything else that is not understood is in the notes.
`xml_paths` says where the elements are, and `reading` parses dates, numbers and classes.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from msgspec import Struct

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files import xml_codes as codes
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import VALUE_SEPARATOR, Fields, InvalidField
from ipchain.register_files.statuses import is_ended_state, parse_status

_normalise: Final = lru_cache(maxsize=1024)(normalise_words)
_SPELLINGS: Final = ("original", "docdba", "docdb")
_NAME_PARTS: Final = ("first_name", "middle_name", "last_name", "second_last_name")
_DEFAULT_CONVENTIONS: Final = codes.OfficeConventions()
_OFFICE_CODES: Final = re.compile(rf"[A-Z]{{2}}(?:[ ,;{VALUE_SEPARATOR}]+[A-Z]{{2}})*")
_MAX_NOTES: Final = 30
_MAX_INTERESTS: Final = 200


class ScopeNode(Struct, gc=False):
    """The parsed contents of one scope (a right, a party, a recordal): its fields, their ranks, and its nested scopes.

    `element_name` is normalised. A record with an `error` will be refused.
    """

    scope: str
    element_name: str
    fields: Fields = {}
    ranks: dict[str, float] = {}
    children: list[ScopeNode] = []
    error: InvalidField | None = None

    def list_children(self, *scopes: str) -> list[ScopeNode]:
        """Return the children that have one of these scopes."""
        return [child for child in self.children if child.scope in scopes]


class ImportNotes:
    """Collects what was assumed or not understood, with a count and the first occurrence of each note.

    `current_record` is the file and the number of the record being read.
    """

    def __init__(self) -> None:
        self.current_record = ("", 0)
        self._counts: Counter[str] = Counter()
        self._first_location: dict[str, tuple[str, int]] = {}

    def add(self, text: str) -> None:
        """Add a note about the current record."""
        if len(self._first_location) > 100 * _MAX_NOTES and text not in self._first_location:
            text = "further things are not understood"
        self._counts[text] += 1
        self._first_location.setdefault(text, self.current_record)

    def add_not_understood(self, subject: str) -> None:
        """Note something that is not understood and may affect the owner, the status or a licence."""
        self.add(f"not understood: {subject}")

    def format_lines(self) -> list[str]:
        """Format one line for each of the first notes, and one line for all the rest."""
        notes = list(self._first_location.items())
        lines = []
        for text, (file, row) in notes[:_MAX_NOTES]:
            repeats = self._counts[text] - 1
            suffix = f", and {repeats:,} more" if repeats else ""
            lines.append(f"{text} ({file}, record {row}{suffix})")

        if remaining := [text.removeprefix("not understood: ") for text, _ in notes[_MAX_NOTES:]]:
            lines.append(f"also: {format_short_list(remaining, 100)}")
        return lines


class XmlRowBuilder:
    """Converts parsed nodes into the fields of rows. `office` is the default for records that name none.

    With `old_reading`, records are interpreted as in version 0.2.
    """

    def __init__(self, office: str, notes: ImportNotes, *, old_reading: bool = False) -> None:
        self._office = office
        self._notes = notes
        self._is_old_reading = old_reading

    def get_conventions(self, fields: Fields) -> codes.OfficeConventions:
        """Return the conventions of the record's office."""
        return codes.OFFICE_CONVENTIONS.get(fields.get("office", self._office), _DEFAULT_CONVENTIONS)

    def build_subrecords(self, right: ScopeNode) -> list[Fields]:
        """Complete the fields of a right, and return its parties, classes, licences and claims."""
        fields = right.fields
        habits = self.get_conventions(fields)
        if right.scope == "ST.36 patent":
            non_statuses = codes.NO_STATUS[:1] if self._is_old_reading else codes.NO_STATUS
            if fields.get("status") in non_statuses:
                del fields["status"]
            _flatten_st36(right)
            if "not_granted" in fields and not self._is_old_reading:  # some offices gave the code B to an application
                fields.pop("registration_number", None)
                fields |= {"state": "examination", "published": fields.pop("registered", fields["not_granted"])}

        recordals = right.list_children("recordal")
        if recordals and "state_code" in recordals[0].fields:
            recordals = self._apply_events(right, recordals)
        if "kind" in fields:
            fields["kind"] = codes.KIND_SYNONYMS.get(_normalise(fields["kind"]), fields["kind"])
        self._derive_state(right, recordals)

        parts = self.list_owners(right.list_children("owner", "applicant"), habits)
        if licensees := right.list_children("licensee"):
            recordals += [ScopeNode("recordal", "", licensee.fields, {}, [licensee]) for licensee in licensees]
        if recordals:
            parts += self.list_interests(recordals, fields)
        parts += _collect_classes(right.list_children("classes"), habits)
        parts += (basic_mark.fields for basic_mark in right.list_children("basic"))
        parts += self._list_priorities(right, habits)
        return parts

    # ---- state --------------------------------------------------------------------------------------

    def _derive_state(self, right: ScopeNode, recordals: Sequence[ScopeNode]) -> None:
        """Set the right's `state` from its status, dates and recordals, and make its `ended` date consistent."""
        fields = right.fields
        status = _normalise(fields.get("status", ""))
        is_granted = "registered" in fields
        state = fields.get("state") or codes.STATES.get(status, ("", ""))[is_granted]
        if status == codes.OPPOSITION_UNDECIDED and "opposed" in fields:
            state = "post-grant-challenge"

        if state == codes.ENDED or (not status and "ended" in fields and right.scope.endswith("patent")):
            grounds = " ".join(
                _normalise(recordal.fields.get(key, "")) for recordal in recordals for key in ("what", "ground")
            )
            # Dates are compared as text, in which "9" is later than any date.
            has_expired = codes.EXPIRY_GROUNDS.search(grounds) or fields.get("expires", "9") <= fields.get("ended", "")
            state = "expired" if has_expired else "ceased"
            if not is_granted:
                state = "discontinued"
            fields.setdefault("status", "ended")
        if state:
            fields["state"] = state

        if "ended" in fields or "status_date" in fields:
            state = state or parse_status(status)
            has_run_out = state == "ceased" and fields.get("expires", "9") <= fields.get("ended", "")
            if (state == "expired" and "expires" in fields) or (has_run_out and right.scope == "ST.96 patent"):
                ended = fields.pop("ended", "")
                if ended > fields["expires"]:
                    fields["state_since"] = ended
                elif state == "ceased":
                    fields.pop("state_since", None)
            elif is_ended_state(state) and state != "expired" and "status_date" in fields:
                fields.setdefault("ended", fields["status_date"])
        if "status_date" in fields:
            fields.setdefault("state_since", fields["status_date"])
        if "state_since" in fields and "ended" in fields and is_ended_state(state):
            fields["state_since"] = fields["ended"]  # a register may show an end later than it took effect

    def _apply_events(self, right: ScopeNode, events: list[ScopeNode]) -> list[ScopeNode]:
        """Apply the ST.27 legal status events to the right in date order, and return those about licences."""
        fields = right.fields
        licence_events = []
        for event in sorted(events, key=lambda event: event.fields.get("day", "")):
            details = event.fields
            code = details.get("event", "")
            day = details.get("day", "")
            is_change_of_state = not code.startswith(
                ("A00", "R", "S", "U")
            )  # these only repeat a state that began earlier
            if code.startswith("S"):  # licensing
                licence_events.append(event)
            elif "licence_territory" in details and details["licence_territory"] != fields.get("office"):
                self._notes.add_not_understood(f"event {truncate(code)}, which counts in some states only")
                continue

            previous_state = fields.get("state")
            if code.startswith("F"):  # grant
                fields.setdefault("registered", day)
            if details.get("state_code") == "A" and details.get("stage") in codes.STAGES:
                fields |= {"status": f"A-{details['stage']}", "state": codes.STAGES[details["stage"]]}
                fields.pop("ended", None)
            elif details.get("state_code") in {"N", "T"} and fields.get("status") not in {"N", "T"}:
                fields["status"] = details["state_code"]
                was_granted = "registered" in fields or details.get("previous_stage") in codes.STAGES_AFTER_GRANT
                fields["state"] = "ceased" if was_granted else "discontinued"
                if is_change_of_state:
                    fields["ended"] = details.get("ended", day)
            if fields.get("state") != previous_state:
                fields["state_since"] = day if is_change_of_state else ""
            if "words" in details:
                fields["words"] = details["words"]
            if "fee_due" in details:
                field = "expires" if _is_true(details, "is_last_term") else "fee_due"
                fields[field] = details["fee_due"]
            if "expires" in details and not self._is_old_reading:
                fields["expires"] = details["expires"]
            right.children += event.list_children("priority")

            if details.get("share") == "Partial":
                fields["limitation"] = "a partial assignment"
                continue
            new_owners = event.list_children("owner", "applicant")
            if new_owners and code not in codes.NOT_RECORDED:
                right.children = [child for child in right.children if child.scope not in {"owner", "applicant"}]
                right.children += new_owners
        return licence_events

    # ---- owners -------------------------------------------------------------------------------------

    def list_owners(self, parties: Sequence[ScopeNode], habits: codes.OfficeConventions) -> list[Fields]:
        """Return the fields of each owner or applicant. A party without a name keeps its `key`, for a later lookup."""
        if len(parties) > 1:
            spellings = _SPELLINGS[:1] if self._is_old_reading else _SPELLINGS
            parties = _deduplicate_parties(parties, habits, spellings)

        parts = []
        for party in parties:
            details = party.fields
            name = read_party_name(party, habits)
            rank = details.get("party_type", "")
            if not rank and habits.has_party_types and len(details.get("sequence", "")) == 2:
                rank = details["sequence"]
            if rank == codes.CORRESPONDENT or (details.get("designation") == "us-only" and not habits.has_party_types):
                continue
            part = {"owner": name or details.get("key", ""), "role": party.scope}
            if not name and "key" in details:
                part["key"] = details["key"]
            if rank:
                part["owner_rank"] = rank
            if "country" in details:
                part["country"] = details["country"]
            parts.append(part)

        # If a record numbers its owners from 1, then 10 is a sequence number and not a party type.
        if habits.has_party_types and any(len(party.fields.get("sequence", "")) == 1 for party in parties):
            for part in parts:
                part.pop("owner_rank", None)
        return parts

    def check_transfer(self, parts: Sequence[Fields]) -> None:
        """Add a note if the latest assignment names someone who is not a listed owner. The list of owners prevails."""
        transferees = {normalise_words(part["transferee"]) for part in parts if part.get("transferee")}
        if transferees and not transferees <= {normalise_words(part["owner"]) for part in parts if "owner" in part}:
            self._notes.add_not_understood("the latest assignment names a party that is not listed as an owner")

    # ---- licences and pledges -----------------------------------------------------------------------

    def list_interests(self, recordals: Sequence[ScopeNode], right_fields: Fields) -> list[Fields]:
        """Return the licences and pledges that a right's recordals leave in force, then the latest transferees."""
        habits = self.get_conventions(right_fields)
        in_force: list[Fields] = []
        transferees: Sequence[ScopeNode] = ()
        for recordal in sorted(recordals, key=lambda node: node.fields.get("day", "")):
            details = recordal.fields
            if len(in_force) > _MAX_INTERESTS:
                self._notes.add_not_understood(f"the entries after {_MAX_INTERESTS} licences and pledges")
                break
            if _is_security(recordal):
                self._apply_security(recordal, in_force, habits)
                continue

            if not _is_known(recordal, right_fields):
                self._notes.add_not_understood(f"an entry '{truncate(details['what'], 80)}'")
            elif details.get("share", "").startswith("Partial"):
                self._notes.add_not_understood("a partial assignment")
            else:
                transferees = recordal.list_children("owner") or transferees

            is_licence = (
                recordal.list_children("licensee")
                or "licence_event" in details
                or recordal.element_name in {"licence", "license"}
            )
            licences = recordal.list_children("recordal")
            if not licences and is_licence:
                licences = [recordal]
            for licence in licences:
                self._apply_licence({**details, **licence.fields}, licence.list_children("licensee"), in_force, habits)
            if details.get("event", "").startswith("S") and not licences:
                self._notes.add_not_understood(f"event {truncate(details['event'])}, which names no licensee")
        return [*in_force, *({"transferee": read_party_name(party, habits)} for party in transferees)]

    def _apply_security(self, recordal: ScopeNode, in_force: list[Fields], habits: codes.OfficeConventions) -> None:
        """Add the pledges that a USPTO assignment grants to `in_force`, or remove those that it releases."""
        details = recordal.fields
        if not codes.RELEASE.search(_normalise(details["what"])):
            pledgees = (read_party_name(party, habits) for party in recordal.list_children("owner"))
            in_force += ({"pledgee": name, "pledge_date": details.get("day", "")} for name in pledgees)
            return
        releasing_parties = {
            normalise_words(read_party_name(party, habits)) for party in recordal.list_children("assignor")
        }
        remaining = [
            interest for interest in in_force if normalise_words(interest.get("pledgee", "")) not in releasing_parties
        ]
        if len(remaining) == len(in_force):
            self._notes.add_not_understood("a release by a party that holds no security")
        in_force[:] = remaining

    def _apply_licence(
        self, details: Fields, licensees: Sequence[ScopeNode], in_force: list[Fields], habits: codes.OfficeConventions
    ) -> None:
        """Update `in_force` with a recordal that grants, amends or ends a licence or pledge."""
        names_or_keys = (read_party_name(party, habits) or party.fields.get("key") for party in licensees)
        # The trailing `VALUE_SEPARATOR` prevents a name with a semicolon from being split later.
        names = "".join(f"{name}{VALUE_SEPARATOR}" for name in names_or_keys if name)
        event = _normalise(details.get("licence_event", ""))
        status = _normalise(details.get("licence_status", "valid"))
        code = _normalise(details.get("event", ""))
        raw_category = details.get("category", "")
        category = codes.CATEGORIES.get(_normalise(raw_category), raw_category) or codes.CATEGORIES.get(code, "")
        if category == codes.OFFER:
            return

        holder_field = "pledgee" if category == codes.PLEDGE else "licensee"
        start = _find_start_date(details)
        is_ending = codes.ENDS.search(event) or codes.ENDS.search(code)

        def is_superseded(interest: Fields) -> bool:
            if "identifier" in details and "identifier" in interest:
                return interest["identifier"] == details["identifier"]
            if interest.get(holder_field) != names:
                return False
            if is_ending or event == "amendment":
                return True
            return start in {interest.get("licence_start"), interest.get("pledge_date")}

        if is_ending or event == "amendment" or codes.ENDS.search(status) or "identifier" in details:
            count_before = len(in_force)
            in_force[:] = [interest for interest in in_force if not is_superseded(interest)]
            if codes.ENDS.search(status) or (is_ending and (len(in_force) < count_before or not in_force)):
                return

        part: Fields = {key: details[key] for key in ("identifier", "licence_classes") if key in details}
        if is_ending or event not in codes.GRANTS:
            part |= {"licensee": names, "licence_event": details.get("licence_event") or details["event"]}
        elif category == codes.PLEDGE:
            part |= {"pledgee": names, "pledge_date": start}
        else:
            part |= {"licensee": names, "licence_start": start, "licence_end": details.get("licence_end", "")}
            if category:
                part["exclusive"] = category
        in_force.append(self._apply_limits(part, details, status))

    def _apply_limits(self, part: Fields, details: Fields, status: str) -> Fields:
        """Add the territory to a licence or pledge and return it. Name any limitation that cannot be read."""
        limitation = _normalise(details.get("limitation", "false"))
        if limitation == "remove from list" or (limitation not in {"false", "0"} and "licence_classes" not in details):
            part.pop("licence_classes", None)
            part["limitation"] = "the limits of a licence's goods"
        if _OFFICE_CODES.fullmatch(details.get("licence_territory", "")):
            part["licence_territory"] = details["licence_territory"]
        elif "licence_territory" in details:
            part["limitation"] = "a licence's territory in words"
        if details.get("period") not in {None, codes.UNKNOWN_START} and "licence_end" not in details:
            part["limitation"] = "a licence's period in words"
        if status not in codes.IN_FORCE:
            part["limitation"] = f"a licence's status {details['licence_status']}"
        is_sublicence = details.get("is_sublicence", "0").lower() not in {"false", "0"}
        if is_sublicence or "sub" in f"{details.get('licence_event')} {details.get('category')}".lower():
            part["limitation"] = "a sub-licence"
        return part

    # ---- priorities ---------------------------------------------------------------------------------

    def _list_priorities(self, right: ScopeNode, habits: codes.OfficeConventions) -> Iterator[Fields]:
        """Yield the priority claims that cover the whole right and have not failed."""
        fields = right.fields
        claims = right.list_children("priority")
        for claim in claims:
            status = _normalise(claim.fields.get("claim_status", ""))
            if _is_true(claim.fields, "is_partial") or status == "partially refused":
                yield {"limitation": "a priority for a part of the goods"}
            elif status not in codes.FAILED_CLAIMS:
                yield claim.fields
        if habits.backdates_registration and not claims and fields.get("registered", "9") < fields.get("filed", ""):
            yield {"priority_date": fields["registered"]}


def read_party_name(party: ScopeNode, habits: codes.OfficeConventions) -> str:
    """Return a party's name; empty if it has none, or only a key. This also normalises the party's `key` in place."""
    details = party.fields
    if party.element_name == "partyidentifier":
        details["key"] = details.pop("name", details.get("key", ""))
    elif details.get("key", "").startswith("http"):
        details["key"] = details["key"].rpartition("/")[2]
    name = details.get("name") or " ".join(details[part] for part in _NAME_PARTS if part in details)
    if name or habits.has_legal_form_as_name:
        return name
    return details.get("legal_name", "")


def _deduplicate_parties(
    parties: Sequence[ScopeNode], habits: codes.OfficeConventions, spellings: Sequence[str]
) -> list[ScopeNode]:
    """Drop key-only references to parties that are also named, and all but the preferred spelling of the names.

    The EPO repeats each party in its own spellings. `spellings` lists them in order of preference.
    """
    named_keys = {party.fields.get("key") for party in parties if read_party_name(party, habits)} - {None}
    used_spellings = {party.fields.get("spelling") for party in parties}
    preferred = next((spelling for spelling in spellings if spelling in used_spellings), "")

    distinct_parties = []
    for party in parties:
        if not read_party_name(party, habits) and party.fields.get("key") in named_keys:
            continue
        if not preferred or party.fields.get("spelling", preferred) == preferred:
            distinct_parties.append(party)
    return distinct_parties


def _flatten_st36(right: ScopeNode) -> None:
    """Move the newest version of each list, and the dates of the publications, up into the right itself."""
    newest: dict[str, ScopeNode] = {}
    for version in right.list_children("version"):
        newest_so_far = newest.setdefault(version.element_name, version)
        if version.fields.get("changed", "") > newest_so_far.fields.get("changed", "9"):
            newest[version.element_name] = version
    right.children += (child for version in newest.values() for child in version.children)

    publications = (node.fields for node in right.list_children("publication"))
    for publication in sorted(publications, key=lambda fields: fields.get("day", "")):
        if "code" in publication:
            right.fields["publication"] = max(publication["code"], right.fields.get("publication", ""))
        if "day" not in publication:
            continue
        kind_code = publication.get("code", "")
        if right.element_name == "uspatentgrant" or kind_code.startswith("B"):
            right.fields.setdefault("registered", publication["day"])
            right.fields.setdefault("registration_number", publication.get("document", ""))
        elif kind_code.startswith("A"):
            right.fields.setdefault("published", publication["day"])
        if right.element_name == "exchangedocument":  # there is one such record for each publication
            right.fields["changed"] = publication["day"]


def _collect_classes(nodes: Sequence[ScopeNode], habits: codes.OfficeConventions) -> list[Fields]:
    """Collect the Nice classes into one part. If the record marks some as active, take only those."""
    entries = list(_find_nice_classes(nodes))
    active_entries = [entry for entry in entries if entry.get("class_status") == codes.ACTIVE_CLASS]
    numbers = (number for entry in active_entries or entries for number in entry["classes"].split(VALUE_SEPARATOR))
    nice_classes = dict.fromkeys(number for number in numbers if number not in habits.national_classes)
    return [{"classes": VALUE_SEPARATOR.join(nice_classes)}] if nice_classes else []


def _find_nice_classes(nodes: Sequence[ScopeNode]) -> Iterator[Fields]:
    for node in nodes:
        if _normalise(node.fields.get("class_system", "nice")).startswith(("nice", "niz", "ncl")):
            if "classes" in node.fields:
                yield node.fields
            yield from _find_nice_classes(node.children)
        else:
            yield from _find_nice_classes([child for child in node.children if "class_system" in child.fields])


def _find_start_date(licence: Fields) -> str:
    if licence.get("period") == codes.UNKNOWN_START:
        return ""
    return licence.get("licence_start") or licence.get("day") or licence.get("licence_date", "")


def _is_true(fields: Fields, name: str) -> bool:
    return fields.get(name, "").lower() in {"true", "1"}


def _is_known(recordal: ScopeNode, right_fields: Fields) -> bool:
    kind = _normalise(recordal.fields.get("what", ""))
    if codes.ENDING_RECORDALS.fullmatch(kind):
        return is_ended_state(right_fields.get("state") or parse_status(right_fields.get("status", "")))
    return not kind or bool(codes.IGNORABLE_RECORDALS.fullmatch(kind))


def _is_security(recordal: ScopeNode) -> bool:
    """Return whether the recordal is an assignment that grants or releases a security interest."""
    conveyance = _normalise(recordal.fields.get("what", ""))
    return recordal.element_name == "assignment" and bool(
        codes.SECURITY.search(conveyance) or codes.RELEASE.search(conveyance)
    )
