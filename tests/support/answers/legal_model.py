"""A small model of what a run shows of the law, and a check for every clause of the section `law`.

It imports nothing from `ipchain.rights`, and nothing of the code that writes answers. It reads the steps, the values of
the office files, the entries, and the dated states that offices report of their own copies at the end. An answer is
written from another source: a replay of the ledger.

The model takes from the offices which of two rival deals ranks first. Of goods that were split off, and of the days at
an office that is stopped or behind, the trace shows too little, so less is checked there.
"""

import calendar
import re
from collections import Counter
from datetime import date, timedelta
from itertools import pairwise
from types import SimpleNamespace

from ipchain.sentences.sentence import Sentence

PENDING = {"filed", "examination", "published", "opposed", "pre-grant-challenge"}
PROTECTED = {"registered", "in-force", "challenged", "post-grant-challenge", "in-grace"}
LIVE = PENDING | PROTECTED
TAKEN = {"committed", "pending"}
RANKS = {"ranks-first": "yes", "outranked": "no", "grantor-not-owner": "no", "rank-unknown": "unknown"}


def plus(day, term):
    years, month = divmod(day.month - 1 + term.months + 12 * term.years, 12)
    last = calendar.monthrange(day.year + years, month + 1)[1]
    return date(day.year + years, month + 1, min(day.day, last)) + timedelta(days=term.days)


def parties(step):
    """Who gives, and who gets."""
    names = {"assign": ("assignor", "assignee"), "license": ("licensor", "licensee"), "pledge": ("owner", "creditor")}
    return tuple(getattr(step.act, name) for name in names[step.verb]) if step.verb in names else (None, None)


class Model:
    """One ledger whose offices do not lie. `is_blind`: no running office has all entries.

    `ledgers` has a model of each ledger of the run. `future` gives that of the same story, played on for 60 years.
    """

    def __init__(self, result, future=None, whole=None):
        self.future, self.offices = future, [office.code for office in result.scenario.offices]
        self.whole, self.ledgers = whole or self, [Model(part, whole=self) for part in result.parts.values()] or [self]
        self.result, self.day = result, result.scenario.calendar
        self.steps = {step.id: step for step in result.scenario.whole.steps}
        self.files = {office.code: office.legal for office in result.scenario.whole.offices}
        self.entries, self.days, self.events, self.asked, self.decided = {}, {}, {}, {}, {}
        self.entered_on, self.absent_since, heights = {}, {}, Counter()
        for _, event in result.trace.compact:
            kind = type(event).__name__
            self.events.setdefault(kind, []).append(event)
            if kind == "CalendarJumped":
                self.day = date.fromisoformat(event.to)
                for step in self.days.keys() - self.entries.keys():
                    self.days[step].add(self.day)
            elif kind in {"BlockCommitted", "OfficeStarted"}:
                heights[event.office] = event.height
            elif kind == "Requested":
                self.days[event.request], self.asked[event.request] = {self.day}, max(heights.values(), default=0)
            elif kind == "EntryExecuted" and event.outcome != "repeated":
                if not event.reason.startswith("key-"):
                    self.entries.setdefault(event.reference, event)
                    self.entered_on.setdefault(event.reference, self.day.isoformat())
            elif kind == "DecisionEnacted" and event.kind in {"suspend-office", "expel-office"}:
                self.absent_since.setdefault(event.concerns, self.day)
            elif kind == "StepDecided":
                self.decided.setdefault(event.step, (event, self.day, Counter(heights)))
        last = max((entry.height for entry in self.entries.values()), default=0)
        current = {one.office for one in self.of("LedgerShown") if one.up and one.height >= last}
        self.is_blind, self.is_current = not current, current.__contains__
        liars = {office for one in self.of("FaultBegan") if one.kind == "byzantine" for office in one.targets}
        blocks = {(one.height, one.block) for one in self.of("BlockCommitted") if one.office not in liars}
        self.is_split = len(blocks) > len(dict(blocks))
        self.shown, self.items = (
            {one.right: one for one in self.of(kind) if one.office in current}
            for kind in ("RegisterShown", "ItemsShown")
        )
        self.lives, self.ranks = (
            {(one.right, one.office): one for one in self.of(kind) if one.office in current}
            for kind in ("LifeShown", "RankShown")
        )

    def of(self, kind):
        return self.events.get(kind, [])

    def at(self, office):
        return next(one for one in self.ledgers if office in one.offices)

    def divides(self, sale):
        return bool(sale.act.part_of or sale.act.territory)

    def taken(self, verb, right, after=None):
        """The steps with this verb that took effect on a right, in the order of the ledger."""
        order = [name for name, entry in self.entries.items() if entry.outcome in TAKEN or name == after]
        steps = (self.steps.get(name) for name in order[order.index(after) + 1 if after else 0 :])
        return [step for step in steps if step and step.verb == verb and step.right == right]

    def is_entered(self, step):
        return step in self.entries and self.entries[step].outcome in TAKEN

    def is_divided(self, right):
        return any(map(self.divides, self.taken("assign", right.partition("/")[0])))

    def state(self, right, office):
        return dict(self.shown[right].statuses).get(office) if right in self.shown else None

    def is_since(self, right, office, day):
        """True if the state at the end began on this day, or the office does not say."""
        life = self.lives.get((right, office))
        return life is None or life.stays[-1][1] == day.isoformat()

    def ended_on(self, right, office, day):
        """True if the right is without effect from this day: the end of its term, or the day a decision counts from."""
        life = self.lives.get((right, office))
        if life is None:
            return True
        *before, (state, last) = life.stays
        if before and before[-1][0] == "in-grace" and state in {"expired", "ceased"}:
            last = before[-1][1]
        for missed in self.duties(right, office):
            if missed.state == "missed" and self.duty_fact(missed, "counts_from") == "due":
                last = min(last, (date.fromisoformat(missed.due_on) + timedelta(days=1)).isoformat())
            elif missed.state == "missed" and self.duty_fact(missed, "counts_from") == "anniversary":
                due = date.fromisoformat(missed.due_on)
                last = min(last, str(due.replace(day=date.fromisoformat(life.filed_on).day) + timedelta(days=1)))
        if not life.protected_on:
            return day.isoformat() == last
        rows = [row for row in self.rows(right, "challenges", office) if row[1] != "title" and "upheld" in row[5]]
        counted = [row[7] for row in rows if row[7] and row[4] >= life.filed_on]
        steps = [step for step in self.steps.values() if step.right == right and self.is_entered(step.id)]
        if not any(getattr(step.act, "part_of", ()) or step.verb == "use" for step in steps):
            return day.isoformat() == min([last, *counted])
        # The class that was lost last decides, and the trace does not show when each went.
        losses = (step for step in steps if step.verb in {"decide", "surrender", "refuse"} and counted)
        days = {last, *counted, *(one.isoformat() for step in losses for one in self.days[step.id])}
        return day.isoformat() in days and day.isoformat() <= last

    def duties(self, right, office):
        """What the office shows of the duties in its register; nothing if it is stopped or behind."""
        shown = self.of("DutyShown") if (right, office) in self.lives else ()
        return [one for one in shown if (one.right, one.office) == (right, office)]

    def duty_fact(self, shown, key):
        fact = self.fact(shown.office, f"registers.{self.shown[shown.right].kind}.duties.{shown.duty}.{key}")
        return fact and fact.value

    def rows(self, right, name, office):
        rows = getattr(self.items[right], name) if right in self.items else ()
        return [row[1:] for row in rows if row[0] == office]

    def flaws(self):
        stolen = {entry for one in self.of("KeyChanged") for entry in one.contested}
        revoked = {one.concerns for one in self.of("DecisionEnacted") if one.kind == "revoke-entry"}
        found, doubted, owners = {}, set(), {}
        for name, entry in self.entries.items():
            if (step := self.steps.get(name)) is None:
                continue
            giver, getter = parties(step)
            tests = {
                "signed-by-thief": step.by_thief,
                "entry-revoked": entry.entry in revoked,
                "key-stolen": entry.entry in stolen,
                "title-contested": (step.right, giver) in doubted,
            }
            if step.verb == "decide" and entry.owners != owners.get(step.right):
                doubted -= {(step.right, owner[0]) for owner in entry.owners}
            owners[step.right] = entry.owners
            if any(tests.values()):
                found[name] = next(flaw for flaw, applies in tests.items() if applies)
                if entry.outcome in TAKEN and getter:
                    doubted |= {(step.right, getter), (step.right, giver if step.verb == "assign" else getter)}
        return found

    def overturned(self, office=None):
        """The steps that a decision on the title can have overturned. The offices say which.

        They can differ, so the ruling of `office` counts where it has one.
        """
        found, earlier = {}, []
        for name in self.entries:
            if (step := self.steps.get(name)) is None or not (self.is_entered(name) or step.verb == "license"):
                continue
            claims = self.taken("challenge", step.right) if step.verb == "decide" and step.act.upheld else ()
            if any(claim.act.ground == "title" for claim in claims):
                same = (one for one in earlier if one.right.partition("/")[0] == step.right.partition("/")[0])
                found |= {one.id: "sale-undone" if one.verb == "assign" else "grantor-undone" for one in same}
            earlier.append(step)
        rows = list(self.of("EffectShown"))
        ruled_here = {row.act for row in rows if row.office == office}
        said = {(row.act, row.reason) for row in rows if row.office == office or row.act not in ruled_here}
        return {name: why for name, why in found.items() if (name, why) in said}

    def survives(self, step, office):
        """Whether a sub-licence outlives the early end of its head licence; None if the file does not say."""
        fact = self.fact(office, f"registers.{self.entries[step.id].kind}.rank.sublicence_survives")
        return fact.value if fact else None

    def time_limits(self, step, office=None, *, by_term_only=False):
        """Why the time of a licence or a pledge is over, each with the days on which it can have ended.

        A sub-licence lasts while it survives at `office`, or without one at any office.
        """
        act, found = step.act, {}
        if step.verb == "pledge":
            ending = self.taken("discharge", step.right, step.id) if self.is_entered(step.id) else ()
            ending = [one for one in ending if (one.act.at_office, one.act.holder) == (act.at_office, act.creditor)]
            return {"discharge": self.days[ending[0].id]} if ending else {}
        if step.verb != "license":
            return {}
        days = {plus(act.signed or day, act.term) for day in self.days[step.id]} if act.term else set()
        for one in () if by_term_only else self.taken("end-licence", step.right, step.id):
            days |= self.days[one.id] if (one.act.at_office, one.act.holder) == (act.at_office, act.licensee) else set()
        if not by_term_only and not self.is_entered(step.id):  # no register has it, so its end is refused too
            ends = (one for one in self.steps.values() if one.verb == "end-licence" and one.id in self.entries)
            days |= {day for one in ends if one.act.holder == act.licensee for day in self.days[one.id]}
        if over := {day for day in days if day <= self.day}:
            found["term"] = over
        parent = next((one for one in self.taken("license", step.right) if one.act.licensee == act.licensor), None)
        by_term_only = by_term_only or any(self.survives(step, at) for at in ([office] if office else act.territory))
        if parent and (above := set().union(*self.time_limits(parent, office, by_term_only=by_term_only).values())):
            # Without a term of its own, a sub-licence has that of the licence above it.
            found |= {"parent": above, "term": found.get("term", set()) | above}
        return found

    def goods(self, step):
        own = getattr(step.act, "part_of", ())
        above = (one for one in self.taken("license", step.right) if one.act.licensee == parties(step)[0])
        return own or next(map(self.goods, above), ())

    def is_noted(self, right, *fragments):
        """True if a register has noted a missing fact on this right whose path has one of the fragments."""
        rows = self.items[right].missing_facts if right in self.items else ()
        return any(text in path for *_, path in rows for text in fragments)

    def may_lack_status(self, right, office):
        """True if a fact is missing on a surrender or a duty of the right."""
        family = [name for name in self.shown if name.partition("/")[0] == right.partition("/")[0]]
        if any(self.is_noted(name, ".surrender.", ".duties.") for name in family):
            return True
        duties = (one for name in family for one in self.of("DutyShown") if (one.right, one.office) == (name, office))
        is_unknown = any(one.state == "unknown" for one in duties)
        return is_unknown or not self.is_current(office)

    def may_be_hidden(self, right, office):
        """True if the office, or the one from which the right was extended, has been absent since an earlier day."""
        extensions = self.taken("extend", right.partition("/")[0])
        offices = {office, *(step.act.at_office for step in extensions if office in step.act.to)}
        return any(map(self.is_absent, offices))

    def is_absent(self, office):
        return self.absent_since.get(office, self.day) < self.day

    def may_have_other_term(self, right, office):
        """True if the term has run out, but may be longer: a variety's, or after a registration that took years."""
        life = self.lives.get((right, office))
        if life is None or life.stays[-1][0] not in {"in-grace", "expired", "ceased"}:
            return False
        granted_on = next((date.fromisoformat(day) for state, day in life.stays if state in PROTECTED), None)
        is_slow = granted_on and granted_on.year - date.fromisoformat(life.filed_on).year >= 3
        return life.kind == "variety" or is_slow

    def may_have_other_status(self, right, office):
        doubts = (self.may_lack_status, self.may_be_hidden, self.may_have_other_term)
        return any(doubt(right, office) for doubt in doubts)

    def may_be_international(self, right, office, step=None):
        """True if a patent had not entered the national phase at this office, by the time of the step or at all."""
        filings = self.taken("register", right.partition("/")[0])
        if not filings or self.entries[filings[0].id].kind != "patent":
            return False
        later_extensions = self.taken("extend", right, step.id) if step and step.verb == "assign" else ()
        return self.state(right, office) is None or any(office in later.act.to for later in later_extensions)

    def standings(self, name, office):
        """What can be said of an act at an office: yes, no, unknown, a flaw, or the ways in which it has ended."""
        step, found = self.steps[name], self._standings_if_law_known(name, office)
        if found and self.may_lack_status(step.right, office):
            found |= {"unknown"} if found & {"yes", "no"} else {"unknown", "no"}
        if found and (self.may_be_hidden(step.right, office) or self.may_be_international(step.right, office, step)):
            found |= {"unknown"}
        if "parent" in found and self.survives(step, office) is None:
            found |= {"unknown", "no"}
        return found

    def _standings_if_law_known(self, name, office):
        step, state = self.steps[name], self.state(self.steps[name].right, office)
        if office == "IB" or name not in self.entries:
            return set()
        if why := self.overturned(office).get(name):
            return {why} if why == "title-lost" else {why, "no"}
        if flaw := self.flaws().get(name):
            return {flaw, "no"} if flaw == "entry-revoked" else {flaw}
        if step.verb == "extend" and not self.files[office].is_known and state in {None, *LIVE}:
            return {"unknown" if self.is_entered(name) else "no"}
        if step.verb == "extend" and not self.is_entered(name) and state in {None, *LIVE}:
            return {"no"}
        if step.verb == "extend" and state is None and self.is_divided(step.right):
            return {"yes", "no", "right"}
        if step.verb == "extend":
            return {
                "unknown" if state is None else "yes" if state in PROTECTED else "no" if state in PENDING else "right"
            } | (set() if state is None or state in LIVE else {"no"})
        if state is None and not self.is_entered(name) and not self.is_divided(step.right):
            is_asked = any(office in one.act.to for one in self.taken("extend", step.right))
            if not is_asked:
                return {"no"}
        ends, living = set(self.time_limits(step, office)), self._while_it_lives(step, office)
        if self.is_divided(step.right):
            living = set() if ends and self.is_entered(name) else living
            return ends | self._after_division(step, office, living)
        classes = self.rows(step.right, "classes", office)
        if state is not None and state not in LIVE:
            ends.add("right")
        elif classes and self.goods(step) and not set(self.goods(step)) & set(classes[0][0]):
            ends.add("goods")
        is_uncertain = len(self.days[name]) > 1 and ends <= {"term", "parent"}
        return ends | (living if not ends or is_uncertain or (not self.is_entered(name) and "no" in living) else set())

    def _after_division(self, step, office, living):
        """An act on all goods lives while the right does. No act outlives the right and all its divisions."""
        root = step.right.partition("/")[0]
        states = [self.state(name, office) for name in self.shown if name.partition("/")[0] == root]
        if self.state(step.right, office) in LIVE and not self.goods(step):
            return living
        is_whole = len(states) > sum(map(self.divides, self.taken("assign", root)))
        has_ended = is_whole and any(states) and not LIVE & set(states)
        return {"right", "goods"} | (living - {"yes"} if has_ended else living)

    def _while_it_lives(self, step, office):
        """The effect by the office's rule, cut back by the grantor's title, a consent, or another licence."""
        found = self._by_recordal(step, office)
        if doubt := self._doubt_application(step, office):
            found = doubt
        sources = [self._by_recordal(one, office) for one in self._sources(step, office)]
        if sources == [{"no"}] and self._passes_nothing(self._sources(step, office)[0], office):
            return {"no"} | (found - {"yes"})
        rows = self.items[step.right].missing_facts if step.right in self.items else ()
        if any((at, name) == (office, step.id) and ".consent." in path for at, name, path in rows):
            return (found - {"yes"}) | {"unknown", "no"}
        may_be_limited = self._may_be_limited(step, office) or self._has_claimed_abroad(step, office)
        return found | {"no", "unknown"} if may_be_limited else found

    def _doubt_application(self, step, office):
        """The effect of a dealing in an application, if the office's law bars it or lacks it; otherwise empty."""
        fact = self.fact(office, f"registers.{self.entries[step.id].kind}.application.{step.verb}")
        if step.verb == "license" and step.act.exclusive:
            fact = self.fact(office, f"registers.{self.entries[step.id].kind}.application.exclusive_license") or fact
        if fact is None or fact.value == "allowed":
            return set()
        life = self.lives.get((step.right, office))
        if life and life.protected_on and life.protected_on <= min(self.days[step.id]).isoformat():
            return set()
        found = {"no"} if fact.value == "barred" else {"unknown", "no"}
        # An office that is behind shows no day of grant, and a recordal may count from a later day.
        is_sure = life and self.is_entered(step.id) and len(self.days[step.id]) == 1
        return found if is_sure else found | self._by_recordal(step, office)

    def _has_claimed_abroad(self, step, office):
        """A grantor who won the title at another office may have none here."""
        claims = (claim for claim in self.taken("challenge", step.right) if claim.act.ground == "title")
        claimants = {claim.act.by for claim in claims if claim.office != office}
        return parties(step)[0] in claimants

    def _sources(self, step, office):
        """The sales and licences by which the grantor of a dealing came to the right at this office."""
        deals = (*self.taken("assign", step.right), *self.taken("license", step.right))
        here = (one for one in deals if office in (one.act.territory or (office,)))
        return [one for one in here if one is not step and parties(one)[1] == parties(step)[0]]

    def _passes_nothing(self, source, office):
        """True if the grantor's only source is a head licence, or an unrecorded sale at a constitutive register."""
        is_filer = any(one.act.owner == parties(source)[1] for one in self.taken("register", source.right))
        is_plain = not self.is_divided(source.right) and not self.taken("challenge", source.right)
        is_later = self.taken("extend", source.right, source.id) or "/" in source.right
        if is_filer or not is_plain or is_later or not self.taken("register", source.right):
            return False
        if source.verb == "license":
            return source.act.sublicence
        is_alone = len(self.taken("assign", source.right)) == 1
        answers = (one for one in self.of("EntryExecuted") if (one.verb, one.right) == ("answer", source.right))
        is_there = any(one.signer == office and one.height < self.entries[source.id].height for one in answers)
        return is_alone and is_there and self._rule(source, office) == "constitutive"

    def _may_be_limited(self, step, office):
        """True if the right has another dealing that can limit this one: a source, a share, a pledge or a rival."""
        root = step.right.partition("/")[0]
        others = [one for one in self.steps.values() if one.right.partition("/")[0] == root and one.id in self.entries]
        for other in others:
            if other is step or other.verb not in {"assign", "license", "pledge"}:
                continue
            if parties(other)[1] == parties(step)[0]:
                return True
            if other.verb == "license":
                collides = step.verb == "license" and (step.act.exclusive or other.act.exclusive)
                can_limit = collides and office in other.act.territory
            else:
                can_limit = other.verb == "pledge" or other.act.share != 1
            if can_limit:
                return True
        return any(one.verb == "challenge" for one in others)

    def _rule(self, step, office):
        """The class of effect. A rule of another kind of right is not known."""
        file, kind = self.files[office], self.entries[step.id].kind
        ranks = f"registers.{kind}.rank"
        if self._is_exempt(step, office):
            return "declaratory"
        if step.verb == "pledge":
            fact = self.fact(office, f"{ranks}.pledge_effect")
        elif step.verb == "assign" and step.act.inherited:
            fact = self.fact(office, f"{ranks}.succession_effect")
        else:
            rules = file.licence if step.verb == "license" else file.transfer
            fact = {one.value: fact for one, fact in rules.effect_by_kind.items()}.get(kind)
            if step.verb == "license" and step.act.exclusive:
                fact = self.fact(office, f"{ranks}.exclusive_licence_effect") or fact
            is_general = kind == file.kinds[0].value or rules.effect.confidence.value == "unverified"
            fact = fact or (rules.effect if is_general else None)
        return fact.value.value if fact and fact.value.value != "national" else None

    def _is_exempt(self, step, office):
        """True if this register has no place for such a licence, and the law lets it bind all the same."""
        rules, kind = self.files[office].licence, self.entries[step.id].kind
        binds = self.fact(office, f"registers.{kind}.rank.unrecordable_binds")
        if step.verb != "license" or not binds or not binds.value:
            return False
        recordable = self.fact(office, f"licence.recordable_by_kind.{kind}") or rules.recordable
        refused_types = [(fact.value.kind.value, fact.value.exclusive) for fact in rules.unrecordable]
        return not recordable.value or (kind, step.act.exclusive) in refused_types

    def _by_recordal(self, step, office):
        if not self.files[office].is_known:
            return {"unknown"}
        rivals = self.rows(step.right, "rival_deals", office)
        if rank := next((result for name, *_, result, _ in rivals if name == step.id), None):
            return {RANKS[rank]}
        file = self.files[office]
        rule = self._rule(step, office)
        if not self.is_entered(step.id):
            entry = self.entries[step.id]
            if entry.reason.endswith("licence-not-recordable") and entry.register != office and rule == "declaratory":
                return {"yes", "no", "unknown"}  # that register's refusal says nothing of the contract elsewhere
            is_binding = self._is_exempt(step, office) and entry.reason == "licence-not-recordable"
            return {"yes"} if is_binding else {"no", "unknown"}
        registers = {self.entries[step.id].register}
        if step.verb == "assign":
            registers |= {one.act.at_office for one in self.taken("record", step.right, step.id)}
        is_designation = self.is_madrid(step.right, office) or self.is_hague(step.right, office)
        if "IB" in registers and step.verb == "assign" and is_designation:
            registers.add(office)
        if office not in registers and "IB" in registers and is_designation:
            counts = file.madrid.ib_licence_effect if step.verb == "license" else None
            if counts is None and (step.verb != "license" or rule not in {"declaratory", "none"}):
                return {"unknown"}
            if counts is not None and counts.value:
                registers.add(office)
        is_heir = step.verb == "assign" and step.act.inherited
        return {
            "declaratory": {"yes"},
            "none": {"no"},
            "race_notice": {"yes"} if office in registers else {"no", "unknown"},
            None: {"yes" if is_heir and office in registers else "unknown"},
        }.get(rule, {"yes" if office in registers else "no"})

    def is_hague(self, right, office):
        return self._is_designated(right, office, "hague", "design")

    def is_madrid(self, right, office):
        return self._is_designated(right, office, "madrid", "trade-mark")

    def _is_designated(self, right, office, treaty, kind):
        asked = [one for one in self.taken("extend", right) if office in one.act.to][-1:]
        member = self.fact(office, f"{treaty}.member")
        is_member = member is None or member.value
        # The route begins at an office of origin that is known to be a member.
        asked = [one for one in asked if self.files[one.act.at_office].is_known]
        return is_member and any(self.entries[one.id].kind == kind and one.act.route != "direct" for one in asked)

    def fact(self, office, path):
        return self.files[office].fact(path)

    def history(self, right, height):
        return [
            one for one in self.entries.values() if one.right == right and one.outcome in TAKEN and one.height <= height
        ]


# ---- reading a clause ---------------------------------------------------------------------------


def tags(fact, name):
    """The codes of the offices, parties, rights or steps that are printed in a fact."""
    if isinstance(fact, tuple):
        return [code for one in fact for code in tags(one, name)]
    if not isinstance(fact, Sentence):
        return []
    if fact.key == "plain" and name in fact.arguments:
        return [fact.arguments[name]]
    return tags(tuple(fact.arguments.values()), name)


def offices_of(clause):
    """The offices that a clause prints: by their countries or their laws if it has these, and else by name."""
    facts = clause.arguments
    jurisdictions = tags((facts.get("places"), facts.get("laws")), "office")
    return jurisdictions or tags((facts.get("offices"), facts.get("office")), "office")


JURISDICTIONS = {
    "AU": "Australia|澳大利亚", "BR": "Brazil|巴西", "CA": "Canad|加拿大", "CH": "Swi(ss|tz)|瑞士",
    "CN": "Chin|中国", "DE": "German|德国", "EE": "Estonia|爱沙尼亚", "EM": "EU|欧盟",
    "EP": "EPC|European Patent|欧洲专利", "FR": "Fr[ae]nc|法国", "GB": "UK|United Kingdom|英国",
    "IB": "International Register|国际注册簿", "IN": "India|印度", "IT": "Ital|意大利", "JP": "Japan|日本",
    "KR": "Korea|韩国", "LT": "Lithuania|立陶宛", "MA": "Morocc|摩洛哥", "MT": "Malt|马耳他",
    "MX": "Mexic|墨西哥", "NO": "Norw|挪威", "PL": "Pol[ai]|波兰", "RU": "Russia|俄罗斯",
    "SG": "Singapore|新加坡", "US": "US|United States|美国",
}  # fmt: skip


def is_jurisdiction_of(office, name, language="en"):
    """True if a name stands for the country or the law of this office. One without a file has its country's name."""
    if not isinstance(name.arguments["text"], Sentence):
        return False
    own_name = office.name if language == "en" else office.names.get(language) or office.name
    return bool(re.search(JURISDICTIONS.get(office.code, re.escape(own_name)), name.text(language)))


def day_of(fact):
    return date(fact.arguments["year"], fact.arguments["month"], fact.arguments["day"])


class Claim:
    """One legal clause. `within` has the keys of the clauses around it, and `about` what they speak of."""

    def __init__(self, model, clause, within, about):
        self.model, self.key, self.facts, self.within = model, clause.key, clause.arguments, within
        self.steps = about.get("steps", [])
        self.step = model.steps[self.steps[0]] if self.steps else None
        self.right = about.get("right") or (self.step.right if self.step else None)
        self.offices = offices_of(clause)
        self.day = day_of(self.facts["day"]) if "day" in self.facts else None

    def names(self, fact):
        return tags(self.facts.get(fact), "party")

    def everywhere(self, holds):
        return bool(self.offices) and all(map(holds, self.offices))

    def stands(self, *standings):
        def at(office):
            return any(self.model.standings(step, office) & set(standings) for step in self.steps)

        return self.everywhere(at)


def claims(model, fact, within=(), about=None):
    """The legal clauses in a fact."""
    about = dict(about or {})
    if isinstance(fact, tuple):
        for one in fact:
            yield from claims(model, one, within, about)
    elif isinstance(fact, Sentence):
        facts = fact.arguments
        if isinstance(act := facts.get("act"), Sentence):  # in a rule on consent, it is only a verb
            deal = [name for name, step in model.steps.items() if step.deal and step.deal == act.arguments.get("deal")]
            about = {"steps": tags(act, "step") or deal}
        if fact.key.startswith("reply-"):
            about = {"steps": [facts["step"]]}
        if rights := tags((facts.get("right"), facts.get("challenge")), "right"):
            about["right"] = rights[0]
        about["steps"] = tags(facts.get("claim"), "step") or about.get("steps", [])
        if fact.section == "law":
            yield Claim(model, fact, within, about)
        yield from claims(model, tuple(facts.values()), (*within, fact), about)


# ---- the checks ---------------------------------------------------------------------------------


def frame(_claim):
    """It only holds other clauses together, each of which is checked."""
    return True


def says(*standings):
    return lambda claim: claim.stands(*standings)


def without_recordal(check):
    """The office's rule is declaratory, or the licence binds although it cannot be recorded."""

    def is_so(claim, office):
        return claim.model._rule(claim.step, office) == "declaratory"

    return lambda claim: check(claim) and claim.everywhere(lambda office: is_so(claim, office))


def has_since(claim):
    model = claim.model

    def since(step, office):
        if step.verb == "extend":
            life = model.lives.get((step.right, office))
            return life is None or life.protected_on == claim.day.isoformat()
        later = model.taken("record", step.right, step.id)
        # It counts no earlier than the grantor's title or the head licence.
        if any(parties(one)[1] == parties(step)[0] for one in model.steps.values()):
            later = [one for one in model.steps.values() if one.verb in {"record", "assign", "license"}]
        signed = {day for one in (step, *later) for day in (getattr(one.act, "signed", None), one.received_on)}
        return claim.day in {*signed, *(day for one in (step, *later) for day in model.days.get(one.id, ()))}

    return claim.stands("yes") and claim.everywhere(lambda at: any(since(model.steps[one], at) for one in claim.steps))


def ended(*ways, gives_last_day=False):
    def check(claim):
        model = claim.model
        first_day_without = claim.day + timedelta(days=1) if gives_last_day else claim.day

        def is_the_day(step, office):
            days = {day for way, some in model.time_limits(step, office).items() if way in ways for day in some}
            is_right = "right" in ways and (
                model.is_divided(step.right) or model.ended_on(step.right, office, first_day_without)
            )
            goods = set(model.goods(step)) if "goods" in ways else set()
            given_up = (one for one in model.taken("surrender", step.right) if one.act.at_office == office)
            days |= {day for one in given_up if goods and goods <= set(one.act.part_of) for day in model.days[one.id]}
            return first_day_without in days or is_right or "goods" in model.standings(step.id, office) & set(ways)

        steps = [model.steps[one] for one in claim.steps]
        is_past = first_day_without <= model.day
        return (
            claim.stands(*ways) and is_past and claim.everywhere(lambda at: any(is_the_day(one, at) for one in steps))
        )

    return check


def counted(word):
    def check(claim):
        sets = [claim.model.standings(claim.step.id, office) for office in claim.model.files]
        listed = claim.facts.get("offices")
        unnamed = listed.arguments["count"] if claim.offices and listed.key == "list-and-more" else 0
        is_counted = not claim.offices or claim.facts["count"] == len(claim.offices) + unnamed
        most = sum(word in one for one in sets)
        return (
            is_counted
            and claim.facts["count"] <= min(most, claim.facts["total"])
            and (not claim.offices or claim.stands(word))
        )

    return check


def ranked(*results):
    def check(claim):
        rows = (claim.model.rows(claim.step.right, "rival_deals", office) for office in claim.offices)
        is_so = all(any(row[0] == claim.step.id and row[-2] in results for row in some) for some in rows)
        return claim.stands(RANKS[results[0]]) and is_so

    return check


def is_claim(claim):
    rows = claim.model.items[claim.step.right].rival_deals
    is_the_day = claim.day is None or claim.day in {claim.step.act.signed, *claim.model.days[claim.step.id]}
    return is_the_day and not claim.model.is_entered(claim.step.id) and any(row[1] == claim.step.id for row in rows)


def has_flaw(claim):
    model = claim.model
    if claim.key == "crossed":
        return crossed(claim)
    if claim.key == "ledgers-differ":
        return is_split(claim)
    return any(model.flaws().get(step) == claim.key for step in claim.steps)


def in_state(claim):
    model, state = claim.model, claim.facts["state"]
    is_so = claim.everywhere(lambda office: office != "IB" and model.state(claim.right, office) == state)
    if claim.key == "state-is":
        return is_so and state in LIVE
    origin = next(step.act.at_office for step in model.taken("register", claim.right))
    bases = [one for one in (origin, "IB") if model.state(claim.right, one) not in {None, *LIVE}]
    has_fallen = claim.key == "state-since" or any(model.is_since(claim.right, one, claim.day) for one in bases)
    is_the_day = model.ended_on if claim.key == "state-since" else model.is_since
    return is_so and has_fallen and claim.everywhere(lambda office: is_the_day(claim.right, office, claim.day))


def licensees(claim):
    """By the terms of the licences, and not by what offices list."""
    model, holding, maybe = claim.model, set(), set()
    exclusive_holders = set(claim.names("parties" if claim.key == "licensees-exclusive" else "holders"))
    entered = [step for step in model.steps.values() if step.verb == "license" and model.is_entered(step.id)]
    if not exclusive_holders <= {step.act.licensee for step in entered if step.act.exclusive}:
        return False
    for step in model.taken("license", claim.right):
        offices = [office for office in step.act.territory if model.state(claim.right, office) in LIVE]
        if offices and not (model.time_limits(step) and len(model.days[step.id]) == 1):
            is_sure = not (model.time_limits(step) or model.goods(step))
            (holding if is_sure else maybe).add(step.act.licensee)
            if is_sure and step.act.exclusive and step.act.licensee not in exclusive_holders:
                return False
    if model.is_divided(claim.right):  # a licence may live on in a division, of which the trace shows too little
        licences = (step for step in model.steps.values() if step.verb == "license" and model.is_entered(step.id))
        maybe |= {step.act.licensee for step in licences if step.right.partition("/")[0] == claim.right}
    return holding <= set(claim.names("parties")) <= holding | maybe


def binds_assignee(claim):
    """By the office's rules on recordal and on notice, and by what the assignment says of the assignee."""
    model, step, (party,) = claim.model, claim.model.steps[claim.facts["step"]], claim.names("party")
    root = step.right.partition("/")[0]
    sales = [one for one in model.steps.values() if one.verb == "assign" and one.right.partition("/")[0] == root]
    is_dated = any(one.act.signed or one.received_on for one in (step, *sales))
    sales = [sale for sale in sales if sale.act.assignee == party and sale.id in model.entries]
    same_contract = {name for name, other in model.steps.items() if parties(other) == parties(step)}
    informed = (one for one in model.steps.values() if getattr(one.act, "notice_of", "") in same_contract)
    was_told = any(parties(one)[1] == party for one in informed)

    def at(office, sale):
        rule, standings = model._rule(step, office), model.standings(step.id, office)
        fact = model.fact(office, f"registers.{model.entries[step.id].kind}.rank.knowledge_counts")
        notice_counts = rule == "race_notice" or (fact and fact.value)
        notice_may_count = rule in {"third_party", "race_notice"} and notice_counts is not False
        is_heir = sale.act.inherited
        is_resale = sale.act.assignor != parties(step)[0]
        had_notice = sale.act.notice_of == step.id
        entry_is_notice = getattr(model.fact(office, "ledger.counts_as_notice"), "value", False)
        may_be_unrecorded = standings != {"yes"} or is_dated
        may_be_unprotected = may_be_unrecorded and not had_notice and not is_heir
        is_open = is_resale or len(sales) > 1 or rule == "none"
        is_settled_by_notice = notice_counts and (had_notice or rule == "third_party") and not is_dated
        if claim.facts["nevertheless"] and standings == {"yes"}:
            return False
        rank_facts = (
            model.fact(office, f"registers.{model.entries[step.id].kind}.rank.{name}")
            for name in ("non_exclusive_licence_remains", "unrecordable_binds")
        )
        binds_as_non_exclusive = getattr(step.act, "exclusive", False) and all(
            fact and fact.value for fact in rank_facts
        )
        return {
            "assignee-bound": ("yes" in standings or binds_as_non_exclusive) and not is_heir,
            "assignee-heir": is_heir and ("yes" in standings or rule in {"third_party", "race_notice"}),
            "assignee-knew": notice_counts and notice_may_count and was_told,
            "assignee-assumed-notice": notice_may_count and entry_is_notice,
            "assignee-unaware": notice_counts and notice_may_count and may_be_unprotected,
            "assignee-not-bound": notice_counts is None and notice_may_count and may_be_unprotected,
            "assignee-free": may_be_unrecorded and (notice_counts is False or rule == "constitutive"),
            "assignee-not-created": rule == "constitutive" and "no" in standings,
            "assignee-after-free": is_resale and may_be_unrecorded,
            "assignee-unknown": may_be_unrecorded and (is_open or not is_settled_by_notice),
        }[claim.key]

    return claim.everywhere(lambda office: any(at(office, sale) for sale in sales))


def is_backdated(claim):
    """The office got the dealing, or a request to record it, on one day, and its entry was executed on a later one."""
    model, received = claim.model, day_of(claim.facts["received"])
    requests = (step for step in (claim.step, *model.taken("record", claim.right)) if [step.office] == claim.offices)
    return received < claim.day and any(
        received in {step.received_on, *model.days[step.id]} and model.entered_on[step.id] == claim.day.isoformat()
        for step in requests
    )


def counts_from(day):
    """Both days are true, and neither the office's file nor the consortium's rule names the other one."""

    def check(claim):
        law = next(office.legal for office in claim.model.result.scenario.offices if [office.code] == claim.offices)
        kind = next(step.act.kind for step in claim.model.steps.values() if step.verb == "register")
        fact = law.fact("registers.KIND.rank.recordal_from", kind)
        stated_day = "entry" if law.dated_by.model == "order" else fact and fact.value
        return is_backdated(claim) and stated_day in {day, None}

    return check


def is_entered_later(claim):
    signed_on = day_of(claim.facts["signed"])
    step = claim.step
    is_dated = signed_on in {step.act.signed, step.received_on, *claim.model.days[step.id]}
    return is_dated and signed_on < claim.day and claim.model.entered_on[step.id] == claim.day.isoformat()


def owner_in_law(claim):
    model, record = claim.model, {party for party, *_ in claim.model.shown[claim.right].owners}

    def at(office):
        flawed_steps = (model.steps[name] for name in model.flaws().keys() - model.overturned(office).keys())
        flawed_sales = (step for step in flawed_steps if step.verb == "assign" and step.right == claim.right)
        doubtful_buyers = {sale.act.assignee for sale in flawed_sales if model.is_entered(sale.id)}
        owners = {party for party, *_ in model.rows(claim.right, "owners_in_law", office)[0][0]}
        is_unknown = not owners or bool(doubtful_buyers & (owners | record))
        is_so = is_unknown if claim.key == "in-law-unknown" else not is_unknown and owners == set(claim.names("owners"))
        return is_so and model.state(claim.right, office) in LIVE

    return set(claim.names("record")) == record and claim.everywhere(at)


def challenged(claim):
    about = claim.facts["challenge"]
    (office,), (party,) = tags(about, "office"), tags(about.arguments["party"], "party")
    asked = (
        about.key.removeprefix("challenge-of-"),
        party,
        claim.key.removeprefix("challenge-"),
        claim.facts["classes"],
    )
    around = next((one for one in claim.within if one.key.startswith("counts-from")), None)
    day = day_of(around.arguments["day"]).isoformat() if around is not None and "day" in around.arguments else ""
    rows = claim.model.rows(claim.right, "challenges", office)
    return any((ground, by, result, lost, since) == (*asked, day) for _, ground, by, _, _, result, lost, since in rows)


def has_interest(claim):
    (office,), (party,) = claim.offices, claim.names("party")
    rank = next((one.arguments["rank"] for one in claim.within if one.key.startswith("with-rank")), None)
    rows = claim.model.rows(claim.right, "interests", office)
    is_listed = any(row[1:3] == (claim.key.removeprefix("interest-"), party) and rank in {None, row[3]} for row in rows)
    return is_listed and claim.model.state(claim.right, office) in LIVE


def lost_classes(claim):
    (office,) = claim.offices
    kept = {number for (classes,) in claim.model.rows(claim.right, "classes", office) for number in classes}
    again = [one for one in claim.model.taken("extend", claim.right, claim.step.id) if office in one.act.to]
    return bool(again) or not kept & set(claim.facts["classes"])


def fall(claim):
    model, entry = claim.model, claim.model.entries[claim.step.id]
    again = {office for one in model.taken("extend", claim.right, claim.step.id) for office in one.act.to}
    is_over = claim.everywhere(
        lambda office: office != "IB" and (office in again or model.state(claim.right, office) not in LIVE)
    )
    has_lost_classes = bool(model.rows(claim.right, "classes", entry.register)) or model.is_divided(claim.right)
    return is_over and (entry.status_after not in LIVE or has_lost_classes)


def omitted_division(claim):
    """It was split off the named right, and the step's entry was judged on other divisions only."""
    entry, division = claim.model.entries[claim.step.id], claim.facts["division"]
    judged = {entry.right, *(one.right for one in entry.slices)}
    return division.startswith(f"{claim.step.right}/") and division not in judged


def priority_date(claim):
    shown = (claim.model.ranks.get((claim.right, office)) for office in claim.offices or [claim.step.act.at_office])
    return all(one is None or one.day == claim.day.isoformat() for one in shown)


def priority(claim):
    """What the entry of the filing says, and the days by the model's own calendar."""
    model = claim.model
    step = next(one for one in model.steps.values() if one.verb == "register" and one.right == claim.right)
    entry, (first,) = model.entries[step.id], model.taken("register", step.act.priority_of)
    months = SimpleNamespace(years=0, months=6 if step.act.kind.value in {"trade-mark", "design"} else 12, days=0)
    closed = model.files[step.act.at_office].closed
    lasts = {
        plus(day, months) + timedelta(days=moved) for day in model.days[first.id] for moved in range(3 + len(closed))
    }
    return {
        "priority-failed": lambda: entry.outcome == "committed" and entry.reason.startswith("priority-"),
        "line-priority-lost": lambda: entry.reason == claim.facts["code"] and priority_date(claim),
        "law-priority": lambda: (
            day_of(claim.facts["last"]) in lasts
            and {day_of(claim.facts["asked"]), day_of(claim.facts["judged"])} <= model.days[step.id]
        ),
        "law-priority-same-day": lambda: (
            day_of(claim.facts["last"]) in lasts and day_of(claim.facts["judged"]) in model.days[step.id]
        ),
    }[claim.key]()


def all_claims(claim):
    filings = [one for one in claim.model.steps.values() if one.verb == "register" and one.act.priority_of]
    kept = sum(claim.model.is_entered(one.id) and not claim.model.entries[one.id].reason for one in filings)
    return claim.facts["count"] == kept <= claim.facts["total"] <= len(filings)


def settled(claim):
    def at(office):
        life = claim.model.lives.get((claim.right, office))
        if life is None:
            return True
        days = (date.fromisoformat(life.settled_on) - date.fromisoformat(life.filed_on)).days
        return life.stays[-1][0] in LIVE and days == claim.facts["days"]

    return claim.everywhere(at)


def term(claim):
    """A term that has run out ended on the day before the grace period; any other is still running."""

    def at(office):
        state, life = claim.model.state(claim.right, office), claim.model.lives.get((claim.right, office))
        if claim.key == "term-until":
            return state in PROTECTED - {"in-grace"} and claim.day >= claim.model.day
        last, one_day = day_of(claim.facts["last"]), timedelta(days=1)
        stays = [("in-grace", (claim.day + one_day).isoformat()), ("expired", (last + one_day).isoformat())]
        is_over = claim.key == "term-not-renewed"
        is_dated = life is None or list(life.stays[-1 - is_over :]) == stays[: 1 + is_over]
        return state == stays[is_over][0] and is_dated and (last < claim.model.day) == is_over

    return claim.everywhere(at)


def fee(claim):
    """The days follow from the office's file and the right's dates; the amount is the one that the office shows."""
    model, (office,), duty = claim.model, claim.offices, claim.facts["duty"]
    due, last, state = day_of(claim.facts["due"]), day_of(claim.facts["last"]), claim.key.split("-")[1]
    is_on_time = {"upcoming": model.day < due, "due": due <= model.day <= last, "overdue": due < model.day <= last}
    lives = model.state(claim.right, office) in LIVE
    if not is_on_time.get(state, last < model.day) or lives == (state == "missed"):
        return False
    life = model.lives.get((claim.right, office))
    shown = next((one for one in model.duties(claim.right, office) if one.duty == duty), None)
    if shown is None:
        return life is None
    amount = shown.amount if state == "upcoming" else shown.owed[0][1]
    if (shown.state, shown.due_on, shown.last_day, amount) != (state, str(due), str(last), claim.facts["amount"]):
        return False
    plain = day_of(claim.facts["plain"]) if "plain" in claim.facts else last
    if state in {"upcoming", "due"} and shown.plain_until != str(plain):
        return False
    if state == "missed":
        is_over = life.stays[-1][1] == str(last + timedelta(days=1))
        return is_over and model.ended_on(claim.right, office, claim.day) and falls_due(model, shown, life, due)
    return falls_due(model, shown, life, due)


def falls_due(model, shown, life, due):
    """True for the day of an instalment. That of a renewal is checked with the term."""
    if shown.duty == "renewal-fee":
        return all(
            day == str(due + timedelta(days=1))
            for state, day in life.stays[-2:]
            if state == "in-grace" and due < model.day
        )
    filing = model.entered_on[next(step.id for step in model.taken("register", shown.right))]
    by_grant = model.duty_fact(shown, "runs_from") == "registration"
    starts = (life.protected_on or life.opposable_until,) if by_grant else (life.filed_on, filing)
    listed, every = model.duty_fact(shown, "due"), model.duty_fact(shown, "every")
    later = (SimpleNamespace(years=listed[-1].years + n * every.years, months=0, days=0) for n in range(99) if every)
    days = {plus(date.fromisoformat(start), term) for term in (*listed, *later) for start in starts}
    if model.duty_fact(shown, "falls_on") == "month-end":
        days = {day.replace(day=calendar.monthrange(day.year, day.month)[1]) for day in days}
    return due in days


def balance(model, step):
    """The model adds up the periods and the payments of a royalty itself. It takes the last day from the office."""
    act, terms = step.act, step.act.royalty
    shown = next((one for one in model.duties(step.right, act.at_office) if one.reference == step.id), None)
    if shown is None or len(model.days[step.id]) > 1 or model.is_divided(step.right):
        return None
    begins = act.signed or min(model.days[step.id])
    stops = date.fromisoformat(shown.ended_on) if shown.ended_on else None
    months = 12 * terms.every.years + terms.every.months
    periods = [plus(begins, SimpleNamespace(years=0, months=n * months, days=n * terms.every.days)) for n in range(999)]

    def until(day):
        """What the days before this one cost."""
        return sum(
            terms.amount.amount * (min(b, day) - a).days // (b - a).days for a, b in pairwise(periods) if a < day
        )

    charged = until(stops or max(day for day in periods if day <= model.day))
    payments = [one.act.amount for one in model.taken("pay", step.right) if one.act.by == act.licensee]
    is_plain = all(payments) and len(model.taken("license", step.right)) == 1
    paid = sum(one.amount for one in payments) if is_plain else shown.paid
    return SimpleNamespace(charged=charged, paid=paid, stops=stops, periods=periods, until=until)


def royalty(claim):
    """By the model's own sums. It checks the last day that they rest on."""
    model, step = claim.model, claim.model.steps[claim.facts["licence"]]
    act = step.act
    # A licence for which the register has no place still binds its parties.
    is_unrecordable = step.id in model.entries and model.entries[step.id].reason.endswith("licence-not-recordable")
    if not (model.is_entered(step.id) or is_unrecordable) or claim.names("party") != [act.licensee]:
        return False
    if claim.key == "royalty-forbidden":
        path = f"registers.{model.entries[step.id].kind}.royalties.after_end"
        return bool(act.royalty.after_end) and claim.everywhere(
            lambda at: at in act.territory and not model.fact(at, path).value
        )
    if (sums := balance(model, step)) is None:
        is_shown = any(one.reference == step.id for one in model.duties(step.right, act.at_office))
        return (step.right, act.at_office) not in model.lives or is_shown or model.is_divided(step.right)
    charged, paid, stops, periods, until = vars(sums).values()
    is_over = all(model.state(step.right, office) not in LIVE for office in act.territory)
    debts = [one.arguments["number"] for one in clauses_in(claim.facts.get("debts")) if one.key == "royalty-to"]
    return {
        "royalty-stopped": lambda: (
            claim.day == stops
            and (is_over or bool(act.part_of) or stops in set().union(*model.time_limits(step).values()))
        ),
        "royalty-stopped-with-right": lambda: (
            claim.day == stops and (bool(model.goods(step)) or (is_over and ends_with(model, step, stops)))
        ),
        "royalty-owed": lambda: sum(debts) == charged - paid > 0,
        "royalty-settled": lambda: charged <= paid,
        "royalty-overpaid": lambda: claim.facts["number"] == paid - until(claim.day) == paid - charged,
        "royalty-after-end": lambda: claim.facts["number"] == max(paid, charged) - min(until(claim.day), charged),
        "royalty-next": lambda: (
            stops is None and model.day < claim.day <= min(day for day in periods if day > model.day)
        ),
    }[claim.key]()


def ends_with(model, step, day):
    """True if the right ended on this day at an office of the territory: in law, or by a decision of that day."""
    return any(model.ended_on(step.right, at, day) or model.is_since(step.right, at, day) for at in step.act.territory)


def clauses_in(fact):
    if isinstance(fact, Sentence):
        yield fact
        fact = tuple(fact.arguments.values())
    for one in fact if isinstance(fact, tuple) else ():
        yield from clauses_in(one)


def by_file(read, value):
    return lambda claim: claim.everywhere(
        lambda office: getattr(read(claim.model.files[office]), "value", None) is value
    )


def opposition(claim):
    def modes(office):
        return {rule.mode.value.value for rule in claim.model.files[office].opposition.values()}

    return claim.everywhere(lambda office: claim.key.removeprefix("oppose-") in modes(office))


def lacks_consent(claim):
    """Each party has got something of the right, and neither takes part in the act nor has consented."""
    model, step, named = claim.model, claim.step, set(claim.names("parties"))
    entry = model.entries[step.id]
    holders = {parties(one)[1] for verb in ("license", "pledge") for one in model.taken(verb, step.right)}
    holders |= {party for one in model.history(step.right, entry.height) for party, *_ in one.owners}
    is_open = named.isdisjoint({*step.act.consent, *parties(step)})
    return entry.reason == "consent-missing" and bool(named) and named <= holders and is_open


def conflicts(claim):
    names = tags(claim.facts["steps"], "step")
    act, others = claim.step.act, [claim.model.steps[name].act for name in names]
    return bool(others) and all(
        (act.exclusive or one.exclusive) and set(act.territory) & set(one.territory) for one in others
    )


def asked(claim):
    """A query or a certificate, by the entries that its office had, and those that were final anywhere."""
    model, step = claim.model, claim.step
    issue = model.steps[step.act.certificate_of] if step.verb == "verify" else step
    _, day, heights = model.decided[step.id]
    own = model.history(issue.right, heights[step.act.at_office])
    final = model.history(issue.right, max(model.asked[step.id], heights[step.act.at_office]))
    issued = next((one for one in model.of("CertificateIssued") if one.step == issue.id), None)
    shown = next(one for one in model.entries.values() if one.entry == issued.entry) if issued else own[-1]
    if claim.key in {"asked-issued", "asked-owner", "asked-owner-on-ledger"}:
        is_said = any(one.key == "asked-behind" for one in claims(model, claim.within[:1]))
        return set(claim.names("owners")) == {party for party, *_ in shown.owners} and is_said == (
            len(own) < len(final)
        )
    if claim.key == "asked-behind":
        return claim.facts["count"] == len(final) - len(own)
    if claim.key == "asked-had-ended":
        lives = [model.lives.get((issue.right, office)) for office in claim.offices]
        ends = ([since for state, since in life.stays if state not in LIVE] for life in lives if life)
        is_again = len(model.taken("extend", issue.right)) > 1
        return len(own) < len(final) and (is_again or all(one and one[0] <= day.isoformat() for one in ends))
    if claim.key == "asked-other-owner":
        return set(claim.names("owners")) == {party for party, *_ in final[-1].owners}
    if claim.key == "asked-licensees":
        entered = [model.steps[one.reference] for one in own if one.verb == "license"]
        running = (
            one for one in entered if not one.act.term or any(day < plus(on, one.act.term) for on in model.days[one.id])
        )
        return set(claim.names("parties")) <= {one.act.licensee for one in running}
    if claim.key == "asked-state":
        stays = (model.lives.get((issue.right, office)) for office in claim.offices)
        again = len(model.taken("extend", issue.right)) > 1 or len(own) < len(final)
        return again or all(life is None or claim.facts["state"] in dict(life.stays) for life in stays)
    later = final[final.index(shown) + 1 :] if shown in final else []
    is_sold = any(one.verb == "assign" or one.owners != shown.owners for one in later)
    stays = {office: life.stays[-1] for (right, office), life in model.lives.items() if right == issue.right}
    ends = {office: since for office, (state, since) in stays.items() if state not in LIVE and since < day.isoformat()}
    is_all = len(ends) == len(model.shown[issue.right].statuses)
    ended_on = max(ends.values()) if is_all else ends.get(issue.act.at_office, "")
    if claim.key == "asked-true":
        return not is_sold and ended_on <= model.entered_on[shown.reference]
    if claim.key == "asked-outdated":
        return claim.day <= day and (is_sold or claim.facts["why"].key != "outdated-owner-changed")
    return True


def asked_unknown(claim):
    """The status had a doubt. One that needs a lapse or a challenge needs it by the day of the query."""
    model, right = claim.model, claim.step.right
    day = model.decided[claim.step.id][1].isoformat()

    def at(office):
        life = model.lives.get((right, office))
        states = {state for state, since in life.stays if since <= day} if life else set()
        if states & {"challenged", "post-grant-challenge"} or not model.files[office].is_known:
            return True
        if states & {"in-grace", "expired", "ceased"} and model.may_have_other_term(right, office):
            return True
        return model.may_lack_status(right, office) or model.may_be_hidden(right, office)

    return claim.everywhere(at)


def is_retroactive(claim):
    (office,), model = claim.offices, claim.model
    life = model.lives.get((claim.right, office))
    is_earlier = life is None or claim.day.isoformat() < life.stays[-1][1]
    return (
        is_earlier and model.state(claim.right, office) not in LIVE and model.ended_on(claim.right, office, claim.day)
    )


def is_split(claim):
    return claim.model.is_split


def owners_on(model, ledger, right):
    shown = Model(model.result.parts[ledger]).shown
    return {party for party, *_ in shown[right].owners} if right in shown else None


def crossed(claim):
    """Another ledger entered a step before this one was decided. `interop/same_law.py` checks the outcome."""
    whole, step = claim.model.result, claim.step
    decided = {one.step: (at, one.outcome) for at, one in whole.trace if type(one).__name__ == "StepDecided"}
    others = (one.id for one in whole.scenario.steps if one.ledger != step.ledger and one.id in decided)
    return any(decided[one][0] <= decided[step.id][0] and decided[one][1] != "refused" for one in others)


def deposited(claim):
    """A deposit, by its step, the entries on it, and what each office found in its vault at the end."""
    model, facts = claim.model, claim.facts
    source = model.steps[facts["contents"]]
    text, days = source.confidential, {source.received_on} if source.received_on else model.days[source.id]
    later = {name: one for name, one in model.steps.items() if getattr(one.act, "contents_of", "") == source.id}
    entered = [later.get(name) or name for name in model.entries if model.is_entered(name)]
    entered = [one for one in entered if not isinstance(one, str) or one == f"release/{source.id}"]
    verbs = ["publish" if isinstance(one, str) else one.verb for one in entered]
    private = entered[: verbs.index("publish") if "publish" in verbs else None]
    had = {source.act.at_office, *(() if text.code else text.readers)}
    had |= {office for one in private if one.verb == "disclose" for office in one.act.to}
    tried = {one.office: one.came_of_it == "read" for one in model.of("ContentsTried") if one.act == source.id}
    having = {office for office, has in tried.items() if has}

    def on(verb):
        first = next((one for one, said in zip(entered, verbs, strict=True) if said == verb), None)
        if isinstance(first, str):
            jumps = (date.fromisoformat(one.to) for one in model.of("CalendarJumped"))
            return {day for day in jumps if day > plus(min(days), text.release)}
        return set() if first is None else {first.received_on} if first.received_on else model.days[first.id]

    def checked(outcome, *, altered):
        steps = (one for one in later.values() if one.id in model.decided and one.verb in {"prove", "disclose"})
        found = (one.act for one in steps if model.decided[one.id][0].outcome == outcome and one.act.altered == altered)
        return claim.day in days and any(claim.offices == list(getattr(act, "to", [act.at_office])) for act in found)

    erased = on("erase") or {plus(day, text.erase_after) + timedelta(days=1) for day in days if text.erase_after}
    is_erased = claim.day in erased and claim.day <= model.day
    return (
        model.is_entered(source.id)
        and {
            "deposit-dated": claim.day in days and not {"erase", "publish"} & set(verbs),
            "deposit-access": set(claim.offices) == had and "publish" not in verbs,
            "deposit-access-before": set(claim.offices) == had and "publish" in verbs,
            "deposit-was-public": "publish" in verbs,
            "deposit-published": claim.day in on("publish")
            and (facts.get("count"), facts.get("total")) == (len(having), len(tried)),
            "deposit-erased": is_erased and not having,
            "deposit-erased-but": is_erased and set(claim.offices) == having,
            "deposit-not-held": claim.everywhere(lambda at: at in had and at in tried and at not in having),
            "deposit-unknown": claim.everywhere(lambda at: at not in tried and (at in had or "publish" in verbs)),
            "asked-unchanged": checked("valid", altered=False),
            "asked-replaced": checked("invalid", altered=True),
        }[claim.key]
    )


def denied_by_file(claim):
    kind, key = claim.model.shown[claim.right].kind, claim.key.removeprefix("not-").replace("-", "_")
    is_denied = by_file(lambda file: file.fact(f"registers.{kind}.{key}"), value=False)
    return is_denied(claim) and claim.everywhere(lambda office: claim.model.state(claim.right, office) in LIVE)


def keys(text, check):
    return dict.fromkeys(text.split(), check)


CHECKS = {
    **keys("line-contested law-opposition", frame),
    **keys("counts-from counts-from-unknown with-rank with-rank-unknown", frame),
    "ledgers-disagree": frame,
    **keys("effect-alone line-effect-yes", says("yes")),
    **keys("law-unknown line-effect-unknown line-third-parties-unknown line-time-to-record-runs", says("unknown")),
    **keys("line-effect-no line-outranked line-between-parties line-not-passed line-not-created", says("no")),
    **keys("line-with-notice line-not-exclusive line-as-non-exclusive", says("no")),
    **keys("line-with-notice-many line-not-exclusive-many line-as-non-exclusive-many", counted("no")),
    "line-without-recordal": without_recordal(says("yes")),
    "line-without-recordal-many": counted("yes"),
    **keys("line-outranked-many line-between-parties-many line-not-passed-many line-not-created-many", counted("no")),
    "title-lost": lambda claim: any(claim.model.overturned().get(step) == claim.key for step in claim.steps),
    "grantor-corrected": lambda claim: any(step.act.owner for step in claim.model.taken("correct", claim.right)),
    "claim-ranks-first": ranked("ranks-first"),
    "claim-outranked": ranked("outranked", "grantor-not-owner"),
    "claim-rank-unknown": ranked("rank-unknown"),
    **keys("claim-of line-claim", is_claim),
    "effect": counted("yes"),
    "line-effect-no-many": counted("no"),
    "line-effect-unknown-many": counted("unknown"),
    **keys("line-third-parties-unknown-many line-time-to-record-runs-many", counted("unknown")),
    "licence-ended": ended("term"),
    "ended-with-parent": ended("parent"),
    "ended-with-right": ended("right"),
    "ended-with-goods": ended("goods"),
    "discharged": ended("discharge"),
    "line-act-ended": ended("term", "parent", "discharge", gives_last_day=True),
    "line-right-ended": ended("right", "goods", gives_last_day=True),
    "line-act-ended-from": ended("term", "parent", "discharge"),
    "line-right-ended-from": ended("right", "goods"),
    **keys("signed-by-thief key-stolen title-contested entry-revoked crossed ledgers-differ", has_flaw),
    **keys("state-is state-since state-fell state-ceased", in_state),
    **keys("licensees licensees-exclusive licensees-partly-exclusive licensees-none", licensees),
    **keys("assignee-bound assignee-heir assignee-knew assignee-unaware assignee-free", binds_assignee),
    "assignee-assumed-notice": binds_assignee,
    **keys("assignee-not-bound assignee-not-created assignee-after-free assignee-unknown", binds_assignee),
    "recordal-from-request": counts_from("request"),
    "recordal-from-entry": counts_from("entry"),
    "recordal-from-unknown": counts_from(None),
    "entered-later": is_entered_later,
    **keys("in-law in-law-unknown", owner_in_law),
    **keys(
        "challenge-pending challenge-upheld challenge-partly-upheld challenge-dismissed challenge-lapsed", challenged
    ),
    **keys("challenge-withdrawn", challenged),
    **keys("interest-pledge interest-seizure interest-insolvency", has_interest),
    "keeps-classes": lambda claim: (
        claim.model.rows(claim.right, "classes", *claim.offices) == [(claim.facts["classes"],)]
    ),
    "line-classes-lost": lost_classes,
    "line-fall": fall,
    "line-division-omitted": omitted_division,
    "line-recognised": has_since,
    **keys("deposit-dated deposit-access deposit-access-before deposit-was-public deposit-published", deposited),
    **keys("deposit-erased deposit-erased-but deposit-unknown asked-unchanged asked-replaced", deposited),
    "deposit-not-held": deposited,
    **keys("not-needs-entry not-excludes-others", denied_by_file),
    **keys("priority-failed line-priority-lost law-priority law-priority-same-day", priority),
    "priority-all": all_claims,
    **keys("duty-upcoming duty-due duty-overdue duty-missed duty-upcoming-surcharge duty-due-surcharge", fee),
    **keys("royalty-stopped royalty-stopped-with-right royalty-forbidden royalty-owed royalty-settled", royalty),
    **keys("royalty-overpaid royalty-after-end royalty-next", royalty),
    **keys("term-until term-in-grace term-not-renewed", term),
    **keys("safe-at-once safe-after", settled),
    **keys("oppose-pre oppose-post oppose-none", opposition),
    "consent-lacking": lacks_consent,
    **keys("line-conflicts line-conflicted", conflicts),
    **keys("asked-issued asked-owner asked-state asked-licensees asked-behind asked-other-owner", asked),
    **keys("asked-owner-on-ledger asked-genuine asked-true asked-outdated asked-had-ended", asked),
    "asked-unknown": asked_unknown,
    "asked-retroactive": is_retroactive,
    **keys("law-two-owners law-split law-split-order", is_split),
    "owner-on": lambda claim: set(claim.names("owners")) == owners_on(claim.model, claim.facts["ledger"], claim.right),
}

OF_EVENTS = ("priority-", "law-priority", "asked-", "deposit-", "line-division-omitted")
"""These name the days of which they speak, or stand beside them."""

BY_LAW = ("effect", "oppose-", "safe-", "term-in", "term-not", "duty-", "priority-", "claim-ranks", "claim-outranked")
BY_LAW += ("not-",)
"""These state a rule or its result, so none may name an office whose law is unknown."""

BETWEEN_LEDGERS = ("owner-on", "ledgers-disagree", "crossed")


def contradicted(model, clauses, seen):
    """The claims that the model contradicts. `clauses` are pairs of a step or None, and a clause with its day.

    `seen` counts the claims by key. Of several ledgers, only the claims between them are checked.
    """
    result = model.result
    if model.is_blind and not result.parts:
        seen["(stories without a running office that has all entries)"] += 1
        return
    for step, clause in clauses:
        for claim in claims(model, clause, about={"steps": [step]} if step else {}):
            if result.parts and claim.key not in BETWEEN_LEDGERS:
                continue
            seen[claim.key] += 1
            days = [day_of(one.arguments["day"]) for one in claim.within if one.key in {"as-of", "line-as-of"}][:1]
            is_of_event = any(one.startswith(OF_EVENTS) for one in (claim.key, *(one.key for one in claim.within)))
            if days != [model.day] and not is_of_event:
                yield f"{claim.key} names the days {days}, and the run ends on {model.day}: {clause}"
            elif claim.key.startswith(BY_LAW) and not all(model.files[at].is_known for at in claim.offices):
                yield f"{claim.key} states the unknown law of one of {claim.offices}: {clause}"
            elif "/" in (claim.right or "") and model.is_divided(claim.right):
                seen["(claims on goods that were split off, not checked)"] += 1
            elif not CHECKS[claim.key](claim):
                yield f"{claim.key} of {claim.steps or claim.right} at {claim.offices}: {clause}"
