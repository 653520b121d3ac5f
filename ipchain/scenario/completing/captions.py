"""Captions for steps and faults that have no `say`. The words are in the catalogue's section `caption`."""

from collections.abc import Sequence
from typing import Final, assert_never

from ipchain.adversary.catalogue import DECEITS
from ipchain.governance.motions import (
    AdmitOffice,
    ChangeRules,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    RevokeEntry,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.settings import settings_in
from ipchain.governance.tally import CHOICES
from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.reading.binding import Group, Scalar
from ipchain.scenario.reading.figures import decimal_text, format_duration, share_text, term_text
from ipchain.scenario.sections.faults import (
    BEHAVIOURS,
    Broker,
    Busy,
    Byzantine,
    Clog,
    Crash,
    DiskFault,
    Fault,
    FullDisk,
    Insist,
    KeyFault,
    MessageFault,
    Partition,
    Pause,
    RelayFault,
    Skew,
    Slow,
    Target,
    TargetRole,
)
from ipchain.scenario.sections.identities import Correction, Enrol
from ipchain.scenario.sections.link_motions import change_of, drafted
from ipchain.scenario.sections.steps import (
    WORDS,
    Assign,
    Certify,
    Decide,
    Deposit,
    Disclose,
    Extend,
    Jump,
    License,
    Move,
    NewStore,
    Pay,
    Propose,
    Prove,
    Query,
    Recognise,
    Refound,
    Register,
    RightAct,
    RotateKey,
    StepAction,
    UpgradeOffice,
    Verify,
    Vote,
)
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("caption")


def step_caption(verb: str, act: StepAction, names: Names, readers: Sequence[OfficeId] = ()) -> str:
    """One sentence without a full stop, in the language of `names`. `readers` may read the confidential text."""
    caption = _step(verb, act, names)
    if readers and not isinstance(act, Deposit):
        caption = _say("readers", step=caption, offices=names.of_offices(readers))
    return caption.text(names.language)


def fault_caption(fault: Fault, names: Names) -> str:
    """One sentence without a full stop, in the language of `names`."""
    caption = _fault(fault, names)
    return (_say("on-ledger", fault=caption, ledger=fault.ledger) if fault.ledger else caption).text(names.language)


def _step(verb: str, act: StepAction, names: Names) -> Sentence:
    office = names.office(getattr(act, "at_office", ""))
    match act:
        case Register():
            called = act.words or act.right
            key = "notes" if act.kind in {Kind.WORK, Kind.SECRET} else "files"
            files = _say(key, party=names.party(act.owner), office=office, kind=act.kind.value, called=called)
            return _say("transforming", step=files, right=act.transforms) if act.transforms else files
        case Extend():
            extended = _say("extended", right=act.right, offices=names.of_offices(act.to))
            return _say(f"by-{act.route}", step=extended) if act.route else extended
        case Recognise():
            return _say("recognises" if act.entry_of else "recognises-decision", office=office, step=act.source)
        case Enrol():
            return _say("enrols", office=office, name=act.name)
        case Correction():
            return _say(f"asks-{verb}", office=office, records=tuple(f'"{name}"' for name in act.enrolments))
        case Move():
            return _say("moves", office=office, right=act.right, receiver=names.office(act.to_office))
        case Assign():
            return _say(
                "assigns" if act.share == 1 else "assigns-share",
                assignor=names.party(act.assignor),
                assignee=names.party(act.assignee),
                right=act.right,
                share=share_text(act.share),
                office=office,
                goods=_sold(act, names),
            )
        case License():
            return _say(
                "licenses-exclusively" if act.exclusive else "licenses",
                licensor=names.party(act.licensor),
                licensee=names.party(act.licensee),
                right=act.right,
                offices=names.of_offices(act.territory),
                goods=_say("in-classes", classes=tuple(act.part_of)) if act.part_of else "",
            )
        case Pay():
            return _say("pay", office=office, right=act.right, duty=act.duty)
        case Decide():
            return _say("decides-against" if act.upheld else "decides-for", office=office, right=act.right)
        case Certify(right, _, goods, to) if to:
            return _say("hand-over", office=office, right=right, goods=goods, to=names.party(to))
        case Certify():
            return _say("certifies", office=office, right=act.right)
        case Verify():
            return _say("verifies", office=office, step=act.certificate_of)
        case Disclose():
            return _say("discloses", office=office, step=act.contents_of, offices=names.of_offices(act.to))
        case Deposit():
            return _say("deposit", party=names.party(act.by), office=office, what=_say(f"a-{act.kind}"))
        case Prove():
            return _say("proves-altered" if act.altered else "proves", office=office, step=act.contents_of)
        case Query():
            return _say("asked", office=office, right=act.right)
        case Jump():
            return _say("jumps-to", day=str(act.to)) if act.to else _say("jumps", term=term_text(act.by))
        case NewStore():
            return _say("new-store", office=office)
        case UpgradeOffice():
            return _say("upgrades", office=office, version=act.version)
        case Refound():
            return _say("refounds", office=office, offices=names.of_offices(act.members))
        case RotateKey():
            return _say("rotates-key", office=office, which=act.role.value)
        case Propose():
            return _say("proposes", office=office, purpose=purpose_of(act.content, names))
        case Vote():
            sides = {
                choice: names.of_offices(code for code, cast in act.ballots if cast == choice) for choice in CHOICES
            }
            ballots = tuple(_say("side", offices=side, choice=choice) for choice, side in sides.items() if side)
            return _say("vote", proposal=act.proposal, ballots=ballots)
        case _:
            return _say(verb, office=office, **_facts(verb, act, names))


def _sold(act: Assign, names: Names) -> str:
    """The classes and offices to which a sale is limited; empty if there are none."""
    goods = _say("for-classes", classes=tuple(act.part_of)) if act.part_of else ""
    return _say("at-offices", goods=goods, offices=names.of_offices(act.territory)) if act.territory else goods


def _facts(verb: str, act: RightAct, names: Names) -> dict[str, object]:
    """The values of an act by attribute, with the names of parties. `goods` tells its classes, if it has any."""
    shape = WORDS[verb].word.shape
    assert isinstance(shape, Group), verb
    facts = {name: getattr(act, name) for key in shape.fields for name in key.attributes}
    parties = (key.attributes[0] for key in shape.fields if key.shape == Scalar("party"))
    goods = _say("for-classes", classes=facts["part_of"]) if facts.get("part_of") else ""
    return facts | {name: names.party(facts[name] or "") for name in parties} | {"goods": goods}


def purpose_of(content: Content, names: Names) -> Sentence:
    """What a motion asks for: `suspend Examplia`."""
    match content:
        case AdmitOffice(office):
            return _say("admit", office=names.office(office))
        case ExpelOffice(office):
            return _say("expel", office=names.office(office))
        case SuspendOffice(office):
            return _say("suspend", office=names.office(office))
        case ReadmitOffice(office):
            return _say("readmit", office=names.office(office))
        case ChangeWeight(office, weight):
            return _say("weight", office=names.office(office), count=weight)
        case ChangeRules(decision):
            return _say("rule", decision=decision) if decision else _say("rule-of-all")
        case Upgrade() if change := change_of(content):
            what = "link" + "-notaries" * bool(change.notaries) + "-signatures" * bool(change.signatures)
            offices = tuple(map(names.office, change.notaries))
            return _say(what, name=change.link, offices=offices, count=change.signatures)
        case Upgrade(version) if settings := settings_in(version):
            acts = tuple(_say("signatures-for", act=act, count=count) for act, count in settings.endorse)
            purpose = _say("endorse", acts=acts) if acts else _say("schema", version=settings.schema)
            return _say("from-block", purpose=purpose, block=settings.from_block) if settings.from_block else purpose
        case Upgrade(version):
            key, name = drafted(content)
            return _say(key, name=name) if key else _say("version", version=version)
        case RevokeEntry():
            return _say("revoke")
        case _:
            assert_never(content)


def _fault(fault: Fault, names: Names) -> Sentence:
    what = fault.what
    match what:
        case Partition():
            caption = _partition(what, names)
            return _say("every", fault=caption, time=format_duration(what.every_us)) if what.every_us else caption
        case Crash():
            return _about(what.target, names, f"stopped-{what.at}" if what.at else "stopped")
        case Busy():
            return _about(what.target, names, "busy", time=format_duration(what.each_us))
        case Insist():
            key = "insist-elsewhere" if what.elsewhere else "insist"
            return _about(what.target, names, key, time=format_duration(what.every_us))
        case Clog():
            return _say("clog-in-turns" if what.in_turns else "clog", where=_where(what, names))
        case Pause():
            return _about(what.target, names, "frozen")
        case Slow():
            if what.plus_us:
                key = "slow-uneven" if what.is_uneven else "slow-plus"
                return _say(key, where=_where(what, names), time=format_duration(what.plus_us))
            return _say("slow-times", where=_where(what, names), times=decimal_text(what.times))
        case MessageFault():
            caption = _say(fault.kind, where=_where(what, names), share=share_text(what.share))
            return _say("bursts", fault=caption, time=format_duration(what.burst_us)) if what.burst_us else caption
        case Broker():
            return _say(f"broker-{what.state}")
        case FullDisk():
            return _about(what.target, names, "disk-full")
        case DiskFault():
            return _about(what.target, names, f"disk-{what.how}")
        case Skew():
            return _about(what.target, names, "clock", errors=_clock_errors(what))
        case Byzantine():
            ways = tuple(BEHAVIOURS[name] if name in DECEITS else name for name in what.behaviours)
            return _say("dishonest", office=names.office(what.office), ways=ways)
        case RelayFault():
            who = _say("some-relayers" if what.relayers else "all-relayers", count=what.relayers, link=what.link)
            if what.signers:
                offices = names.of_offices(what.signers)
                return _say("relay-lying-with", who=who, number=what.relayers or 2, offices=offices)
            return _say(f"relay-{what.how}", who=who, number=what.relayers or 2, time=format_duration(what.delay_us))
        case KeyFault():
            return _say(f"key-{what.event}", office=names.office(what.office), which=what.role.value)
        case _:
            assert_never(what)


def _partition(what: Partition, names: Names) -> Sentence:
    if what.isolate is not None:
        return _about(what.isolate, names, "cut-off")
    if what.unheard is not None:
        key = "unheard" if what.deaf else "unheard-anywhere"
        return _about(what.unheard, names, key, offices=names.of_offices(what.deaf))
    if what.bridge is not None:
        return _about(what.bridge, names, "bridge")
    if what.is_ring:
        return _say("ring")
    sides = tuple(_say("offices", offices=names.of_offices(group)) for group in what.groups)
    return _say("no-message", sides=sides) if len(sides) == 2 else _say("groups", count=len(sides), groups=sides)


def _clock_errors(what: Skew) -> tuple[Sentence, ...]:
    errors = []
    if what.by_us:
        errors.append(_say("clock-ahead" if what.by_us > 0 else "clock-behind", time=format_duration(abs(what.by_us))))
    if what.drift_ppm:
        errors.append(_say("clock-fast" if what.drift_ppm > 0 else "clock-slow", drift=abs(what.drift_ppm)))
    if what.is_frozen:
        errors.append(_say("clock-frozen"))
    if what.coarse_us:
        errors.append(_say("clock-coarse", time=format_duration(what.coarse_us)))
    return tuple(errors)


def _where(what: Clog | Slow | MessageFault, names: Names) -> str:
    if what.link is not None:
        return _say("between", first=names.office(what.link[0]), second=names.office(what.link[1]))
    return "" if what.target is None else _about(what.target, names, "from-and-to")


def _about(target: Target, names: Names, key: str, **facts: object) -> Sentence:
    """A sentence about the target of a fault. The fact `number` lets a template choose singular or plural."""
    if not isinstance(target, TargetRole):
        subject, number = _say("offices", offices=names.of_offices(target)), len(target)
    elif target.role == "random":
        subject, number = _say("drawn-one" if target.count == 1 else "drawn", count=target.count), target.count
    else:
        subject, number = _say(target.role), 2 if target.role == "all" else 1
    return _say(key, target=subject, number=number, **facts)
