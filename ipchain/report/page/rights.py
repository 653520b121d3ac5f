"""The report's section on rights: for each right, its state at the end of the run and a table of its ledger entries."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.report.data.entry import NO_TERM, Details
from ipchain.report.data.rights import RightEntry, RightHistory, StepWithoutEntry
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    BulletList,
    Content,
    DescriptionList,
    Heading,
    MachineReadableCode,
    Paragraph,
    SectionFinding,
    StyledText,
    Table,
    add_notes,
    build_badge,
)
from ipchain.report.page.story import classify_outcome, find_unverified_refusals
from ipchain.report.page.words import find_placeholders
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.translation import translate_message

_MAX_SUMMARISED_RIGHTS: Final = 2
_ENDS_OF_WITHDRAWALS: Final = frozenset({"withdrawn", "discontinued"})
_HISTORY_COLUMNS: Final = ("time", "office", "did", "result", "status", "position", "category")


def build_blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Yield the section's blocks, or none if no step names a right."""
    rights = run.rights
    unverified_refusals = find_unverified_refusals(run.answer)
    later_outcomes = {step.id: step.later_outcome for step in run.story.steps if step.later_outcome}
    if not rights.histories:
        return
    yield SectionFinding(_summarise_owners(rights.histories, rights.left_out, say))

    for number, right in enumerate(rights.histories, 1):
        anchor = f"right-{number}"
        title = right.words or right.id
        if right.kind:
            title = say("called", kind=say(f"status.kind-{right.kind}"), name=title)
        yield Heading(AuthorText(title), anchor)
        yield DescriptionList([(label, AuthorText(value)) for label, value in _list_facts(right, say)], "facts")
        if right.items:
            yield BulletList(right.items)
        if right.entries or right.waiting:  # a division may have no entry of its own
            yield _build_history_table(right, anchor, title, unverified_refusals, later_outcomes, say)
        if right.left_out:
            yield Paragraph(say("left-out", count=right.left_out), "note")

    yield Paragraph(say("category-note"), "note")
    if rights.left_out:
        yield Paragraph(say("lives-left-out", count=rights.left_out), "note")
    if rights.background_count:
        yield Paragraph(say("others", count=rights.background_count), "note")


def _summarise_owners(rights: Sequence[RightHistory], omitted_count: int, say: SectionLocalizer) -> str:
    """Name the final owners of the first few rights, and count the remaining rights."""
    # Skip the divisions of a right (their ids begin with the right's id): its own sentence names all their owners.
    prefixes = tuple(f"{right.id}/" for right in rights if right.part_owner_names)
    rights = [right for right in rights if right.do_records_differ or not right.id.startswith(prefixes)]

    sentences = []
    for right in rights[:_MAX_SUMMARISED_RIGHTS]:
        name = right.words or right.id
        if right.do_records_differ:
            sentence = say("records-differ", name=name, disagreement=say.format_present_owners(right))
        elif right.part_owner_names:
            sentence = say("owned", name=name, owners=right.part_owner_names.in_language(say.language))
        elif right.owners:
            sentence = say("owned", name=name, owners=say.format_present_owners(right))
        else:
            sentence = say("not-entered", name=name)
        if sentence not in sentences:
            sentences.append(sentence)

    if remaining_count := len(rights[_MAX_SUMMARISED_RIGHTS:]) + omitted_count:
        sentences.append(say("more", count=remaining_count))
    return say.sentences(*sentences)


def _format_licensees(right: RightHistory, say: SectionLocalizer) -> str:
    if right.licensees_by_copy:
        copies = []
        for office, parties in right.licensees_by_copy:
            names = say.join_list(map(say.get_party_name, parties)) or say("nobody")
            copies.append(say("in-copy", names=names, office=say.get_office_name(office)))
        return say("copies-differ", copies=say.join_list(copies))

    recorded_names = [name.in_language(say.language) for name in right.licensee_names]
    return say.join_list(recorded_names or map(say.get_party_name, right.licensees))


def _list_facts(right: RightHistory, say: SectionLocalizer) -> Iterator[tuple[str, str]]:
    """Yield the label and value of each fact about the right at the end of the run."""
    yield say("fact-id"), right.id
    if right.classes:
        yield say("fact-classes"), say.join_list(map(str, right.classes))
    for office, number in right.numbers:
        yield say("fact-number", office=say.get_office_name(office)), number
    if right.owners or right.do_records_differ:
        yield say("fact-owner"), say.format_present_owners(right)
    if right.owners or right.licensees_by_copy:
        yield say("fact-licensees"), _format_licensees(right, say) or say("nobody")

    for state in dict.fromkeys(register.at_end for register in right.registers):
        offices = say.offices(register.office for register in right.registers if register.at_end == state)
        status = say("differs-by-copy") if right.is_status_disputed else say.translate_status(state)
        yield say("fact-status", status=status), offices


def _build_history_table(
    right: RightHistory,
    anchor: str,
    title: str,
    unverified_refusals: frozenset[str],
    later_outcomes: Mapping[str, str],
    say: SectionLocalizer,
) -> Table:
    """Build a table of the right's entries, and of the requests that left no entry, in order of time."""
    events: list[RightEntry | StepWithoutEntry] = [*right.entries, *right.waiting]
    events.sort(key=_rank_by_time)

    rows = []
    row_attributes = []
    for event in events:
        outcome = later_outcomes.get(event.step, event.outcome) if event.outcome == "pending" else event.outcome
        if isinstance(event, RightEntry):
            rows.append(_build_entry_row(event, outcome, unverified_refusals, say))
        else:
            rows.append(_build_request_row(event, say))
        _, tone = classify_outcome(outcome)
        row_attributes.append({"class": f"row-{tone}"})

    head = [say(f"head-{column}") for column in _HISTORY_COLUMNS]
    return Table(head, rows, anchor, say("caption", name=title), row_attributes=row_attributes)


def _rank_by_time(event: RightEntry | StepWithoutEntry) -> tuple[int, ...]:
    """Return a sort key. At equal times, entries come in ledger order, and before the requests without an entry."""
    if isinstance(event, RightEntry):
        return event.at_us, 0, event.height, event.index
    return event.decided_us or event.due_us or 0, 1


def _build_entry_row(
    entry: RightEntry, outcome: str, unverified_refusals: frozenset[str], say: SectionLocalizer
) -> Sequence[Content]:
    details = entry.details
    is_withdrawal = entry.verb == "surrender" and entry.outcome == "committed" and entry.after in _ENDS_OF_WITHDRAWALS
    action = say.sentences(
        say("did-withdraw-application") if is_withdrawal else describe_action(entry.verb, details, say),
        say("with-confidential", offices=say.offices(details.readers)) if details.readers else "",
        say("signed-by-thief") if entry.contestable else "",
    )
    if entry.is_further_recordal:
        action = say("further-recordal", did=action)
    if entry.outcome in {"refused", "repeated"}:
        action = say("attempt", did=action)
    grounds = (say("grounds"), " ", _translate_grounds(details.grounds, say)) if details.grounds else ""

    key, tone = classify_outcome(outcome)
    unverified_mark = say.build_caveat("unverified" if entry.step in unverified_refusals else "")
    legal_date = say.format_date(entry.legal_date) if entry.legal_date else ""
    return (
        _build_time_cell(legal_date, say.format_precise_time(entry.at_us)),
        say.get_office_name(entry.office),
        add_notes(action, grounds),
        add_notes((build_badge(tone, say(key)), unverified_mark), entry.reason_said),
        say.translate_status(entry.after),
        say("position", height=entry.height, index=entry.index + 1),
        entry.category and MachineReadableCode(f"{entry.standard} {entry.category}"),
    )


def _build_request_row(request: StepWithoutEntry, say: SectionLocalizer) -> Sequence[Content]:
    """Build the row of a request that left no entry, and so has no status, position or category."""
    key, tone = classify_outcome(request.outcome)
    time_us = request.due_us if request.decided_us is None else request.decided_us
    moment = "" if time_us is None else say.format_precise_time(time_us)
    return (
        _build_time_cell("", moment),
        say.get_office_name(request.office),
        _describe_request(request.verb, say),
        add_notes(build_badge(tone, say(key)), request.reason_said),
        "",
        say("no-position"),
        "",
    )


def _describe_request(verb: str, say: SectionLocalizer) -> str:
    """Describe a request without an entry. Its details are unknown, so only a sentence without placeholders will do."""
    for key in (f"asked-{verb}", f"did-{verb}"):
        if say.has_sentence(key) and not find_placeholders(f"rights.{key}"):
            return say(key)
    return say("did-other")


def _build_time_cell(day: str, moment: str) -> Content:
    return StyledText(day, "time"), " ", StyledText(moment, "time note")


def describe_action(verb: str, details: Details, say: SectionLocalizer) -> str:
    """Describe the action of a ledger entry in a short sentence."""
    party = say.get_party_name(details.by)
    recipient = say.get_party_name(details.to)
    match verb:
        case "register":
            priority = say("with-priority", right=details.priority_of) if details.priority_of else ""
            return say.sentences(say("did-register", party=party), priority)
        case "answer":
            return say("did-accept" if details.accepted else "did-decline")
        case "assign" if details.offices:
            assignment = describe_action(verb, replace(details, offices=()), say)
            return say.sentences(assignment, say("only-at", offices=say.offices(details.offices)))
        case "assign" if _is_partial_share(details.share) and not details.classes:
            return say("did-assign-share", party=party, to=recipient, share="{}/{}".format(*details.share))
        case "license":
            return _describe_licence(party, recipient, details, say)
        case "correct" if details.to:
            return say("did-correct-owner", to=recipient)
        case "correct" if not details.words:
            return say("did-correct-remark")
        case "record" if details.new_name:
            return say("did-rename", name=details.new_name)
        case "pay":
            amount = say("with-amount", amount=details.amount) if details.amount else ""
            return say.sentences(say("did-pay", duty=details.duty), amount)
        case "refuse" if details.provisional:
            return _describe_other_action("refuse-provisionally", party, recipient, details, say)
        case "decide" if details.withdrawn:
            return say("did-note-withdrawal")
        case "decide":
            return say("did-decide-for" if details.accepted else "did-decide-against")
        case _:
            return _describe_other_action(verb, party, recipient, details, say)


def _is_partial_share(share: tuple[int, int]) -> bool:
    numerator, denominator = share
    return numerator != denominator


def _describe_licence(licensor: str, licensee: str, details: Details, say: SectionLocalizer) -> str:
    grant = say(
        "did-license-exclusive" if details.exclusive else "did-license",
        party=licensor,
        to=licensee,
        territory=say.offices(details.offices),
    )
    term = "" if details.term == NO_TERM else say("with-term", term=_format_term(details, say))
    royalty = say("with-royalty", amount=details.amount) if details.amount else ""
    return say.sentences(grant, term, royalty)


def _describe_other_action(verb: str, party: str, recipient: str, details: Details, say: SectionLocalizer) -> str:
    """Describe an action by the sentence `did-<verb>`, or `did-<verb>-classes` if it names Nice classes.

    Most verbs need nothing more than these keys in the catalogue.
    """
    key = f"did-{verb}"
    if details.classes and say.has_sentence(f"{key}-classes"):
        key = f"{key}-classes"
    if not say.has_sentence(key):
        return say("did-other")

    values: dict[str, str | int] = {
        "party": party,
        "to": recipient,
        "classes": say.join_list(map(str, details.classes)),
        "count": len(details.classes),
        "offices": say.offices(details.offices),
    }
    return say(key, **{placeholder: values[placeholder] for placeholder in find_placeholders(f"rights.{key}")})


def _format_term(details: Details, say: SectionLocalizer) -> str:
    counts = zip(("years", "months", "days"), details.term, strict=True)
    return say.join_list(say(unit, count=count) for unit, count in counts if count)


def _translate_grounds(grounds: str, say: SectionLocalizer) -> Content:
    """Translate an entry's grounds if they are a message that an office wrote. Else show them as the author's text."""
    translation = translate_message(grounds, say.language)
    if translation is None or translation == grounds:
        return AuthorText(grounds)
    return translation
