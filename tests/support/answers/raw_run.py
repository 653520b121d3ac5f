"""A plain reading of a run: its steps and its raw trace, with the days and the law of dealings that follow from them.

It uses nothing of `ipchain.report`, `ipchain.analysis.metrics`, `ipchain.rights` or `RunFacts`. Several ledgers are
read as one, in the order of time.
"""

from collections import defaultdict
from datetime import date, timedelta
from functools import cached_property
from types import SimpleNamespace

from tests.support.answers.legal_model import TAKEN, Model, parties, plus


def months(count):
    return SimpleNamespace(years=0, months=count, days=0)


class Run:
    """Each event is a namespace of its fields, with its moment `at`, its `place` in the trace and its `ledger`."""

    def __init__(self, result):
        self.scenario, self.model = result.scenario, Model(result)
        self.steps, self.files, self.events = self.model.steps, self.model.files, defaultdict(list)
        for place, (at, seen) in enumerate(result.trace.compact):
            ledger, event = (seen.ledger, seen.seen) if type(seen).__name__ == "OnLedger" else ("", seen)
            fields = {name: getattr(event, name) for name in event.__struct_fields__}
            self.events[type(event).__name__].append(
                SimpleNamespace(**{"at": at, "place": place, "ledger": ledger, **fields})
            )
        self.asked = {one.request: one for one in reversed(self.of("Requested"))}
        self.decided = {one.step: one for one in reversed(self.of("StepDecided"))}
        self.entries = self.firsts("EntryExecuted", "entry")
        self.entry_of = {one.reference: one for one in reversed(self.entries)}
        self.taken = [one for one in self.entries if one.outcome in TAKEN]

    def of(self, kind, /, **fields):
        return [one for one in self.events[kind] if all(getattr(one, name) == it for name, it in fields.items())]

    def firsts(self, kind, field, /, **fields):
        """Every office reports the same event: the earliest for each value of a field."""
        found = {}
        for one in self.of(kind, **fields):
            found.setdefault(getattr(one, field), one)
        return list(found.values())

    # ---- the run ---------------------------------------------------------------------------------

    @cached_property
    def waits(self):
        """By request: the time until its own office had executed it."""
        executed = {(one.office, one.reference): one.at for one in reversed(self.of("EntryExecuted"))}
        return {
            name: executed[one.office, name] - one.due
            for name, one in self.asked.items()
            if (one.office, name) in executed
        }

    def hit(self, moment):
        """The faults in force, each as its kind and its offices. Of groups, all but the largest are cut off."""
        faults = {fault.id: fault.what for fault in self.scenario.faults}
        for began in self.of("FaultBegan"):
            if began.at <= moment and all(moment < one.at for one in self.of("FaultEnded", fault=began.fault)):
                largest = max(getattr(faults[began.fault], "groups", ()), key=len, default=())
                yield began.kind, set(began.targets) - set(largest)

    @cached_property
    def ledgers(self):
        """By office that does not lie: its blocks at the end."""
        blocks = {one.block: one for one in self.of("BlockCommitted")}
        liars = {office for one in self.of("FaultBegan", kind="byzantine") for office in one.targets}
        heads = {one.office: one.block for one in self.of("BlockCommitted") if one.office not in liars}
        chains = {office: [] for office in heads}
        for office, chain in chains.items():
            while block := blocks.get(chain[0].previous if chain else heads[office]):
                chain.insert(0, block)
        return chains

    def held(self, office):
        return {entry for block in self.ledgers[office] for entry in block.entries}

    # ---- the days --------------------------------------------------------------------------------

    def day(self, moment):
        jumps = [date.fromisoformat(one.to) for one in self.of("CalendarJumped") if one.at <= moment]
        return jumps[-1] if jumps else self.scenario.calendar

    def day_of(self, entry):
        """An entry has the day of its block."""
        return self.day(self._block_times[entry.height])

    @cached_property
    def _block_times(self):
        return {one.height: one.ledger_time for one in self.of("BlockCommitted")}

    def last_day(self, office, day):
        """A period that ends on a day on which the office is closed ends on the next open one."""
        file = self.files[office]
        weekend = getattr(file.fact("calendar.weekend"), "value", ())
        while day.weekday() in weekend or day in file.closed:
            day += timedelta(days=1)
        return day

    @cached_property
    def filings(self):
        return {one.right: one for one in self.taken if one.verb == "register"}

    # ---- the law of dealings ---------------------------------------------------------------------

    def judged(self, step):
        """The entry of a step, or its result if it has none."""
        return self.entry_of.get(step.id) or self.decided[step.id]

    def before(self, step, right):
        """The other steps that had taken effect on a right when this one was judged, each with its day."""
        place = self.judged(step).place
        entries = (one for one in self.taken if one.place < place and one.right == right)
        return [(self.steps[one.reference], self.day(one.at)) for one in entries if one.reference in self.steps]

    def record(self, earlier):
        """What these steps make of a right: owners, classes, territories, stopped territories and licences."""
        made = SimpleNamespace(owners=set(), classes=set(), offices=set(), frozen=set(), licences=[])
        for step, day in earlier:
            act, office = step.act, self.register_of(step)
            if step.verb == "register":
                made.owners, made.classes, made.offices = {act.owner}, set(act.nice_classes), {office}
            elif step.verb == "extend":
                made.offices |= set(act.to)
            elif step.verb == "assign" and act.part_of:
                made.classes -= set(act.part_of)
            elif step.verb == "assign":
                made.owners = made.owners - ({act.assignor} if act.share == 1 else set()) | {act.assignee}
            elif step.verb == "freeze":
                made.frozen.add(office)
            elif step.verb == "unfreeze":
                made.frozen.discard(office)
            elif step.verb == "license":
                made.licences.append((step, plus(day, act.term) if act.term else date.max))
        return made

    def register_of(self, step):
        """A court acts on the register of its office."""
        return self.scenario.courts.get(step.act.at_office, step.act.at_office)

    def rivals(self, step):
        """The living licences that share goods and territory with this one, where one of the two is exclusive.

        An office that is shown a licence of another ledger looks at its own territory.
        """
        own = self.source_of(step)
        if own.verb != "license":
            return []
        record, today = self.record(self.before(step, own.right)), self.day(self.judged(step).at)
        territory = set(own.act.territory) if own is step else {step.act.at_office}
        return [
            one
            for one, ends in record.licences
            if one is not own and today < ends and (one.act.exclusive or own.act.exclusive)
            if territory & set(one.act.territory)
            if set(one.act.part_of or record.classes) & set(own.act.part_of or record.classes)
        ]

    def source_of(self, step):
        return self.steps[step.act.entry_of] if step.verb == "recognise" else step

    def objections(self, step):
        """The codes of the reasons for which the law refuses a step."""
        own, office = self.source_of(step), self.register_of(step)
        act = own.act
        if own.verb in {"disclose", "publish"}:
            deposit = self.steps[act.contents_of]
            tests = {
                "not-depositor": own.verb == "publish" and office != deposit.act.at_office,
                "wrong-code": own.verb == "disclose" and deposit.confidential.code not in {"", None, act.code},
            }
        elif own.verb in {"assign", "license"}:
            record = self.record(self.before(step, own.right))
            concerned = set(act.territory or record.offices) if own is step else {office}
            blocks = self.files[office].licence.exclusivity_blocks
            tests = {
                "not-owner": parties(own)[0] not in record.owners,
                "goods-outside-right": not set(act.part_of) <= record.classes,
                "no-part-here": office not in record.offices,
                "frozen": bool(record.frozen & concerned) and not act.ordered,
                "exclusive-conflict": bool(self.rivals(step) and blocks and blocks.value),
            }
        else:
            tests = {}
        return {code for code, applies in tests.items() if applies}

    def is_entered(self, step):
        """By the trace, and rightly so."""
        return self.decided[step.id].outcome in TAKEN and not self.objections(step)

    def refused_for(self, step):
        """The reason that the trace gives, if the law has it too."""
        decided = self.decided.get(step.id)
        return {decided.reason} & self.objections(step) if decided and decided.outcome == "refused" else set()
