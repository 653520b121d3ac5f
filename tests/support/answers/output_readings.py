"""Asks every output of a run for the same facts, and lists where one contradicts the answer.

A cell is one fact of a right or a dealing at one office, on the run's last day. The gateway, `node show` and the
certificate read the office's own replica, through the functions that they call. Expectations are probed with the real
checkers on the finished trace. A `query` is read only if it is the last step.
"""

from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass, field

from ipchain.analysis.checkers import judge
from ipchain.analysis.checkers.expectations.within_scope import find_scope, keep_within_scope
from ipchain.api.export import table
from ipchain.api.moment import locate_offices
from ipchain.cli.offices.showing import _describe_right
from ipchain.errors import UsageError
from ipchain.interop.certificate_file import build_extract
from ipchain.node.control_readings import build_right_reply
from ipchain.register_files import st96
from ipchain.report.answers.queries import format_response_as_data
from ipchain.report.data.legal import gather_legal
from ipchain.report.effect_summary import get_outcomes
from ipchain.report.final_rights import _gather_right
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU, classify_standing
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.scenario.completing.display_names import DisplayNames
from ipchain.scenario.sections.expectations import AtEnd, Expectation
from ipchain.scenario.sections.law_expectations import LegalEffect
from ipchain.tools.gateway.answers import Right as GatewayRight

UNKNOWN = "unknown"
LISTS_OF_RIGHTS = {"answer for all offices", "closing table", "query", "portfolio"}
"""These have no row for the EPO's record of a validated patent."""
NO_ROW = "(no row)"
ANSWER = "answer"
"""The answer to the question about that one office, with which all other outputs are compared."""

MAY_BE_DEFINITE = {"certificate"}
"""Its format is fixed. `verify` says that its status may be only what the ledger last learned."""
OUTPUTS_OF_AN_OFFICE = {"gateway", "node show"}
OUTPUTS_OF_ONE_COPY = {*OUTPUTS_OF_AN_OFFICE, "at()", "expectation"}

IN_FORCE_BY_PHASE = {Phase.PENDING: "not-yet", Phase.PROTECTED: "yes", Phase.ENDED: "no"}
IN_FORCE_BY_WORDS = {"not known": UNKNOWN, "not yet": "not-yet", "only if": "if-renewed", "yes": "yes", "no": "no"}
EFFECT_BY_STANDING = {"in-effect": "yes", "no-effect": "no", "contested": UNKNOWN}
EFFECT_BY_TARGET = {"effective": "yes", "ineffective": "no"}
DEALINGS = {"assign", "license", "pledge", "extend"}


@dataclass
class Cell:
    """What each output says of one fact. `reasons` are the codes that go with the answer."""

    values: dict = field(default_factory=dict)
    reasons: set = field(default_factory=set)
    is_partly_opposed: bool = False


def name_status(state):
    if state == UNKNOWN:
        return UNKNOWN
    if state == "granted":
        return "yes"
    return "if-renewed" if State(state) is State.IN_GRACE else IN_FORCE_BY_PHASE[PHASE[State(state)]]


def name_owners(owners):
    """Normalise triples of party and share, a mapping of shares, or a text such as `Ann 1/2, Bob 1/2`."""
    if not owners or owners == "contested":
        return UNKNOWN
    if isinstance(owners, str):
        return ", ".join(sorted(owners.split(", ")))
    shares = owners if isinstance(owners, dict) else {party: f"{part}/{whole}" for party, part, whole in owners}
    return ", ".join(sorted(party if share == "1/1" else f"{party} {share}" for party, share in shares.items()))


class Readings:
    """The cells of one run, by fact, subject and office."""

    def __init__(self, result):
        self.result = result
        self.run = result._facts
        self.cells = defaultdict(Cell)
        self._locations = locate_offices(result._played)
        self._snapshots = result.at(result.ended_at_us).offices
        self._checkers = defaultdict(list)
        self._csv_rows = {(row["right"], row["office"]): row for row in table(result, "rights")}
        self._extracts = {(extract.right, extract.office): extract for extract in self.run.law.registers.extracts}
        self._european_records = {at for at, extract in self._extracts.items() if extract.has_passed_to_states}

        for root, family in self.run.law.right_families.items():
            self._read_family(root, family)
            self._read_offices_without_part(root, family)
        self._read_missing_rights()
        self._read_dealings()

    def note(self, fact, at, output, value):
        if fact == "status" and output in LISTS_OF_RIGHTS and at in self._european_records:
            fact = "listing"
            self.cells[fact, *at].values[ANSWER] = NO_ROW
            value = NO_ROW if (output, value) == ("portfolio", "no") else value
        self.cells[fact, *at].values[output] = value

    def collect_reasons(self):
        """Collect the reasons for which an answer is "not known"."""
        return {reason for cell in self.cells.values() if cell.values.get(ANSWER) == UNKNOWN for reason in cell.reasons}

    def list_contradictions(self):
        return [
            f"{fact} of {subject} at {office}: the answer is {cell.values[ANSWER]!r}, but {output} has {value!r}"
            for (fact, subject, office), cell in self.cells.items()
            for output, value in cell.values.items()
            if ANSWER in cell.values and not self._agrees(fact, cell, output, value)
        ]

    def _agrees(self, fact, cell, output, value):
        answer = cell.values[ANSWER]
        if value == answer or (value == "live" and answer in {"yes", "not-yet", "if-renewed"}):
            return True
        if cell.is_partly_opposed and value in {"not-yet", None}:
            return output != "closing table"  # the others give the state, `opposed`, which holds for the other classes
        if fact == "effect" and answer == "ended":
            return output == "metrics" or value == "no"  # metrics count what an act achieved
        if fact == "effect" and answer == NO_ROW:
            return value == "no" and output != "metrics"
        if output == "metrics" and value == "yes" and cell.reasons & {"not-registered-yet", "register-not-shown"}:
            return True  # a filing counts once it is accepted, and still does after its office has left

        # No copy shows what another holds, and no ledger shows a theft that nobody has reported.
        if cell.reasons & {"ledgers-differ", "crossed"} and output in OUTPUTS_OF_ONE_COPY:
            return True
        if "signed-by-thief" in cell.reasons and not self.run.faults.contested_entries:
            return output in OUTPUTS_OF_AN_OFFICE
        return answer == UNKNOWN and output in MAY_BE_DEFINITE

    # ---- rights ------------------------------------------------------------------------------------

    def _read_family(self, root, family):
        run = self.run
        closing_rows = _gather_right(run, root).offices
        last_step = run.scenario.whole.steps[-1]
        is_queried = last_step.verb == "query" and last_step.right == root
        is_current = not run.scenario.whole.faults and not run.ledgers
        response = format_response_as_data(run, run.steps[last_step.id]) if is_queried and is_current else None

        for right in family:
            for part in right.list_parts_on(run.end_date):
                if part.office == INTERNATIONAL_BUREAU:  # it has no territory
                    continue
                at = (right.id, part.office)
                self._read_status_answers(root, right, part)
                for fact in ("status", "last day") if run.law.find_standing(right, part).unopposed_classes else ():
                    self.cells[fact, *at].is_partly_opposed = True
                self._read_owner_answers(root, at)
                self._read_exports(at)
                is_office_current = self._read_office(at)

                is_only_division = sum(bool(member.find_part(part.office, run.end_date)) for member in family) == 1
                self._read_python(root, at, is_only_division=is_only_division)
                if not is_only_division:  # the other outputs have one value for an office
                    continue
                rows = (
                    row.status.value.in_language("en").lower() for row in closing_rows if row.status.office == at[1]
                )
                text = next(rows, NO_ROW)
                in_force = next((value for words, value in IN_FORCE_BY_WORDS.items() if text.startswith(words)), text)
                self.note("status", at, "closing table", in_force)
                if response and part.office in response["states"]:
                    self.note("status", at, "query", name_status(response["states"][part.office]))
                if is_office_current:
                    self._probe_right(root, at, part.state.value)

    def _read_offices_without_part(self, root, family):
        """Read the answer where the right may exist although the register lacks it."""
        for office in self.run.all_profiles:
            limit = self.run.law.find_scope_limit(root, office)
            if limit and not any(right.find_part(office, self.run.end_date) for right in family):
                status = self.result.ask("status", root, at_office=office).value.get(office)
                if status is None:  # a pending European application is answered for the EPO
                    continue
                self.note("status", (root, office), ANSWER, status["is"])
                self.cells["status", root, office].reasons.add(limit.reason)

    def _read_status_answers(self, root, right, part):
        at = (right.id, part.office)
        for output, slots in (("answer for all offices", {}), (ANSWER, {"at_office": part.office})):
            status = self.result.ask("status", root, **slots).value.get(part.office) or {"is": NO_ROW}
            status = status.get("divisions", {}).get(right.id, status)
            self.note("status", at, output, status["is"])
        if status["is"] == "yes":
            self.note("last day", at, ANSWER, status["day"])
        self.cells["status", *at].reasons.add(self.run.law.find_standing(right, part).reason)
        limit = self.run.law.find_register_limit(*at)
        if limit and limit.absence.cause == "forged":
            for fact in ("status", "owner in law"):
                self.cells[fact, *at].reasons.add("signed-by-thief")

    def _read_owner_answers(self, root, at):
        right_id, office = at
        for output, slots in (("answer for all offices", {}), (ANSWER, {"at_office": office})):
            title = self.result.ask("owner", root, **slots).value.get(right_id, {})
            if office in title.get("in_law", {}):
                self.note("owner in law", at, output, name_owners(title["in_law"][office]))
                owners_of_record = title.get("record_by_office", {}).get(office, title["record"])
                self.note("owner of record", at, output, name_owners(owners_of_record))
        steps = self.run.requests.list_steps_on(root)
        self.cells["owner in law", *at].reasons.update(self.run.law.step_flaws.get(step.id) for step in steps)

    def _read_exports(self, at):
        row = self._csv_rows.get(at)
        if row is None:
            return
        extract = self._extracts[at]
        self.note("status", at, "rights.csv", UNKNOWN if row["not_known"] else name_status(row["state"]))
        self.note("last day", at, "rights.csv", row["expires"])
        self.note("owner of record", at, "rights.csv", name_owners(extract.owners))
        is_marked = "unknown-status" in st96.find_export_losses(extract, {})
        self.note("status", at, "ST.96", UNKNOWN if is_marked else name_status(extract.state))

        with suppress(UsageError):  # an imported owner need not be a party
            reply = self.result.ask("portfolio", extract.owners[0][0])
            if not any(row.right == at[0] and at[1] in row.offices for row in reply.portfolio):
                self.note("status", at, "portfolio", "no")
            else:
                has_caveat = "not known" in reply.answer.in_language("en")
                self.note("status", at, "portfolio", UNKNOWN if has_caveat and extract.unknown_reason else "live")

    def _read_python(self, root, at, *, is_only_division):
        if not self.run.requests.list_steps_on(root):
            return
        right = self.result.right(at[0])
        if at[1] in right.statuses:
            self.note("status", at, "right()", name_status(right.statuses[at[1]]))
        owners = right.owners_by_office.get(at[1])
        if owners and is_only_division and "(" not in owners:
            self.note("owner of record", at, "right()", name_owners(owners))

    def _read_office(self, at):
        """Read the office's own copy. Return False if it is stopped, behind, or on several ledgers."""
        right_id, office = at
        snapshot = self._snapshots.get(office)
        if snapshot is None or snapshot.running != "up":
            return False
        if snapshot.height < max(map(len, self._locations[office][0].ledgers.values())):
            return False
        row = next((row for row in snapshot.state.rights if (row["right"], row["register"]) == at), None)
        if row is None:
            return False
        self.note("status", at, "at()", name_status(row["status"]))
        self.note("owner of record", at, "at()", name_owners(row["owners"]))
        self.note("owner in law", at, "at()", name_owners(row["owners_in_law"]))
        self.cells["owner in law", *at].reasons.add(dict(snapshot.state.right(right_id).outside_scope).get(office))

        state, day = snapshot.state._state, snapshot.state.legal_date
        extract = build_extract(state.registers.build_view(right_id, day), office, snapshot.height, day)
        self.note("status", at, "certificate", name_status(dict(extract.statuses)[office]))
        self.note("owner of record", at, "certificate", name_owners(extract.owners))
        if self.run.scenario.has_one_title and not self.run.ledgers:  # running offices refuse the other designs
            reply = build_right_reply(0, state, snapshot.height, right_id, day)
            self._read_gateway(at, GatewayRight.from_reply(reply))
            self._read_node_show(at, list(_describe_right(reply.view, reply)))
        return True

    def _read_gateway(self, at, document):
        entry = next(entry for entry in document.registers if entry.office == at[1])
        self.note("status", at, "gateway", name_status(entry.state))
        self.note("last day", at, "gateway", entry.last_day and entry.last_day.isoformat())
        owners_in_law = next(row.owners for row in document.owners_in_law if row.office == at[1]) or ()
        for fact, owners in (("owner in law", owners_in_law), ("owner of record", document.owners)):
            self.note(fact, at, "gateway", name_owners({owner.party: owner.share for owner in owners}))

    def _read_node_show(self, at, lines):
        prefix = f"  {at[1]}  "
        own_lines = [line.removeprefix(prefix) for line in lines if line.startswith(prefix)]
        is_unknown = own_lines[0].startswith("status not known")
        self.note(
            "status", at, "node show", UNKNOWN if is_unknown else name_status(own_lines[0].split()[0].rstrip(";"))
        )

        owners = next(line.removeprefix("  owned by ") for line in lines if line.startswith("  owned by "))
        for line in own_lines:
            if line.startswith("owner in law not known"):
                owners = UNKNOWN
            elif line.startswith("owned in law by "):
                owners = line.removeprefix("owned in law by ")
        self.note("owner in law", at, "node show", name_owners(owners.replace("(", "").replace(")", "")))

    def _probe_right(self, root, at, state):
        office = at[1]
        checks = {name_status(state): AtEnd((office,), root, status=state)}
        self.note("status", at, "expectation", self._probe(office, "at_end", checks))

        candidates = {
            *self.cells["owner in law", *at].values.values(),
            *self.cells["owner of record", *at].values.values(),
        }
        for fact, key in (("owner of record", "owner"), ("owner in law", "owner_in_law")):
            answer = self.cells[fact, *at].values.get(ANSWER)
            parties = sorted(candidates - {UNKNOWN}) if answer == UNKNOWN else [answer]
            # Co-owners cannot be expected.
            if checks := {name: AtEnd((office,), root, **{key: name}) for name in parties if name and " " not in name}:
                self.note(fact, at, "expectation", self._probe(office, "at_end", checks))

    def _probe(self, office, kind, checks):
        """Find the value whose check holds on the office's ledger. It is unknown if no check is tested."""
        ledger = self._locations[office][0]
        scenario = ledger.scenario
        offices = {office.code: office.name for office in scenario.offices}
        names = DisplayNames(offices, {party.id: party.name for party in scenario.parties})
        findings = set()
        for value, check in checks.items():
            expectation = Expectation("probe", kind, check, "must", "", "", "", 0, required="probe")
            checker = judge._build_checker(expectation, scenario, None, names, None, {})
            checker = keep_within_scope(checker, expectation, scenario, self._checkers[scenario.ledger])
            if scope := find_scope([checker]):
                scope.link((part.scenario, part.trace) for part in self.result._played.parts.values())
            self._checkers[scenario.ledger].append(checker)
            for now, event in ledger.trace.only(*checker.watches):
                checker.observe(now, event)
            finding = checker.evaluate(ledger.ended_at_us).finding.name
            if finding == "HOLDS":
                return value
            findings.add(finding)
        return UNKNOWN if findings == {"NOT_TESTED"} else "(another value)"

    def _read_missing_rights(self):
        """Read the rights that were never filed, or that the longest copy of the ledger lacks."""
        filed_rights = {step.right for step in self.run.steps.values() if step.verb == "register"}
        for name in filed_rights - self.run.law.state.rights.keys():
            at = (name, "any office")
            self.note("existence", at, ANSWER, self.result.ask("owner", name).value or "no")
            self.cells["existence", *at].reasons.add("copies-differ")
            right = self.result.right(name)
            self.note("existence", at, "report", UNKNOWN if right._life.do_records_differ else "no")
            is_in_every_copy = right.owners and all(right.owners_by_office.values())
            if is_in_every_copy or set(right.statuses.values()) - {UNKNOWN}:
                self.note("existence", at, "right()", "yes")

    # ---- dealings ----------------------------------------------------------------------------------

    def _read_dealings(self):
        run = self.run
        steps = [step for step in run.scenario.whole.steps if step.verb in DEALINGS and not step.repeats]
        steps = [step for step in steps if not run.law.is_further_request(step.id)]
        if not steps:
            return
        report_acts = () if run.ledgers else gather_legal(run, self.result._story).acts
        report_rows = {(act.step, row.office): row for act in report_acts for row in act.rows}
        transactions = (transaction for transaction in get_outcomes(run.result).transactions)
        targets = {
            (transaction.act_ids[0], target.office): target
            for transaction in transactions
            for target in transaction.targets
            if len(transaction.act_ids) == 1 and target.office
        }

        for step in steps:
            standings = self.result.ask("legal_effect", step.id).value
            standings = standings if isinstance(standings, dict) else {}
            offices = {*standings, *(office for step_id, office in targets if step_id == step.id)}
            for office in sorted(offices - {INTERNATIONAL_BUREAU}):
                at = (step.id, office)
                self._read_effect_answer(at)
                self._note_effect(at, "answer for all offices", standings.get(office, NO_ROW))
                if row := report_rows.get(at):
                    self._note_effect(at, "report", classify_standing(row.has_effect, row.reason))
                if target := targets.get(at):
                    self._note_effect(at, "metrics", EFFECT_BY_TARGET.get(target.result, UNKNOWN))
                if not run.ledgers and office in standings and self._snapshots[office].running == "up":
                    self._probe_effect(at)

    def _note_effect(self, at, output, standing):
        self.note("effect", at, output, EFFECT_BY_STANDING.get(standing, standing))

    def _read_effect_answer(self, at):
        step_id, office = at
        standing = self.result.ask("legal_effect", step_id, at_office=office).value
        if isinstance(standing, dict):
            standing = standing.get(office, next(iter(standing.values())))
        self._note_effect(at, ANSWER, standing or NO_ROW)
        effects = self.run.law.effects.get(step_id, ())
        self.cells["effect", *at].reasons.update(effect.reason for effect in effects if effect.office == office)

    def _probe_effect(self, at):
        step_id, office = at
        keys = {"yes": "has", "no": "has_not", UNKNOWN: "unknown"}
        answer = self.cells["effect", *at].values[ANSWER]
        values = sorted(keys, key=lambda value: value != answer)  # the likely one first, which saves time
        checks = {value: LegalEffect(step_id, **{keys[value]: (office,)}) for value in values}
        self._note_effect(at, "expectation", self._probe(office, "legal_effect", checks))
