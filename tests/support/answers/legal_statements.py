"""Reads what each output of one run states of a right, and finds the statements that contradict each other.

A statement is a value for a subject, such as the state of `nova/2` at JP on one day. The readers take what users get:
values and sentences of answers, step lines, notes, verdicts, the report's data, Python's objects, the gateway's JSON,
the lines of `node show`, the exported tables and ST.96. They work out no law themselves.
"""

import json
import random
import re
from collections import Counter, defaultdict
from datetime import date, timedelta
from fractions import Fraction
from xml.etree import ElementTree as ET

import msgspec

from ipchain.api.moment import Moment, SharedExecutions
from ipchain.api.right import right_of
from ipchain.cli.offices.showing import _describe_right
from ipchain.node.control_readings import build_right_reply
from ipchain.report.answers.compose import build_draft
from ipchain.report.answers.replies import reply_to
from ipchain.report.data.legal import gather_legal
from ipchain.report.data.rights import gather_rights
from ipchain.report.data.story import Story, _list_steps
from ipchain.report.export import build_st96_export
from ipchain.report.register_tables import build_licences_table, build_rights_table
from ipchain.rights.legal_effects.legal_effect import OVERTURNED
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.tools.gateway.answers import Right as GatewayRight
from tests.support.answers.dealing_stories import ROOT
from tests.support.answers.legal_model import PENDING, PROTECTED, clauses_in, day_of, offices_of, parties, tags
from tests.support.answers.legal_properties import list_notes_on_owners

ONE_DAY = timedelta(days=1)
PHASE_BY_ANSWER = {"yes": "protected", "if-renewed": "protected", "not-yet": "pending", "no": "ended"}
EFFECT_BY_VERDICT = {
    **dict.fromkeys(("in-effect", "without-recordal", "effect-yes"), "yes"),
    **dict.fromkeys(("no-effect", "between-parties", "not-passed", "not-created", "ended", "effect-no"), "no"),
    **dict.fromkeys(
        ("outranked", "as-non-exclusive", "with-notice", "lost-for-lack-of-notice", "never-protected"), "no"
    ),
    **dict.fromkeys(("contested", "unknown", "effect-unknown"), "unknown"),
    **dict.fromkeys(("third-parties-unknown", "time-to-record-runs"), "unknown"),
}
"""Whether an act is effective against third parties, by the word in an answer's value or in a sentence's key."""

VALIDITY_BY_VERDICT = {
    "without-recordal": "without-recordal",
    **dict.fromkeys(
        ("between-parties", "as-non-exclusive", "with-notice", "lost-for-lack-of-notice"), "between-parties"
    ),
    "not-passed": "not-passed",
    "not-created": "not-passed",
}

PHASE_BY_ST96_STATUS = {
    **dict.fromkeys(("Application Filed", "Application published"), "pending"),
    **dict.fromkeys(("Registration published", "Invalidity proceeding pending"), "protected"),
    **dict.fromkeys(("Application refused", "Application withdrawn", "Registration cancelled"), "ended"),
    **dict.fromkeys(("Registration surrendered", "Expired"), "ended"),
}


class Statements:
    """The statements of one run as of one day: for each subject, the outputs that give each value."""

    def __init__(self, day):
        self.day = day
        self.outputs_by_subject = defaultdict(lambda: defaultdict(set))

    def add(self, output, subject, value):
        self.outputs_by_subject[subject][value].add(output)

    def add_state(self, output, right, office, state):
        if state == "unknown":  # exports keep the ledger's state beside it; `output_readings` compares that
            self.add(output, ("unknown status", office), True)
            return
        phase = "pending" if state in PENDING else "protected" if state in PROTECTED else "ended"
        self.add(output, ("state", right, office), state)
        self.add(output, ("phase", right, office), phase)

    def add_owners(self, output, right, shares):
        self.add(output, ("owners", right), format_shares(shares))
        self.add(output, ("owner names", right), tuple(sorted(shares)))

    def get(self, *subject):
        """Return the first value that was stated for the subject, or None."""
        return next(iter(self.outputs_by_subject.get(subject, ())), None)

    def list_keys(self, topic):
        return [subject[1:] for subject in self.outputs_by_subject if subject[0] == topic]

    def list_contradictions(self):
        for subject, outputs_by_value in self.outputs_by_subject.items():
            if len(outputs_by_value) > 1:
                sides = (f"{value} ({', '.join(sorted(outputs))})" for value, outputs in outputs_by_value.items())
                yield f"{subject[0]} of {' at '.join(map(str, subject[1:]))} on {self.day}: {' against '.join(sides)}"

    def count_comparisons(self):
        """Count, by output and topic, the statements that another output has a statement to compare with."""
        counts = Counter()
        for (topic, *_), outputs_by_value in self.outputs_by_subject.items():
            outputs = set().union(*outputs_by_value.values())
            if len(outputs) > 1:
                counts.update((output, topic) for output in outputs)
        return counts


def format_shares(shares):
    return ", ".join(f"{party} {Fraction(share)}" for party, share in sorted(shares.items()))


def parse_shares(texts):
    """Parse owners that are written as `ann` or `ann 1/2`."""
    return {party: share or "1" for party, _, share in (text.partition(" ") for text in texts)}


def to_shares(owners):
    return {party: Fraction(numerator, denominator) for party, numerator, denominator in owners}


def parse_day(text):
    return date.fromisoformat(text) if text else None


# ---- a running office -----------------------------------------------------------------------------


def list_copies(result, at_us):
    """List the longest copy of each ledger at this moment, with the offices whose registers that ledger keeps."""
    moment = Moment(result, at_us, SharedExecutions())
    copies = []
    for ledger in result.parts.values() or (result,):
        offices = [office.code for office in ledger.scenario.offices]
        copy = moment.office(max(offices, key=lambda office: len(ledger.ledgers[office])))
        copies.append((offices, copy.state._state))
    return copies


def read_offices(statements, copies):
    """Read the gateway's JSON and `node show` for every right, from each ledger for its own registers."""
    for offices, state in copies:
        for right in state.registers.list_right_ids():
            reply = build_right_reply(0, state, 0, right, statements.day)
            document = json.loads(msgspec.json.encode(GatewayRight.from_reply(reply)))
            has_title = reply.view.title == "here"
            read_gateway(statements, document, offices, has_title=has_title)
            read_node_show(statements, right, _describe_right(reply.view, reply), offices, has_title=has_title)


def read_gateway(statements, document, offices, *, has_title):
    right = document["right"]
    for register in document["registers"]:
        office = register["office"]
        if office not in offices:
            continue
        statements.add_state("gateway", right, office, register["state"])
        statements.add("gateway", ("classes", right, office), tuple(register["classes"]))
        for topic, field in (
            ("since", "since"),
            ("last day", "last_day"),
            ("last day of term", "expires_on"),
            ("last day of grace", "grace_until"),
            ("last day to oppose", "opposable_until"),
        ):
            statements.add("gateway", (topic, right, office), parse_day(register[field]))
    if not has_title:
        return

    statements.add_owners("gateway", right, {owner["party"]: owner["share"] for owner in document["owners"]})
    licensees = {licence["licensee"] for licence in document["licences"] if licence["in_force"]}
    statements.add("gateway", ("licensees", right), tuple(sorted(licensees)))
    for licence in document["licences"]:
        key = (right, licence["number"], licence["licensee"])
        statements.add("gateway", ("last day of licence", *key), parse_day(licence["until"]))
        statements.add("gateway", ("licence in force", *key), licence["in_force"])


def read_node_show(statements, right, lines, offices, *, has_title):
    for line in lines:
        if (match := re.match(r"  ([A-Z]{2})  ([a-z-]+) since (\S+);", line)) and match[1] in offices:
            office = match[1]
            statements.add_state("node show", right, office, match[2])
            for topic, words, shift in (
                ("last day to oppose", "can be opposed until", 0),
                ("last day of term", "paid until", 0),
                ("last day of grace", "can be renewed until", 0),
                ("last day", "without effect since", 1),
            ):
                if day := re.search(rf"{words} ([\d-]+)", line):
                    statements.add("node show", (topic, right, office), parse_day(day[1]) - shift * ONE_DAY)
        elif not has_title:
            continue
        elif match := re.match(r"  owned by (.*)", line):
            statements.add_owners("node show", right, parse_shares(re.sub("[()]", "", match[1]).split(", ")))
        elif (match := re.match(r"  ([A-Z]{2})  owned in law by (.*)", line)) and match[1] in offices:
            shares = parse_shares(re.sub("[()]", "", match[2]).split(", "))
            statements.add("node show", ("owners in law", right, match[1]), format_shares(shares))
        elif match := re.search(r"licence (\d+) from \S+ to (\S+) in .* until ([\d-]+)", line):
            statements.add("node show", ("last day of licence", right, int(match[1]), match[2]), parse_day(match[3]))


# ---- answers, step lines and notes -----------------------------------------------------------------


def read_reply(statements, run, question, reply):
    if isinstance(reply.value, dict):
        {"status": read_status, "owner": read_owner, "legal_effect": read_effect}[question.kind](
            statements, question, reply
        )
    for ground in reply.grounds:
        read_clauses(statements, "grounds", run, ground)


def read_status(statements, _question, reply):
    """The answer names the right at an office only if it is not the first there, so take that from the gateway."""
    rights_by_office = defaultdict(list)
    for right, office in statements.list_keys("since"):
        rights_by_office[office].append(right)
    for office in (rights_by_office.keys() - {"IB"}) | reply.value.keys():
        status = reply.value.get(office)
        count = 0 if status is None else 1 + len(status.get("divisions", ()))
        statements.add("gateway", ("number of rights", office), len(rights_by_office[office]))
        statements.add("answer", ("number of rights", office), count)
        if count != len(rights_by_office[office]):
            continue

        divisions = status.get("divisions", {})
        first_right = next(right for right in rights_by_office[office] if right not in divisions)
        statuses = {first_right: status, **divisions}
        for right, right_status in statuses.items():
            read_status_value(statements, right, office, right_status)
        statements.add("answer", ("days of status", office), frozenset(value["day"] for value in statuses.values()))

    for clause in clauses_in(reply.answer):
        if clause.key == "at-what":
            days = frozenset(_list_status_days(clause.arguments["what"]))
            for office in tags(clause.arguments["offices"], "office"):
                statements.add("sentence", ("days of status", office), days)

    last_days = {statements.get("last day", *key) for key in statements.list_keys("last day")}
    for clause in clauses_in(reply.grounds):
        if clause.key == "right-last-day":
            day = day_of(clause.arguments["day"])
            statements.add("grounds", ("a part ends with", day), True)
            statements.add("gateway", ("a part ends with", day), day in last_days)


def _list_status_days(answer):
    for clause in clauses_in(answer):
        if clause.key.removesuffix("-by") in {
            "in-force",
            "ended",
            "never-in-force",
            "invalid",
            "if-renewed",
            "term-over-challenged",
        }:
            yield day_of(clause.arguments["day"]).isoformat()
        elif clause.key in {"in-force-open", "not-yet", "unknown"}:
            yield None


def read_status_value(statements, right, office, status):
    day = parse_day(status["day"])
    statements.add("answer", ("classes", right, office), tuple(status["classes"]))
    if status["is"] in PHASE_BY_ANSWER:
        statements.add("answer", ("phase", right, office), PHASE_BY_ANSWER[status["is"]])
    if status["is"] == "unknown":
        statements.add("answer", ("unknown status", office), True)
    elif status["is"] == "yes":
        statements.add("answer", ("last day", right, office), day)
    elif status["is"] == "if-renewed":
        statements.add("answer", ("last day of grace", right, office), day)
    elif status["is"] == "no":
        statements.add("answer", ("last day", right, office), day - ONE_DAY)


def read_owner(statements, question, reply):
    for right, title in reply.value.items():
        statements.add_owners("answer", right, title["record"])
        for office, shares in title["in_law"].items():
            if shares != "contested":  # between linked ledgers; each ledger shows its own view
                owners = shares if shares == "unknown" else format_shares(shares)
                statements.add("answer", ("owners in law", right, office), owners)
                names = () if shares == "unknown" else tuple(sorted(shares))
                statements.add("answer", ("owner names in law", right, office), names)

    titles = [clause for clause in clauses_in(reply.answer) if clause.key.startswith(("owner-", "register-"))]
    if any(clause.key in {"owner-disputed", "owner-by-copy"} for clause in titles):  # no single owner of record
        return
    if len(titles) < len(reply.value):
        read_shared_titles(statements, question, reply, titles)
        return
    for right, clause in zip(reply.value, titles, strict=True):
        statements.add("sentence", ("owner names", right), tuple(sorted(tags(clause.arguments["owners"], "party"))))

    labelled_titles = reply.answer.arguments["clauses"] if len(reply.value) > 1 else ()
    for right, title in zip(reply.value, labelled_titles, strict=False):
        read_owned_classes(statements, right, title)


def read_shared_titles(statements, question, reply, titles):
    """Read the owners of each live division from every clause whose label has one of its offices and classes."""
    labelled_titles = reply.answer.arguments["clauses"][: len(titles)] if len(titles) > 1 else [reply.answer]
    for right, office in statements.list_keys("since"):
        is_asked = right in reply.value and office != "IB" and question.at_office in {"", office}
        if not is_asked or statements.get("phase", right, office) == "ended":
            continue
        for number in statements.get("classes", right, office) or (None,):
            owners = [
                tuple(sorted(tags(title.arguments["owners"], "party")))
                for title, labelled_title in zip(titles, labelled_titles, strict=True)
                if is_in_label(labelled_title, office, number)
            ]
            for names in owners or [()]:
                statements.add("sentence", ("owner names", right), names)


def is_in_label(clause, office, number):
    """Return whether the labels around a clause include this office and class. None stands for any class."""
    if clause.key == "for-scopes":
        return any(is_in_label(scope, office, number) for scope in clause.arguments["scopes"])
    if clause.key in {"at-offices", "classes-at"} and office not in tags(clause.arguments["offices"], "office"):
        return False
    if clause.key in {"for-classes", "classes-at"} and number not in {None, *clause.arguments["classes"]}:
        return False
    return clause.key not in {"at-offices", "for-classes"} or is_in_label(clause.arguments["what"], office, number)


def read_owned_classes(statements, right, title):
    """Read which classes the label of a division gives to its owners, at each office where it has not ended."""
    offices = [office for right_id, office in statements.list_keys("since") if right_id == right and office != "IB"]
    for clause in clauses_in(title):
        if clause.key not in {"for-classes", "classes-at"}:
            continue
        for office in tags(clause.arguments.get("offices"), "office") or offices:
            if office in offices and statements.get("phase", right, office) != "ended":
                statements.add("sentence", ("classes", right, office), tuple(clause.arguments["classes"]))


def read_effect(statements, question, reply):
    for office, standing in reply.value.items():
        statements.add("answer", ("effect", question.of, office), EFFECT_BY_VERDICT[standing])
        statements.add("answer", ("validity", question.of, office), reply.validity.get(office, ""))
    for clause in clauses_in(reply.answer):
        if clause.key.startswith("where-"):
            for office in tags(clause.arguments["offices"], "office"):
                read_verdict_word(statements, "sentence", (question.of, office), clause.key.removeprefix("where-"))


def read_verdict_word(statements, output, key, verdict):
    statements.add(output, ("effect", *key), EFFECT_BY_VERDICT[verdict])
    if verdict in VALIDITY_BY_VERDICT:
        statements.add(output, ("validity", *key), VALIDITY_BY_VERDICT[verdict])


def read_step_line(statements, run, step, line):
    for clause in clauses_in(line):
        offices = offices_of(clause)
        day = day_of(clause.arguments["day"]) if clause.section == "law" and "day" in clause.arguments else None
        for office in offices if clause.section == "law" else ():
            if clause.key in {"line-right-ended", "line-act-ended"}:
                statements.add("step line", ("effect", step.id, office), "no")
                statements.add("step line", ("end of effect", step.id, office), day + ONE_DAY)
            elif clause.key in {"line-right-ended-from", "line-act-ended-from"}:
                statements.add("step line", ("effect", step.id, office), "no")
                statements.add("step line", ("end of effect", step.id, office), day)
            elif clause.key == "line-recognised":
                statements.add("step line", ("effect", step.id, office), "yes")
                statements.add("step line", ("start of effect", step.id, office), day)
            elif clause.key.removeprefix("line-") in EFFECT_BY_VERDICT:
                read_verdict_word(statements, "step line", (step.id, office), clause.key.removeprefix("line-"))
    read_clauses(statements, "step line", run, line)


def read_clauses(statements, output, run, text):
    """Read the legal clauses that name their right."""
    for clause in clauses_in(text):
        facts = clause.arguments
        if clause.section != "law" or "right" not in facts:
            continue
        (right,) = tags(facts["right"], "right")
        if clause.key.startswith("licensees"):
            family = [name for (name,) in statements.list_keys("licensees")]
            licensees = {party for name in family for party in statements.get("licensees", name)}
            statements.add("gateway", ("licensees of all divisions",), tuple(sorted(licensees)))
            statements.add(output, ("licensees of all divisions",), tuple(sorted(tags(facts.get("parties"), "party"))))
        for office in offices_of(clause):
            if clause.key in {"in-law", "in-law-unknown"}:
                owners = tuple(sorted(tags(facts.get("owners"), "party")))
                statements.add(output, ("owner names in law", right, office), owners)
                statements.add(output, ("owner names", right), tuple(sorted(tags(facts["record"], "party"))))
            elif clause.key == "keeps-classes":
                statements.add(output, ("classes", right, office), facts["classes"])
            elif clause.key in {"term-in-grace", "term-not-renewed"}:
                statements.add_state(output, right, office, "in-grace" if clause.key == "term-in-grace" else "expired")
                statements.add(output, ("last day of term", right, office), day_of(facts["day"]))
                statements.add(output, ("last day of grace", right, office), day_of(facts["last"]))


# ---- expectations, the report and Python -----------------------------------------------------------


def read_verdicts(statements, run):
    """Read what the false expectations found. An office that is behind speaks of its own copy, and is left out."""
    heights = {office: len(blocks) for office, blocks in run.result.ledgers.items()}
    current_offices = {office for office, height in heights.items() if height == max(heights.values())}
    for expectation, verdict in run.expectation_verdicts:
        for clause in clauses_in(verdict.observed):
            facts = clause.arguments
            if facts.get("office") not in current_offices:
                continue
            if clause.key == "observed:at_end.office":
                for finding in facts["what"]:
                    read_finding(statements, expectation.check.right, facts["office"], finding)
            elif clause.key in {"legal_effect.answer", "legal_effect.gap"}:
                subject = (expectation.check.step, facts["office"])
                statements.add("expectation", ("effect", *subject), facts.get("answer", "yes"))
                statements.add("expectation", ("gap", *subject), facts.get("days"))


def read_finding(statements, right, office, finding):
    facts = finding.arguments
    if any("(class" in text for text in facts.get("owners", ())):
        return  # it names the owners of several divisions, by class and not by right
    match finding.key.removeprefix("at_end."):
        case "owner":
            statements.add_owners("expectation", right, parse_shares(facts["owners"]))
        case "owner-in-law":
            owners = format_shares(parse_shares(facts["owners"]))
            statements.add("expectation", ("owners in law", right, facts["register"]), owners)
        case "licensees":
            statements.add("expectation", ("licensees", right), tuple(sorted(facts["licensees"])))
        case "status":
            for text in facts["states"]:
                statements.add_state("expectation", right, *text.split())
        case "classes" | "no-class":
            statements.add("expectation", ("classes", right, facts["register"]), facts.get("classes", ()))
        case "last-day":
            statements.add("expectation", ("last day", right, office), parse_day(facts["day"]))


def read_report(statements, run, story):
    """Read the sections on rights and on law. Linked ledgers have a page each, which is read for its own offices."""
    for ledger in run.ledgers.values() or (run,):
        lives = gather_rights(ledger, story.steps).histories
        if not run.ledgers:
            statements.add("gateway", ("rights",), tuple(sorted(right for (right,) in statements.list_keys("owners"))))
            statements.add("report", ("rights",), tuple(sorted(life.id for life in lives if life.owners)))
        for life in lives:
            for register in life.registers:
                if register.office in ledger.profiles:
                    statements.add_state("report", life.id, register.office, register.at_end)
            if not run.ledgers and statements.get("owners", life.id):
                statements.add_owners("report", life.id, to_shares(life.owners))
                statements.add("report", ("licensees", life.id), tuple(sorted(life.licensees)))

        legal = gather_legal(ledger, story)
        for life in legal.life_cycles:
            statements.add_state("report", life.right, life.office, life.state)
        for act in legal.acts:
            for row in act.rows:
                subject = (act.step, row.office)
                statements.add("report", ("effect", *subject), row.has_effect)
                statements.add("report", ("validity", *subject), row.validity)
                statements.add("report", ("reason", *subject), row.reason)
                statements.add("report", ("gap", *subject), row.gap_days)
                statements.add("report", ("start of effect", *subject), row.since)
                statements.add("report", ("end of effect", *subject), parse_day(dict(row.facts).get("on")))


def read_python(statements, result, story, dice):
    """Read one right only, because each call replays the ledger."""
    name = dice.choice([right for (right,) in statements.list_keys("owners")])
    right = right_of(result, story, name)
    statements.add_owners("Python", name, parse_shares(filter(None, right.owners.split(", "))))
    statements.add("Python", ("licensees", name), tuple(sorted(right.licensees)))
    registers = {office for right_id, office in statements.list_keys("since") if right_id == name}
    statements.add("gateway", ("registers", name), tuple(sorted(registers)))
    statements.add("Python", ("registers", name), tuple(sorted(right.statuses)))
    for office, state in right.statuses.items():
        statements.add_state("Python", name, office, state)


# ---- exports ---------------------------------------------------------------------------------------


def list_rows(table):
    return [dict(zip((column.name for column in table.columns), row, strict=True)) for row in table.rows]


def read_tables(statements, extracts):
    for row in list_rows(build_rights_table(extracts, {})):
        key = (row["right"], row["office"])
        statements.add_state("table", *key, row["state"])
        statements.add("table", ("since", *key), parse_day(row["since"]))
        shares = dict(zip(row["owners"].split("; "), row["shares"].split("; "), strict=True))
        statements.add_owners("table", row["right"], shares)
        if row["state"] not in PENDING:
            statements.add("table", ("last day of term", *key), parse_day(row["expires"]))

    is_in_force = defaultdict(bool)
    for row in list_rows(build_licences_table(extracts, {})):
        key = (row["right"], row["licence"], row["licensee"])
        statements.add("table", ("last day of licence", *key), parse_day(row["until"]))
        last_day = parse_day(row["ended"]) - ONE_DAY if row["ended"] else parse_day(row["until"])
        statements.add("table", ("licence in register", *key, row["office"]), (not row["ended"], last_day))
        is_in_force[key] |= not row["ended"]
    for key, value in is_in_force.items():
        statements.add("table", ("licence in force", *key), value)


def read_st96(statements, extracts):
    for file in build_st96_export(extracts, statements.day, {}).files:
        root = ET.fromstring(file.content)
        for record in (*root.findall(".//{*}Trademark"), *root.findall(".//{*}PatentLegalStatus")):
            read_st96_record(statements, file.name[:2], record)


def read_st96_record(statements, office, record):
    def find_text(element, tag):
        return element.findtext(f".//{{*}}{tag}")

    right = find_text(record, "ApplicantFileReference")
    owners = (*record.findall(".//{*}Applicant"), *record.findall(".//{*}Owner"))
    statements.add("ST.96", ("owner names", right), tuple(sorted(find_text(owner, "EntityName") for owner in owners)))
    if last_day := find_text(record, "ExpiryDate") or find_text(record, "RenewalDueDate"):
        statements.add("ST.96", ("last day of term", right, office), parse_day(last_day))
    if phase := PHASE_BY_ST96_STATUS.get(find_text(record, "MarkCurrentStatusCode")):
        statements.add("ST.96", ("phase", right, office), phase)
    if ended_on := find_text(record, "TerminationDate"):
        statements.add("ST.96", ("since", right, office), parse_day(ended_on))

    for licence in record.findall(".//{*}Licence"):
        if status := find_text(licence, "LicenceStatusCategory"):
            number = int(find_text(licence, "LicenceIdentifier"))
            subject = ("licence in register", right, number, find_text(licence, "EntityName"), office)
            statements.add(
                "ST.96", subject, (status == "Valid", parse_day(find_text(licence, "PeriodLimitationEndDate")))
            )


# ---- statements that imply each other --------------------------------------------------------------


def derive_ends_of_licences(statements, run):
    """An entered licence has ended at an office exactly when the exports show its end there, in all divisions."""
    for step_id, office in statements.list_keys("reason"):
        step = run.steps[step_id]
        if step.verb != "license" or run.requests.get_step_or_entry_outcome(step_id) != "committed":
            continue
        keys = (key for key in statements.list_keys("licence in register") if key[2:] == (step.act.licensee, office))
        rows = [statements.get("licence in register", *key) for key in keys]
        if not rows or statements.get("reason", step_id, office) in {*OVERTURNED, "crossed"}:
            continue  # the flaw decides its effect, whether or not the register shows an end
        if statements.get("unknown status", office):
            continue  # the register shows an end, but a missing fact decides whether it holds in law
        has_ended = not any(is_valid for is_valid, _ in rows)
        if has_ended and _is_ineffective_even_if_surviving(statements, run, step, office):
            continue
        end = max(last_day for _, last_day in rows) + ONE_DAY if has_ended else None
        statements.add("ST.96", ("end of effect", step_id, office), end)


def _is_ineffective_even_if_surviving(statements, run, step, office):
    """Return whether a sub-licence of unknown survival is only said to be ineffective, which holds in either case."""
    subject = (step.id, office)
    notes = run.law.state.rights[step.right].items.missing_facts
    return (
        any(note.office == office and note.path.endswith(".sublicence_survives") for note in notes)
        and step.act.licensor != run.names.filings[ROOT].owner
        and statements.get("effect", *subject) == "no"
        and statements.get("validity", *subject) != "between-parties"
        and statements.get("end of effect", *subject) is None
    )


def derive_ends_with_right(statements, run):
    """An act that ended with the right ended on a day on which the status answer ends a right at that office."""
    rights = run.law.state.rights.values()
    refiled_at = {part.office for right in rights for part in right.former_parts}  # the answer gives the new part
    for step_id, office in statements.list_keys("reason"):
        if statements.get("reason", step_id, office) == "ended-with-right" and office not in refiled_at:
            last_days = {statements.get("last day", *key) for key in statements.list_keys("since") if key[1] == office}
            subject = ("a right ends with", step_id, office, statements.get("end of effect", step_id, office) - ONE_DAY)
            statements.add("report", subject, True)
            statements.add("gateway", subject, subject[-1] in last_days)


def list_title_contradictions(statements, run):
    """Yield each effect that the owners in law contradict.

    A licence or pledge cannot be effective against third parties where its grantor never had title. Nor can an assignee
    own the right in law where none of the assignments to that party has passed the title.
    """
    for step_id, office in statements.list_keys("reason"):
        step = run.steps[step_id]
        grantor, grantee = parties(step)
        if step.verb in {"license", "pledge"} and statements.get("effect", step_id, office) == "yes":
            if _never_had_title(statements, run, grantor, office):
                yield f"title of {grantor} at {office}: it never passed, but {step_id} is effective"
        elif step.verb == "assign" and _never_had_title(statements, run, grantee, office):
            for right, register in statements.list_keys("owner names in law"):
                if register == office and grantee in statements.get("owner names in law", right, office):
                    yield f"{grantee} owns {right} in law at {office}, where title did not pass by {step_id}"


def _never_had_title(statements, run, party, office):
    """Return whether the party got its title only by assignments, and the run says of each that title did not pass."""
    if party == run.names.filings[ROOT].owner:
        return False
    assignments = [step for step in run.steps.values() if step.verb == "assign" and step.act.assignee == party]
    return {statements.get("validity", step.id, office) for step in assignments} == {"not-passed"}


# ---- one run ---------------------------------------------------------------------------------------


def read_end_of_run(run, copies, dice):
    statements = Statements(run.end_date)
    read_offices(statements, copies)
    draft = build_draft(run)
    for question, reply in zip(list_questions(run.scenario), draft.replies, strict=True):
        read_reply(statements, run, question, reply)
    for step_id, (line, _) in draft.step_outcomes.items():
        read_step_line(statements, run, run.steps[step_id], line)
    read_clauses(statements, "note", run, (*draft.remarks, *list_notes_on_owners(run)))

    read_verdicts(statements, run)
    story = Story(steps=tuple(_list_steps(run)), faults=(), keys=(), background=(), requests=0)
    read_report(statements, run, story)
    read_python(statements, run.result, story, dice)
    read_tables(statements, run.law.registers.extracts)
    read_st96(statements, run.law.registers.extracts)
    derive_ends_of_licences(statements, run)
    derive_ends_with_right(statements, run)
    return statements


def read_other_day(run, copies, day):
    """Read the answers with `as_of`, and what a running office shows for that day."""
    statements = Statements(day)
    read_offices(statements, copies)
    run_on_day = run.as_of(day)
    for kind in ("status", "owner"):
        question = build_question({kind: {"right": ROOT, "as_of": str(day)}}, run.scenario)
        read_reply(statements, run, question, reply_to(run_on_day, question))

    # A running office cannot know of a contract that has not been submitted yet.
    if any(step.verb == "assign" and step.act.signed <= day < entered_on for step, entered_on in list_contracts(run)):
        for key in statements.list_keys("owners in law"):
            del statements.outputs_by_subject["owners in law", *key]
    return statements


def list_contracts(run):
    """List the dealings that state the day of their contract, each with the day on which it was decided."""
    steps = (step for step in run.steps.values() if getattr(step.act, "signed", None))
    return [(step, day) for step in steps if (day := run.requests.step_results[step.id].decided_on)]


def choose_past_day(run, dice):
    """Choose the day of a contract, the day before it, or the eve of its entry. Without contracts, that of a jump."""
    days = [
        day
        for step, entered_on in list_contracts(run)
        for day in (step.act.signed - ONE_DAY, step.act.signed, entered_on - ONE_DAY)
    ]
    eves = [day - ONE_DAY for _, day in run.calendar.anchors[1:]]
    past_days = [day for day in days or eves if run.scenario.calendar <= day < run.end_date]
    return dice.choice(past_days) if past_days else None


def read_past_day(run, at_end, day):
    """Read the answers about a past day, and what the report at the end of the run implies for that day."""
    statements = Statements(day)
    run_on_day = run.as_of(day)

    def ask(**slots):
        return reply_to(run_on_day, build_question(slots, run.scenario)).value or {}

    titles = ask(owner={"right": ROOT, "as_of": str(day)})
    dealings = (step for step in run.steps.values() if step.verb in {"assign", "license", "pledge"})
    for step in (step for step in dealings if step.right in titles):
        standings = ask(legal_effect={"of": step.id, "as_of": str(day)})
        for step_id, office in at_end.list_keys("start of effect"):
            since = at_end.get("start of effect", step_id, office)
            standing = standings.get(office) if isinstance(standings, dict) else "unknown"
            if step_id != step.id or since is None or standing in {"unknown", "contested"}:
                continue
            statements.add("report", ("past effect", step.id, office), since <= day)
            statements.add("answer", ("past effect", step.id, office), standing == "in-effect")

            owners = titles[step.right]["in_law"].get(office)
            if since <= day and isinstance(owners, dict) and _parts_with_title_for_good(run, step):
                statements.add("report", ("past title of seller", step.id, office), False)
                statements.add("answer", ("past title of seller", step.id, office), step.act.assignor in owners)
    return statements


def _parts_with_title_for_good(run, step):
    """Return whether the step assigns the whole right, and no other step gives its assignor a share."""
    if step.verb != "assign" or step.act.part_of or step.act.territory or step.act.share != 1:
        return False
    return all(other.act.assignee != step.act.assignor for other in run.steps.values() if other.verb == "assign")


def list_false_last_days(at_end, later):
    """Yield each last day that the run gave at its end, if the registers are otherwise on that day or the next."""
    states_by_topic = {"last day of term": {"registered", "in-force"}, "last day of grace": {"in-grace"}}
    for topic, states in states_by_topic.items():
        for key in at_end.list_keys(topic):
            last_day = at_end.get(topic, *key)
            if last_day is None or at_end.get("state", *key) not in states:
                continue
            if later.day > last_day and later.get("state", *key) in states:
                yield f"{topic} of {key} is {last_day}, but it still runs on {later.day}"
            if later.day == last_day and later.get("since", *key) == last_day > at_end.day:
                yield f"{topic} of {key} is {last_day}, but it is over on that day"

    for key in at_end.list_keys("last day of licence"):
        last_day = at_end.get("last day of licence", *key)
        if last_day and later.day > last_day and later.get("licence in force", *key):
            yield f"last day of licence {key} is {last_day}, but it is in force on {later.day}"


def choose_other_day(run, at_end, copies, dice):
    """Choose the eve of a jump, or a day at the edge of a period that still runs. Return it with the ledgers then."""
    jumps = run.calendar.anchors[1:]
    if jumps and dice.random() < 0.4:
        at_us, day = dice.choice(jumps)
        return day - ONE_DAY, list_copies(run.result, at_us)

    topics = ("last day of term", "last day of grace", "last day to oppose", "last day of licence")
    last_days = {at_end.get(topic, *key) for topic in topics for key in at_end.list_keys(topic)}
    future_days = sorted(day for day in last_days if day and day >= at_end.day)
    return dice.choice(future_days or [at_end.day]) + dice.randint(0, 1) * ONE_DAY, copies


def find_contradictions(result, comparisons):
    """List the contradictions between the outputs of a run. `comparisons` counts by output and topic."""
    run = RunFacts(result)
    dice = random.Random(f"outputs {result.scenario.seed}")
    copies = list_copies(result, result.ended_at_us)
    at_end = read_end_of_run(run, copies, dice)
    day, copies_on_day = choose_other_day(run, at_end, copies, dice)
    on_other_day = read_other_day(run, copies_on_day, day)

    comparisons.update(at_end.count_comparisons() + on_other_day.count_comparisons())
    contradictions = [*at_end.list_contradictions(), *on_other_day.list_contradictions()]
    if day >= at_end.day:
        contradictions += list_false_last_days(at_end, on_other_day)
    contradictions += list_title_contradictions(at_end, run)

    if past_day := choose_past_day(run, dice):
        on_past_day = read_past_day(run, at_end, past_day)
        comparisons.update(on_past_day.count_comparisons())
        contradictions += on_past_day.list_contradictions()
    return contradictions
