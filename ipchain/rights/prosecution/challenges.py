"""Rules for challenges to a right (opposition, non-use, invalidity, title), and for publication, grant and refusal.

A challenge names its ground and its goods (Nice classes). For each ground, the office's law gives a time limit, who
decides, and the day from which the result takes effect (`registers.KIND.challenges`). If one of these is unknown, the
entry is accepted and the missing fact is noted. Several challenges can be pending. Only an opposition changes the state
of the right's part in the register, and a decision removes only the classes that it names.

Editions before 2027-01 allow one opposition at a time, against all goods, and keep no `Challenge` item for it.

Appeals, time limits for replies, and proper reasons for non-use are not modelled here.
"""

from collections.abc import Mapping
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights import actions
from ipchain.rights.dealings.dealing import award_title
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.title_awards import has_won_only_abroad
from ipchain.rights.life_cycles.lifecycle import OPPOSED_STATES, Event, Phase, State
from ipchain.rights.maintenance.maintenance import surrender_classes
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term, day_after, day_before, is_ordinal
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import KindLaw, OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode, Term, resolve_fact_path
from ipchain.rights.office_law.reasons import CLAUSE_BY_REASON
from ipchain.rights.office_law.treaty_states import VALIDATION
from ipchain.rights.prosecution.class_losses import end_with_classes, find_end_day
from ipchain.rights.prosecution.routes import (
    find_refusal_period,
    limit_opposition_to_refusal_period,
    schedule_tacit_grant,
)
from ipchain.rights.prosecution.validation import find_opposable_part
from ipchain.rights.records import periods
from ipchain.rights.records.family import RightLookup, walk_family
from ipchain.rights.records.items import CHALLENGE_GROUNDS, Challenge, ChallengeResult, MissingFact, RecordedUse
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.parts import (
    ADVERTISE,
    GRANT,
    RegisterPart,
    apply_event,
    apply_publication,
    confirm_grant,
    open_opposition_period,
    start_first_term,
    strike_classes,
)
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.records.settling import find_first_protected_day

EARLY_OPPOSITION = "madrid.early_opposition"


class _GroundLaw:
    """One office's law on one ground of challenge. It remembers which facts were needed but are unknown."""

    def __init__(self, case: RuleContext, kind: Kind, ground: str) -> None:
        self._case = case
        self._kind = kind
        self._path_prefix = resolve_fact_path(f"registers.KIND.challenges.{ground}", kind)
        self._missing_facts: list[MissingFact] = []

    def value(self, key: str, *, matters: bool = True) -> object:
        """Return a fact's value, or None. A missing fact is noted if it `matters` for this entry."""
        path = f"{self._path_prefix}.{key}"
        value = self._case.law.value(path)
        if value is None and matters:
            self._missing_facts.append(MissingFact(self._case.office, self._case.reference, path))
        return value

    def refuse(self, reason: str, *keys: str, first_day: date | None = None) -> Refused:
        """Build a refusal that cites these facts."""
        paths = (f"{self._path_prefix}.{key}" for key in keys)
        return Refused(
            reason, self._case.law.build_grounds(CLAUSE_BY_REASON[reason], self._kind, *paths, first_day=first_day)
        )

    def build_period(self, key: str, start: date, length: Term) -> Grounds:
        """Build the time limit for a challenge, citing this fact."""
        return self._case.law.build_period(clauses.CHALLENGES, self._kind, start, length, f"{self._path_prefix}.{key}")

    def note_missing_facts(self, right: Right) -> Right:
        """Return the right with a note of each missing fact."""
        return right.with_items(missing_facts=(*right.items.missing_facts, *dict.fromkeys(self._missing_facts)))


# ---- bringing a challenge -----------------------------------------------------------------------


def oppose(act: actions.Oppose, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Oppose a right within the opposition period. The office decides by a later entry."""
    return file_challenge(
        actions.Challenge(act.right, act.by, "opposition", act.part_of, act.grounds), case, right, part
    )


def file_challenge(act: actions.Challenge, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """File a challenge to the right in this register, for all or some of its goods."""
    if right.kind not in case.law.kinds or not part.is_challengeable_on(act.ground):
        return Refused("life-cycle")
    if act.ground not in CHALLENGE_GROUNDS or (act.ground == "non-use" and right.kind is not Kind.TRADE_MARK):
        return Refused("ground-not-offered")
    if act.ground in {"invalidity", "non-use"} and _leaves_merits_to_members(case, right):
        return Refused("ground-not-offered")
    law = _GroundLaw(case, right.kind, act.ground)
    timing = _check_timing(act, law, case, right, part)
    if isinstance(timing, Refused):
        return timing
    if reason := _check_challenger(act, case, right, part):
        return Refused(reason)

    if timing is not None and EARLY_OPPOSITION in timing.missing_paths:
        missing_fact = MissingFact(case.office, case.reference, EARLY_OPPOSITION)
        right = right.with_items(missing_facts=(*right.items.missing_facts, missing_fact))
    if case.law.has(clauses.CHALLENGES):
        goods = tuple(sorted(set(act.part_of)))
        new_challenge = Challenge(case.office, case.reference, act.ground, act.by, goods, case.today)
        right = law.note_missing_facts(right.with_items(challenges=(*_list_challenges(right, part), new_challenge)))
    if act.ground == "opposition" and part.state not in OPPOSED_STATES:
        right = right.with_part(apply_event(part, case.law.kinds[right.kind], Event.OPPOSE, case.today))
    return Entered(right, outcome="pending", grounds=timing)


def _leaves_merits_to_members(case: RuleContext, right: Right) -> bool:
    """Return whether this office is WIPO, which neither refuses nor invalidates an international registration.

    Each designated member does so for its own territory (Madrid Protocol Art. 5(1), (6); Geneva Act Art. 12, 15).
    """
    is_international = case.office == INTERNATIONAL_BUREAU and right.international is not None
    return is_international and case.law.has(clauses.GOVERNING_REGISTRATION)


def _check_timing(
    act: actions.Challenge, law: _GroundLaw, case: RuleContext, right: Right, part: RegisterPart
) -> Refused | Grounds | None:
    """Refuse a challenge that is too early or too late. Otherwise return the time limit that it met, if any."""
    ground = act.ground
    if ground == "opposition":
        return _check_opposition_window(case, right, part)
    registered_on = find_first_protected_day(part)
    if registered_on is None:
        return None if ground == "title" else Refused("not-registered")
    if not part.is_live and (ground == "non-use" or law.value("after_end") is False):
        return Refused("life-cycle")
    if part.missing_dates.filing and registered_on == part.missing_dates.imported_on:
        return None  # no period runs from a stand-in

    opposed_part = find_opposable_part(right, part, case)
    is_open = opposed_part.is_live and case.today < (opposed_part.opposable_until or date.min)
    is_opposable = opposed_part.state in OPPOSED_STATES or is_open
    if ground == "invalidity" and is_opposable and law.value("after_opposition"):
        first_day = None if opposed_part.state in OPPOSED_STATES else opposed_part.opposable_until
        return law.refuse("challenge-too-early", "after_opposition", first_day=first_day)
    if ground == "non-use":
        return _check_grace_period(law, case, right, part, registered_on)

    has_absolute_limit = act.absolute and law.value("absolute_within", matters=False)
    limit_key = "absolute_within" if has_absolute_limit else "within"
    time_limit = law.value(limit_key)
    if not isinstance(time_limit, Term):
        return None
    period = law.build_period(limit_key, registered_on, time_limit)
    return Refused("challenge-too-late", period) if period.is_over(case.today) else period


def _check_opposition_window(case: RuleContext, right: Right, part: RegisterPart) -> Refused | Grounds:
    """Refuse an opposition outside the opposition period. Otherwise return that period."""
    window = periods.find_opposition_period(right.kind, part, case.law)
    mode = case.law.kinds[right.kind].opposition_mode
    if mode is OppositionMode.NONE or part.route == VALIDATION:
        return Refused("opposition-not-offered", window)
    is_examined_first = part.state is State.EXAMINATION and mode is OppositionMode.PRE
    if ADVERTISE in part.awaits and (part.state is State.FILED or is_examined_first):
        return Refused("not-advertised")

    accepts_opposition = part.allows(Event.OPPOSE) or (
        case.law.has(clauses.CHALLENGES) and part.state in OPPOSED_STATES
    )
    if not accepts_opposition:
        is_registered = part.state in {State.REGISTERED, State.IN_FORCE, State.IN_GRACE}
        return Refused("window-closed", window) if is_registered else Refused("life-cycle")
    is_closed = part.opposable_until is not None and case.today >= part.opposable_until
    if is_closed:
        return Refused("window-closed", window)
    if window.has_begun(case.today):
        return window

    # A premature opposition is refused, or held until the period opens.
    rule = case.law.build_grounds(clauses.OPPOSITION, right.kind, EARLY_OPPOSITION)
    window = replace(window, facts=(*window.facts, *rule.facts))
    return Refused("window-not-open", window) if case.law.value(EARLY_OPPOSITION) == "refused" else window


def _check_grace_period(
    law: _GroundLaw, case: RuleContext, right: Right, part: RegisterPart, registered_on: date
) -> Refused | None:
    """Refuse a request for revocation for non-use while the owner still has time to begin using the mark."""
    grace_period = law.value("after")
    if not isinstance(grace_period, Term):
        return None

    end_from_registration = add_term(registered_on, grace_period)
    end_from_opposition = add_term(_find_end_of_opposition(case, right, part, registered_on), grace_period)
    start_matters = end_from_registration < case.today <= end_from_opposition
    cited_keys: tuple[str, ...]
    if law.value("runs_from", matters=start_matters) == "opposition-end":
        last_day = end_from_opposition
        cited_keys = ("after", "runs_from")
    else:
        last_day = end_from_registration
        cited_keys = ("after",)

    if case.today > last_day:
        return None
    return law.refuse("challenge-too-early", *cited_keys, first_day=day_after(last_day))


def _find_end_of_opposition(case: RuleContext, right: Right, part: RegisterPart, registered_on: date) -> date:
    """Find the last day on which the mark was open to or under opposition, or its registration date if later."""
    last_day = registered_on
    if part.opposable_until:
        last_day = max(last_day, day_before(part.opposable_until))
    for challenge in right.items.challenges:
        if challenge.office == part.office and challenge.ground == "opposition":
            last_day = max(last_day, challenge.decided_on or case.today)
    return last_day


def _check_challenger(act: actions.Challenge, case: RuleContext, right: Right, part: RegisterPart) -> str:
    """Return the reason why this party cannot challenge these goods, or "" if it can."""
    if not act.by:
        return "name-missing"
    share = right.title.share_of(act.by)
    has_foreign_award = case.law.has(clauses.TERRITORIAL_DECISION) and has_won_only_abroad(act.by, right, case.office)
    may_claim_title = share < 1 or has_foreign_award  # a co-owner may claim the other shares
    if share and not (act.ground == "title" and may_claim_title):
        return "own-right"
    if not set(act.part_of) <= set(right.list_remaining_classes(part)):
        return "goods-outside-right"

    if case.law.has(clauses.CHALLENGES):
        for pending in _list_pending(right, part):
            if pending.by == act.by and pending.ground == act.ground and goods_overlap(pending.goods, act.part_of):
                return "already-challenged"
    return ""


def _list_challenges(right: Right, part: RegisterPart) -> tuple[Challenge, ...]:
    """List the right's challenges.

    An opposition that was imported, or entered under an earlier edition, has no item, so an anonymous one is added.
    """
    challenges = right.items.challenges
    if part.state not in OPPOSED_STATES:
        return challenges
    if any(challenge.ground == "opposition" and _is_pending_against(challenge, part) for challenge in challenges):
        return challenges
    return (*challenges, Challenge(part.office, "", "opposition", PartyId(""), (), part.status_history[-1].since))


def _list_pending(right: Right, part: RegisterPart) -> list[Challenge]:
    return [challenge for challenge in _list_challenges(right, part) if _is_pending_against(challenge, part)]


def _is_pending_against(challenge: Challenge, part: RegisterPart) -> bool:
    return challenge.office == part.office and challenge.result == "pending"


def record_use(act: actions.Use, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record that an owner or a licensee used the mark in this register's territory."""
    if act.day and not is_ordinal(act.day):
        return Refused("date-impossible")
    day = date.fromordinal(act.day) if act.day else case.today
    if day > case.today:
        return Refused("day-later")
    if not set(act.part_of) <= set(right.list_remaining_classes(part)):
        return Refused("goods-outside-right")

    goods = set(act.part_of)
    if act.by and not right.title.share_of(act.by):
        licences = [
            licence
            for licence in right.list_running_licences(day)
            if licence.licensee == act.by and case.office in licence.territory
        ]
        licensed_goods = {nice_class for licence in licences for nice_class in licence.goods or right.nice_classes}
        if not licences or not goods <= licensed_goods:
            return Refused("not-owner")
        goods = goods or licensed_goods

    recorded_use = RecordedUse(case.office, case.reference, tuple(sorted(goods)), day)
    return Entered(right.with_items(uses=(*right.items.uses, recorded_use)))


# ---- deciding -----------------------------------------------------------------------------------


def decide(act: actions.Decide, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Decide the named challenge. If none is named, decide all oppositions, the only challenge, or the application."""
    if act.withdrawn and act.upheld:
        return Refused("nothing-to-decide")
    pending = []
    if case.law.has(clauses.CHALLENGES):
        pending = [challenge for challenge in _list_pending(right, part) if _can_decide(challenge, part)]
    if not part.is_live and not any(act.challenge in {"", challenge.reference} for challenge in pending):
        return Refused("life-cycle")

    if act.challenge:
        for challenge in pending:
            if challenge.reference == act.challenge:
                return _decide_challenges(act, [challenge], case, right, part)
        return Refused("challenge-unknown")

    oppositions = [challenge for challenge in pending if challenge.ground == "opposition"]
    if len(pending) > 1 and (act.withdrawn or not oppositions):
        return Refused("challenge-not-named")
    if pending:
        return _decide_challenges(act, oppositions or pending, case, right, part)
    if act.withdrawn:
        return Refused("nothing-to-decide")
    if act.upheld:
        return _refuse_classes(actions.Refuse(act.right, part_of=act.part_of), Event.DECIDE_AGAINST, case, right, part)
    return _grant_application(case, right, part)


def _can_decide(challenge: Challenge, part: RegisterPart) -> bool:
    """Return whether a decision on the part in its present state can concern this challenge.

    A decision that was received before the registration cannot concern a later attack on that registration.
    """
    attacks_registration = challenge.ground in {"invalidity", "non-use"}
    return part.is_challengeable_on(challenge.ground) and not (attacks_registration and part.phase is Phase.PENDING)


def advertise(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Publish a right for opposition. If nobody opposes it, it is registered when the opposition period ends."""
    if not part.is_live:
        return Refused("life-cycle")
    if ADVERTISE in part.awaits:
        return Entered(right.with_part(_publish(case, right, part)))
    if case.law.knows(right.kind):
        return Refused("nothing-to-advertise")

    # Under unknown law, a publication has no known effect, and only its day is kept.
    keeps_day = case.law.has(clauses.PUBLICATION_DAY) and part.published_on is None
    return Entered(right.with_part(replace(part, published_on=case.today)) if keeps_day else right)


def _publish(case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    law = case.law.kinds[right.kind]
    if law.opposition_mode is OppositionMode.PRE and part.phase is Phase.PROTECTED and right.international:
        return replace(part, awaits=tuple(verb for verb in part.awaits if verb != ADVERTISE))  # too late to oppose
    published_part = _limit_opposition_window(apply_publication(part, law, case.today), part, case, right)
    return schedule_tacit_grant(_schedule_term(published_part, law), right.kind, case.law)


def _schedule_term(part: RegisterPart, law: KindLaw) -> RegisterPart:
    """Give a part that will be registered at the end of its opposition period the term that begins then."""
    needs_term = part.expires_on is None and part.state in {State.PUBLISHED, State.OPPOSED} and not part.awaits
    if needs_term and part.opposable_until:
        return start_first_term(part, law, part.opposable_until)
    return part


def grant(_act: actions.Grant, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Grant an application that nobody opposes, or confirm the tacit grant of a designation."""
    if part.phase is not Phase.PENDING and not part.is_granted_tacitly:
        return Refused("nothing-to-decide" if part.is_live else "life-cycle")
    if part.state in OPPOSED_STATES:
        return Refused("challenge-pending")
    return _grant_application(case, right, part)


def refuse(act: actions.Refuse, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Refuse an application, or some of its classes. A designation can be refused for as long as its treaty says."""
    if part.phase is Phase.PENDING:
        return _refuse_classes(act, Event.DECIDE_AGAINST, case, right, part)
    if not part.is_live:
        return Refused("life-cycle")
    if case.law.has(clauses.AWAITED_REFUSAL) and not set(act.part_of) <= set(right.list_remaining_classes(part)):
        return Refused("goods-outside-right")  # that is why the office did not wait for this refusal
    period = _find_refusal_period(case, right, part)
    if period is None:
        return Refused("nothing-to-decide")

    # An office that registers before the opposition period refuses provisionally on an opposition.
    is_undecided = part.state in OPPOSED_STATES or part.is_granted_tacitly
    if period.is_over(case.today) and not (is_undecided and part.provisionally_refused_on):
        return Refused("refusal-too-late", period)
    if act.provisional and not is_undecided:
        return Refused("nothing-to-decide")
    return _refuse_classes(act, Event.CANCEL, case, right, part)


def _refuse_provisionally(goods: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    """Note the refusal, and stop the registration that would follow the opposition period (Madrid Rule 18ter(2))."""
    if part.state in {State.PUBLISHED, State.OPPOSED} and GRANT not in part.awaits:
        part = schedule_tacit_grant(replace(part, awaits=(*part.awaits, GRANT)), right.kind, case.law)
    if case.law.has(clauses.TACIT_GRANT) and part.route:
        part = replace(part, objected_classes=tuple(sorted({*part.objected_classes, *(goods or right.nice_classes)})))
    return replace(part, provisionally_refused_on=part.provisionally_refused_on or case.today)


def _release(verbs: tuple[str, ...], case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    """Let an application proceed by itself from today, as far as it awaited these steps of its office."""
    if ADVERTISE in verbs and ADVERTISE in part.awaits:
        part = replace(_publish(case, right, part), published_on=part.published_on)  # no step states that day
    if GRANT not in verbs or GRANT not in part.awaits:
        return part
    if part.is_granted_tacitly:
        return confirm_grant(part)

    law = case.law.kinds[right.kind]
    needs_no_publication = part.state is State.FILED and law.opposition_mode is not OppositionMode.PRE
    is_unopposed = part.state is State.PUBLISHED and (part.opposable_until or date.max) <= case.today
    if needs_no_publication or is_unopposed:
        return _register(case, right, part)
    part = _schedule_term(replace(part, awaits=tuple(verb for verb in part.awaits if verb != GRANT)), law)
    return part if part.awaits else replace(part, tacit_grant_on=None)


def _find_refusal_period(case: RuleContext, right: Right, part: RegisterPart) -> Grounds | None:
    return find_refusal_period(Designation(part.office, part.filed_on, route=part.route), case.law, right.kind)


def _grant_application(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    law = case.law.kinds[right.kind]
    if part.is_granted_tacitly:
        if law.opposition_mode is OppositionMode.POST and case.law.value(f"{part.route}.opposition_after_18"):
            part = open_opposition_period(part, law, case.today)
        return Entered(right.with_part(confirm_grant(part)))
    if not part.allows(Event.DECIDE_FOR):
        return Refused("nothing-to-decide")
    if part.state is State.FILED and ADVERTISE in part.awaits and law.opposition_mode is OppositionMode.PRE:
        return Refused("not-advertised")
    if part.state is State.PUBLISHED and case.today < (part.opposable_until or date.min):
        return Refused("window-open", periods.find_opposition_period(right.kind, part, case.law))
    return Entered(right.with_part(_register(case, right, part)))


def _register(case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    law = case.law.kinds[right.kind]
    registered_part = apply_event(part, law, Event.DECIDE_FOR, case.today)
    if law.opposition_mode is OppositionMode.PRE:
        return registered_part
    return _limit_opposition_window(registered_part, part, case, right)


def _limit_opposition_window(
    part: RegisterPart, previous_part: RegisterPart, case: RuleContext, right: Right
) -> RegisterPart:
    """Cut the opposition period that a deferred publication or grant opens to the office's time to refuse.

    This concerns only designations under a treaty. Their opposition period may thus be short, or already over.
    """
    if not previous_part.awaits or not part.route or right.international is None:
        return part
    opposable_until = limit_opposition_to_refusal_period(part, right.kind, case.law).opposable_until
    if opposable_until is not None:
        opposable_until = max(opposable_until, case.today)
    return replace(part, opposable_until=opposable_until)


def _refuse_classes(act: actions.Refuse, event: Event, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Refuse the classes that the office can still refuse. End the part by `event` if none would remain."""
    if not part.allows(event) or _leaves_merits_to_members(case, right):
        return Refused("nothing-to-decide")
    goods = _limit_to_objections(act.part_of, case, right, part)
    if goods is None:
        return Refused("refusal-too-late", _find_refusal_period(case, right, part))
    remaining_classes = set(right.list_remaining_classes(part))
    if not set(act.part_of) <= remaining_classes:
        return Refused("goods-outside-right")

    if act.provisional:
        return Entered(right.with_part(_refuse_provisionally(goods, case, right, part)))
    if not goods or set(goods) == remaining_classes:
        return Entered(right.with_part(end_with_classes(right, part, goods, event, case)))
    part = strike_classes(part, goods, case.today)
    if part.phase is Phase.PENDING or part.is_granted_tacitly:
        part = _release(act.releases, case, right, part)
    return Entered(right.with_part(part))


def _limit_to_objections(
    goods: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart
) -> tuple[int, ...] | None:
    """Limit a refusal after the refusal period to the classes that were objected to. None if it reaches no class.

    Only a provisional refusal or an opposition keeps a class open (Madrid Protocol Art. 5(2), (5); Rule 18ter(3)).
    """
    period = _find_refusal_period(case, right, part)
    if period is None or not period.is_over(case.today):
        return goods
    is_objected = part.state in OPPOSED_STATES or part.provisionally_refused_on is not None
    if not case.law.has(clauses.TACIT_GRANT):
        return goods if is_objected or not part.awaits else None

    named_classes = set(goods or right.list_remaining_classes(part))
    open_classes = named_classes & right.collect_objected_classes(part)
    if is_objected and open_classes == named_classes:
        return goods
    return tuple(sorted(open_classes)) or None


def _decide_challenges(
    act: actions.Decide, challenges: list[Challenge], case: RuleContext, right: Right, part: RegisterPart
) -> Ruling:
    """Decide these challenges together. They all have the same ground."""
    first_challenge = challenges[0]
    ground = first_challenge.ground
    law = _GroundLaw(case, right.kind, ground)
    # Where the ledger has no court, the office enters what the court decided.
    bypasses_court = case.courts and case.at.office not in case.courts and not act.withdrawn
    if ground != "opposition" and bypasses_court and law.value("decider") == "court":
        return law.refuse("court-decides", "decider")

    live_classes = set(right.list_remaining_classes(part))
    named_classes = {nice_class for challenge in challenges for nice_class in challenge.goods or live_classes}
    attacked_classes = named_classes & live_classes
    if not set(act.part_of) <= attacked_classes:
        return Refused("goods-outside-right")

    lost_classes = (set(act.part_of) or attacked_classes) if act.upheld else set()
    is_revocation = act.upheld and ground == "non-use"
    uses = _list_relevant_uses(first_challenge, law, right) if is_revocation else ()
    if uses:
        used_classes = {nice_class for use in uses for nice_class in use.goods or live_classes}
        if lost_classes <= used_classes and (lost_classes or not right.nice_classes):
            return law.refuse("use-on-record", "after")
        lost_classes -= used_classes

    loss = lost_classes if act.upheld else None
    updated_challenges = tuple(
        _record_decision(act, challenge, loss, law, case, right, part) if challenge in challenges else challenge
        for challenge in _list_challenges(right, part)
    )
    right = law.note_missing_facts(right.with_items(challenges=updated_challenges))

    loses_all = act.upheld and lost_classes == live_classes
    if ground == "title":
        has_lapsed = bool(right.nice_classes) and not live_classes and case.law.has(clauses.LAPSED_TITLE_CLAIM)
        if has_lapsed or (not loses_all and not lost_classes):
            return Entered(right)
        awarded_goods = () if loses_all else tuple(sorted(lost_classes))
        return award_title(first_challenge.by, awarded_goods, case, right, part)

    if loses_all:
        part = replace(part, is_revoked=True)
    if not part.is_live:  # it has already ended, so the decision only says from when
        if case.law.has(clauses.CONFIRMED_END):  # a fee that was received earlier can no longer undo that end
            part = replace(part, entered_stays=len(part.status_history))
        return Entered(right.with_part(part) if loses_all else right)
    if loses_all and case.law.has(clauses.LAST_CLASS) and right.has_lost_class_after_dependency(part):
        # The designations lose only these classes, so they are struck singly (Madrid Protocol Art. 6(3), (4)).
        part = strike_classes(part, lost_classes, first_challenge.asked_on)
    part = _apply_decision(first_challenge, None if loses_all else lost_classes, case, right, part)
    return Entered(_apply_stayed_surrender(first_challenge, case, right.with_part(part), part))


def _apply_stayed_surrender(challenge: Challenge, case: RuleContext, right: Right, part: RegisterPart) -> Right:
    """Give effect to a surrender that this decided challenge had stayed, unless another challenge still stays it."""
    if challenge.surrendered is None or not part.is_live:
        return right
    if any(pending.surrendered is not None for pending in _list_pending(right, part)):
        return right
    return right.with_part(surrender_classes(challenge.surrendered, case, right, part))


def _list_relevant_uses(challenge: Challenge, law: _GroundLaw, right: Right) -> list[RecordedUse]:
    """List the uses in the relevant period before the request. If its length is unknown, every earlier use counts."""
    earlier_uses = [use for use in right.items.uses if use.office == challenge.office and use.day < challenge.asked_on]
    non_use_period = law.value("after", matters=bool(earlier_uses))
    if not isinstance(non_use_period, Term):
        return earlier_uses
    return [use for use in earlier_uses if challenge.asked_on <= add_term(use.day, non_use_period)]


def _record_decision(
    act: actions.Decide,
    challenge: Challenge,
    lost_classes: set[int] | None,
    law: _GroundLaw,
    case: RuleContext,
    right: Right,
    part: RegisterPart,
) -> Challenge:
    """Return the challenge with its result. `lost_classes` is None for a decision in favour of the right."""
    attacked_classes = set(challenge.goods or right.nice_classes) & set(right.list_remaining_classes(part))
    taken_classes = attacked_classes & (lost_classes or set())
    result: ChallengeResult
    if right.nice_classes and not attacked_classes:
        result = "lapsed"
    elif act.withdrawn:
        result = "withdrawn"
    elif lost_classes is None or (right.nice_classes and not taken_classes):
        result = "dismissed"
    elif taken_classes == attacked_classes:
        result = "upheld"
    else:
        result = "partly-upheld"

    decided_on = case.today
    if case.law.has(clauses.DECISION_DAY):  # a stated day of receipt may precede the challenge
        decided_on = max(decided_on, challenge.asked_on)
    challenge = replace(
        challenge, result=result, decided_on=decided_on, lost=tuple(sorted(taken_classes)), decision=case.at.entry
    )
    if not challenge.is_upheld:
        return challenge
    return replace(challenge, counts_from=_find_effective_date(challenge, law, case, right, part))


def _find_effective_date(
    challenge: Challenge, law: _GroundLaw, case: RuleContext, right: Right, part: RegisterPart
) -> date | None:
    """Find the day from which an upheld challenge takes effect, or None if the office's law does not say."""
    registered_on = find_first_protected_day(part)
    if registered_on is None and challenge.ground == "opposition":
        return part.filed_on  # the application never gave protection
    rule = law.value("counts_from")
    if rule != "period-end":
        date_by_rule = {"start": part.filed_on, "request": challenge.asked_on, "decision": case.today}
        return date_by_rule.get(str(rule))

    non_use_period = law.value("after")
    if not isinstance(non_use_period, Term) or registered_on is None:
        return None
    period_start = registered_on
    if law.value("runs_from", matters=False) == "opposition-end":
        period_start = _find_end_of_opposition(case, right, part, registered_on)
    for use in right.items.uses:
        concerns_lost_goods = use.office == challenge.office and goods_overlap(use.goods, challenge.lost)
        if concerns_lost_goods and use.day < challenge.asked_on:
            period_start = max(period_start, use.day)
    return day_after(add_term(period_start, non_use_period))


def _apply_decision(
    challenge: Challenge, lost_classes: set[int] | None, case: RuleContext, right: Right, part: RegisterPart
) -> RegisterPart:
    """Remove the lost classes from the part, or end it if `lost_classes` is None.

    Once the last opposition is decided, the part leaves its opposed state.
    """
    is_opposition = challenge.ground == "opposition"
    law = case.law.kinds[right.kind]
    if lost_classes is None:
        end_day = find_end_day(right, part, case.today) if case.law.has(clauses.BACKDATED_ACT) else case.today
        return apply_event(part, law, Event.DECIDE_AGAINST if is_opposition else Event.CANCEL, end_day)

    part = strike_classes(part, lost_classes, challenge.asked_on)
    if not is_opposition:
        return part
    if any(other.ground == "opposition" and _is_pending_against(other, part) for other in right.items.challenges):
        return part
    return _leave_opposed_state(part, law, case.today)


def _leave_opposed_state(part: RegisterPart, law: KindLaw, today: date) -> RegisterPart:
    """Register the part, unless it must still wait for its grant or for the end of the opposition period."""
    must_wait = GRANT in part.awaits or today < (part.opposable_until or date.min)
    event = Event.DISMISS if must_wait and part.allows(Event.DISMISS) else Event.DECIDE_FOR
    return apply_event(part, law, event, today)


def close_oppositions(right: Right, laws: Mapping[OfficeId, OfficeLaw], find_right: RightLookup, today: date) -> Right:
    """Let the oppositions at these offices lapse whose classes are all gone, as EUTMDR Art. 6(2) closes them.

    An office that has yet to split off sold classes waits, because their division takes its part as it stands.
    """
    for part in right.list_live_parts(today):
        if part.state not in OPPOSED_STATES or part.office not in laws:
            continue
        remaining_classes = set(right.list_remaining_classes(part))
        oppositions = [challenge for challenge in _list_pending(right, part) if challenge.ground == "opposition"]
        ended = [
            challenge for challenge in oppositions if challenge.goods and remaining_classes.isdisjoint(challenge.goods)
        ]
        if not ended or _has_yet_to_divide(part.office, right, find_right):
            continue

        challenges = tuple(
            replace(challenge, result="lapsed", decided_on=max(today, challenge.asked_on))
            if challenge in ended
            else challenge
            for challenge in right.items.challenges
        )
        right = right.with_items(challenges=challenges)
        if ended == oppositions:
            right = right.with_part(_leave_opposed_state(part, laws[part.office].kinds[right.kind], today))
    return right


def _has_yet_to_divide(office: OfficeId, right: Right, find_right: RightLookup) -> bool:
    divisions = (member for member in walk_family(right.id, find_right) if member.divided_from == right.id)
    designations = (division.find_designation(office) for division in divisions)
    return any(designation is not None and designation.inherits for designation in designations)
