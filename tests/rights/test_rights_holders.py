"""An office corrects a wrongly recorded owner, and a holder changes its name."""

import json
import runpy
from datetime import date
from fractions import Fraction

import msgspec
import pytest
from msgspec.structs import replace

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.cli.app import main
from ipchain.cli.offices.filing import parse_action
from ipchain.cli.offices.showing import _describe_right
from ipchain.errors import UsageError
from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import EntryExecuted
from ipchain.node.control_messages import RightTold
from ipchain.report.verification import verify_certificate
from ipchain.rights.actions import Correct, Holding, Import, Record, encode_action, request_bytes
from ipchain.rights.corrections import name_changes, owner_correction
from ipchain.rights.legal_effects import corrected_dealings
from ipchain.rights.replica.packed_store import pack_right, unpack_right
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters
from ipchain.tools.gateway import answers as gateway_answers
from ipchain.tools.gateway.acts import parse_act
from ipchain.tools.gateway.refusals import Refusal
from ipchain.tools.search.fuzz.law import build_law_checkers, execute_story
from tests.support.paths import ROOT
from tests.support.rights.rights_stories import act, decided, filed, named
from tests.support.wording.sentences import pattern, wording

OFFICES = "{DE: {}, EM: {}, RU: {}, JP: {}, IB: {}, QP: {name: Court, role: court, near: DE}}"


def write_story(steps, offices=OFFICES, more=""):
    steps = [step.partition(" => ")[0] for step in steps]
    return (
        f"ipchain: 1\ntitle: A story\ncalendar: 2026-01-13\nduration: 100 s\noffices: {offices}\nparties:\n"
        + "".join(f"  {party}: {{name: Firm {party.upper()}, home: DE}}\n" for party in "abcde")
        + "steps:\n"
        + "".join(f"  - {{{step}}}\n" for step in steps)
        + more
    )


def load_story(steps, **options):
    scenario, problems = parse(write_story(steps, **options), "story")
    assert scenario is not None, problems
    return scenario


def find_alarms(scenario, events=None):
    checkers = build_law_checkers(scenario)
    for event in events or execute_story(scenario):
        for checker in checkers:
            if type(event) in checker.watches:
                checker.observe(0, event)
    return [str(checker.tally.first_violation.observed) for checker in checkers if checker.tally.first_violation]


class Story:
    """Steps executed on the registers alone. Only those with `=> reason` are refused, and the checkers agree."""

    def __init__(self, *steps, **options):
        scenario = load_story(steps, **options)
        self.executor = StandaloneRegisters(scenario, [office.code for office in scenario.offices])
        for step in scenario.steps:
            self.executor.execute_step(step)
        self.registers = self.executor.registers
        reasons = {receipt.reference: receipt.reason for _, receipt in self.executor.executed_entries}
        assert [reasons.get(step.id, "") for step in scenario.steps] == [step.partition(" => ")[2] for step in steps]
        assert find_alarms(scenario) == []

    def view(self, right="m"):
        return self.registers.build_view(right, self.executor.today)

    def shares(self, right="m"):
        return {party: Fraction(part, whole) for party, part, whole in self.view(right).owners}

    def effects(self, office="DE"):
        views = self.registers.list_effects(office, self.executor.today, {})
        return {view.reference: (view.effect.has_effect, view.effect.reason) for view in views}

    def names(self, right="m"):
        return {office: name for office, _, name in self.view(right).changed_names}


def sale(seller, buyer, more="", **where):
    return act("assign", f"from: {seller}, to: {buyer}{more}", **where)


def correction(owner, wrong_owner="", **where):
    return act("correct", f"owner: {owner}" + (f", in_place_of: {wrong_owner}" if wrong_owner else ""), **where)


def renaming(office, name="New Name", more="", **where):
    return act("record", f"new_name: {name}{more}", office, **where)


MADRID = (filed(), act("extend", "to: [IB, JP]"), act("extend", "to: [RU], route: direct"))
HALF = ", share: 1/2"

# ---- corrections --------------------------------------------------------------------------------


def test_a_corrected_applicant_owns_the_right_everywhere_without_recordal_and_the_error_stays_on_record():
    story = Story(*MADRID, correction("b"), act("record", office="RU") + " => nothing-to-record")
    right = story.registers.right("m")

    assert dict(story.view().owners_in_law) == dict.fromkeys(("DE", "JP", "RU"), (("b", 1, 1),))
    assert [(entry.entry, entry.value) for entry in right.corrections] == [(right.history[0].entry, "b")]
    assert [(entry.wrong_owner, entry.owner) for entry in story.view().owner_corrections] == [("a", "b")]


def test_a_corrected_assignee_takes_the_assignment_as_far_as_it_was_recorded():
    steps = (*MADRID, "jump: 1 day", named("sale", sale("a", "c")), "jump: 1 month", correction("b"))
    story = Story(*steps)
    owners_in_law = dict(story.view().owners_in_law)

    assert (owners_in_law["DE"], owners_in_law["RU"]) == ((("b", 1, 1),), (("a", 1, 1),))
    assert story.effects()["sale"] == ("yes", "by-contract")
    assert dict(Story(*steps, act("record", office="RU")).view().owners_in_law)["RU"] == (("b", 1, 1),)


def test_what_the_wrong_owner_granted_does_not_stand_and_what_others_granted_does():
    story = Story(
        filed(),
        named("earlier", act("license", "from: a, to: e, territory: [DE]")),
        sale("a", "c"),
        named("licence", act("license", "from: c, to: d, territory: [DE], sublicence: yes")),
        named("sublicence", act("license", "from: d, to: e, territory: [DE]")),
        named("pledge", act("pledge", "from: c, to: e")),
        named("resale", sale("c", "d")),
        correction("b", "c"),
        named("later", act("license", "from: b, to: a, territory: [DE], consent: [e]")),
    )
    effects = story.effects()

    assert story.shares() == {"b": 1}
    assert effects["resale"] == ("no", "sale-struck-out")
    assert {effects[step] for step in ("licence", "sublicence", "pledge")} == {("unknown", "grantor-corrected")}
    assert effects["earlier"][0] == effects["later"][0] == "yes"
    assert story.view().contested_grants == (("licence", "d"), ("licence", "e"), ("pledge", "e"))


def test_only_the_wrongly_entered_share_moves():
    story = Story(
        filed(),
        sale("a", "c", ", share: 1/4", office="DE"),
        sale("a", "d", HALF),
        sale("d", "c", ", share: 1/4"),
        named("resale", sale("c", "e", HALF)),
        correction("b", "d"),
    )
    assert story.shares() == {"a": Fraction(1, 4), "b": Fraction(1, 2), "e": Fraction(1, 4)}
    assert story.effects()["resale"] == ("unknown", "grantor-corrected")


def test_a_sale_by_the_right_owner_stands_if_the_wrong_one_had_already_passed_the_right_to_it():
    story = Story(filed(), sale("a", "b"), named("resale", sale("b", "c")), correction("b", "a"))
    assert (story.shares(), story.effects()["resale"][0]) == ({"c": 1}, "yes")


def test_naming_the_assignor_strikes_the_assignment_out():
    story = Story(filed(), named("sale", sale("a", "b")), correction("a"))
    assert (story.shares(), story.effects()["sale"]) == ({"a": 1}, ("no", "sale-struck-out"))


def test_a_mistaken_correction_is_undone_with_all_its_effects():
    story = Story(filed(), named("sale", sale("a", "c", HALF)), correction("b", "a"), correction("a", "b"))
    assert (story.shares(), story.effects()["sale"][0]) == ({"a": Fraction(1, 2), "c": Fraction(1, 2)}, "yes")


def test_a_correction_that_gives_shares_to_two_parties_does_not_bar_the_next_one():
    corrections = correction("b", "d"), correction("d", "b"), correction("a", "d")
    assert Story(filed(), correction("d"), sale("d", "c", ", share: 1/4"), *corrections).shares() == {"a": 1}


def test_a_correction_needs_no_consent_and_ends_the_wrong_owners_insolvency():
    story = Story(filed(), act("seize", "by: d"), act("insolvency", "of: a, administrator: e"), correction("b"))
    assert [interest.sort for interest, _ in story.view().interests] == ["seizure"]


def test_one_of_several_imported_owners_is_corrected_only_if_it_is_named():
    story = Story(filed(right="other"))
    holding = Holding("m", "trade-mark", "7", "registered", ("a", "c"), "M", (9,), 0, 0, 0, 0, (), ())
    for request in (Import((holding,)), Correct("m", "", "owner", "b", ""), Correct("m", "", "owner", "b", "", "c")):
        story.executor.execute("DE", "", request)

    assert [receipt.reason for _, receipt in story.executor.executed_entries[-2:]] == ["owner-not-named", ""]
    assert story.shares() == {"a": Fraction(1, 2), "b": Fraction(1, 2)}


REFUSALS = {
    "entry-of-another-office": (*MADRID, correction("b", office="JP") + " => entry-of-another-office"),
    "owner-not-entered": (filed(), correction("b", "c") + " => owner-not-entered"),
    "owner-unchanged": (filed(), correction("a") + " => owner-unchanged"),
    "frozen": (filed(), act("freeze"), correction("b") + " => frozen"),
    "title-settled": (
        filed(),
        sale("a", "c", ", ordered: yes", office="QP"),
        correction("b", "a") + " => title-settled",
    ),
    "division-not-corrected": (
        *MADRID,
        sale("a", "c", ", territory: [RU]", office="RU"),
        correction("b", "a") + " => division-not-corrected",
    ),
    "owner-not-named": (filed(), sale("a", "b", HALF), renaming("DE") + " => owner-not-named"),
    "not-owner": (filed(), renaming("DE", more=", holder: b") + " => not-owner"),
    "name-unchanged": (filed(), renaming("DE"), renaming("DE") + " => name-unchanged"),
    "renamed-centrally": (*MADRID, renaming("JP") + " => renamed-centrally"),
    "no-part-here": (filed(), renaming("IB") + " => no-part-here"),
    "life-cycle": (filed(), act("surrender"), renaming("DE") + " => life-cycle"),
}


@pytest.mark.sampled(3)
@pytest.mark.parametrize("reason", REFUSALS)
def test_a_request_is_refused_and_the_checker_notices_if_it_is_not(reason):
    Story(*REFUSALS[reason])
    scenario = load_story(REFUSALS[reason])
    events = []
    for event in execute_story(scenario):
        if isinstance(event, EntryExecuted) and event.reason == reason:
            events.append(replace(event, outcome="committed", reason="", changed=(event.signer,)))
            break
        events.append(event)

    alarms = "\n".join(find_alarms(scenario, events))
    assert any(
        pattern(f"observed.{checker}.taken", reason=reason).search(alarms)
        for checker in ("register-rules", "due-dates")
    )


def test_no_correction_reaches_behind_a_decision_on_the_title():
    claim = named("claim", act("challenge", "by: c, ground: title")), decided("claim", office="QP")
    Story(filed(), *claim, correction("b") + " => title-settled")


def test_a_division_is_corrected_by_the_office_of_the_entry_although_it_has_no_part_there():
    split = named("split", sale("a", "c", ", territory: [RU]", office="RU"))
    story = Story(*MADRID, split, correction("b", "a", right="m/2"), correction("b", "a"))
    assert story.shares() == story.shares("m/2") == {"b": 1}
    assert story.effects("RU")["split"] == ("no", "sale-struck-out")


def test_the_assignee_of_some_goods_is_corrected_in_the_division_alone():
    story = Story(filed(), sale("a", "c", ", part_of: [9]"), correction("b", right="m/2"))
    assert (story.shares(), story.shares("m/2")) == ({"a": 1}, {"b": 1})


# ---- names --------------------------------------------------------------------------------------


def test_a_request_at_wipo_reaches_the_designations_and_any_other_only_its_own_register():
    assert Story(*MADRID, renaming("IB")).names() == {"IB": "New Name", "JP": "New Name"}
    assert Story(*MADRID, renaming("DE"), renaming("RU", "Other")).names() == {"DE": "New Name", "RU": "Other"}


def test_without_wipo_a_designated_office_enters_the_name_itself():
    story = Story(filed(), act("extend", "to: [JP, RU]"), renaming("JP"), offices="[DE, JP, RU]")
    assert story.names() == {"JP": "New Name"}


def test_a_later_designation_has_the_name_of_the_international_register():
    later = act("extend", "to: [EM]"), act("extend", "to: [RU], route: direct")
    assert Story(filed(), act("extend", "to: [JP]"), renaming("DE"), *later).names().keys() == {"DE", "RU"}
    assert Story(filed(), renaming("DE"), *later).names().keys() == {"DE", "EM", "RU"}


@pytest.mark.slow
def test_a_change_of_name_changes_nothing_else_and_records_no_assignment():
    licence = act("license", "from: a, to: c, territory: [DE]")
    steps = (*MADRID, "jump: 1 day", licence, sale("a", "b", HALF), act("freeze"))
    before, after = Story(*steps), Story(*steps, renaming("RU", more=", holder: a"))
    right = after.registers.right("m")

    assert replace(right, name_changes=(), history=right.history[:-1]) == before.registers.right("m")
    assert (after.view().owners_in_law, after.effects("RU")) == (before.view().owners_in_law, before.effects("RU"))
    assert after.view().changed_names == (("RU", "a", "New Name"),)
    assert unpack_right(pack_right(right)) == right


def test_a_buyer_does_not_take_the_sellers_new_name():
    assert Story(filed(), renaming("DE"), sale("a", "b")).names() == {}


# ---- planted faults -----------------------------------------------------------------------------


def test_a_correction_that_lets_the_wrong_owners_sale_stand_is_noticed(monkeypatch):
    scenario = load_story((filed(), sale("a", "c", HALF), correction("b", "a")))
    correct = corrected_dealings.RecordedChain.correct

    def move_only_what_is_left(chain, acquisition, owner, *arguments):
        shares = chain.shares.copy()
        correct(chain, acquisition, owner, *arguments)
        shares[owner] = shares.pop(acquisition.party)
        chain.shares = shares

    monkeypatch.setattr(corrected_dealings.RecordedChain, "correct", move_only_what_is_left)
    assert "without the error" in find_alarms(scenario)[0]


def test_a_correction_that_changes_nothing_is_noticed(monkeypatch):
    monkeypatch.setattr(owner_correction, "_redistribute", lambda title, _: title)
    assert "without the error" in find_alarms(load_story((filed(), correction("b"))))[0]


@pytest.mark.parametrize("routes", [{"madrid", ""}, set()], ids=["reaches the basic mark", "reaches no designation"])
def test_a_wrong_reach_of_a_request_at_wipo_is_noticed(monkeypatch, routes):
    monkeypatch.setattr(name_changes, "_CENTRAL_ROUTES", routes)
    assert "new name" in find_alarms(load_story((*MADRID, renaming("IB"))))[0]


# ---- bytes and bad input ------------------------------------------------------------------------


def test_entries_without_the_new_fields_keep_their_bytes():
    for action, fields in ((Record("m"), [83, "m"]), (Correct("m", "", "", "", "x"), [79, "m", "", "", "", "x"])):
        assert encode_action(action)[1] == encode(fields)
        assert request_bytes(action) == len(encode(fields))


@pytest.mark.parametrize(
    ("step", "hint"),
    [
        (act("correct", "in_place_of: a"), "owner: ..."),
        (act("record", "holder: a"), "new_name: ..."),
    ],
)
def test_the_loader_says_what_a_step_lacks(step, hint):
    scenario, problems = parse(write_story((filed(), step)), "story")
    assert scenario is None
    assert hint in repr(problems)


@pytest.mark.parametrize(
    ("verb", "fields", "needed"),
    [
        ("correct", {"field": "owner", "value": "b", "in_place_of": "a"}, "field"),
        ("record", {"new_name": "New Name", "holder": "a"}, "new_name"),
    ],
)
def test_the_command_line_and_the_gateway_take_the_same_requests(verb, fields, needed):
    def parse_line(fields):
        return parse_action(verb, ("right=m", *(f"{key}={value}" for key, value in fields.items())))

    def parse_body(fields):
        return parse_act(verb, json.dumps({"right": "m", **fields}).encode(), ("DE",))

    incomplete = {key: value for key, value in fields.items() if key != needed}
    assert parse_line(fields) == parse_body(fields)
    with pytest.raises(UsageError, match=needed):
        parse_line(incomplete)
    with pytest.raises(Refusal):
        parse_body(incomplete)


# ---- what users are shown -----------------------------------------------------------------------

BOTH = (*MADRID, named("licence", act("license", "from: a, to: c, territory: [DE]")), correction("b"), renaming("IB"))


def test_node_show_and_the_gateway_give_the_names_the_correction_and_the_contested_licence():
    reply = RightTold(1, 9, date(2026, 1, 13), Story(*BOTH).view(), ())
    reply = msgspec.msgpack.decode(msgspec.msgpack.encode(reply), type=RightTold)
    shown = "\n".join(_describe_right(reply.view, reply))
    body = msgspec.to_builtins(gateway_answers.Right.from_reply(reply))

    assert "JP  has b under the new name New Name" in shown
    assert "DE  corrected the owner from a to b" in shown
    assert "the licence to c is contested" in shown
    assert body["owners"] == [{"party": "b", "share": "1/1", "new_names": {"IB": "New Name", "JP": "New Name"}}]
    assert list(body["contested_grants"]) == [{"sort": "licence", "holder": "c"}]


@pytest.mark.slow
def test_the_answers_the_export_and_a_certificate_agree(tmp_path):
    file = tmp_path / "story.ipchain.yaml"
    steps = (*BOTH, named("remark", act("correct")), named("proof", act("certify", office="JP")))
    expect = "expect:\n  - {id: wrong, at_end: {right: m, at_offices: [DE], holder_name: New Name}}\n"
    file.write_text(write_story(steps, more=expect), encoding="utf-8")
    result = ipchain.run(file)
    new, old = {"b": "New Name"}, {"b": "Firm B"}

    assert [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == ["wrong"]
    assert result.ask("holder_name", "m").value == {"m": {"DE": old, "IB": new, "JP": new, "RU": old}}
    assert "New Name" in result.ask("owner", "m").answer.en
    assert "changes no data" in {line.step: line.became.en for line in result.answer.steps}["remark"]

    (certificate,) = ipchain.certify(ipchain.load(file), right="m", out=tmp_path / "certificates")
    files = certificate.path.read_bytes(), certificate.keys_path.read_bytes()
    verification = verify_certificate(*files)
    example = runpy.run_path(str(ROOT / "examples/verify_certificate.py"))
    verdict, _, extract = example["verify"](*files)
    assert verdict == verification.verdict == "demonstration"
    assert ("JP", "b", "New Name") in extract.changed_names
    assert "New Name" in json.dumps(verification.as_json()["sections"])

    assert main(["export", str(result.save(tmp_path / "runs")), "--to", "st96", "--out", str(tmp_path / "xml")]) == 0
    has_new_name = {path.name[:2]: "New Name" in path.read_text("utf-8") for path in (tmp_path / "xml").rglob("*.xml")}
    assert has_new_name == {"DE": False, "IB": True, "JP": True, "RU": False}


@pytest.mark.slow
def test_the_answer_on_the_owner_calls_only_the_wrong_owners_pledge_contested(tmp_path):
    file = tmp_path / "story.ipchain.yaml"
    steps = (filed(), act("pledge", "from: a, to: d"), correction("b"), act("pledge", "from: b, to: e"))
    file.write_text(write_story(steps, offices="[DE, EM, JP]"), encoding="utf-8")
    answer = ipchain.run(file).ask("owner", "m").answer.en

    first, second = (wording("ask.burden-pledge", party=party, office="DPMA") for party in ("Firm D", "Firm E"))
    burdens = f"{wording('ask.contested-burden', burden=first)} and {second}"
    assert answer.endswith(wording("ask.subject-to", burdens=burdens) + ".")


@pytest.mark.slow
def test_a_linked_ledger_learns_of_the_correction_and_of_a_new_name(tmp_path):
    file = tmp_path / "story.ipchain.yaml"
    steps = (
        filed(),
        act("extend", "to: [JP], route: direct"),
        "at: 30 s, " + named("licence", act("license", "from: a, to: c, territory: [JP]", "JP")),
        "at: 45 s, " + correction("b"),
        "at: 60 s, " + renaming("JP"),
    )
    more = """\
ledgers: {west: {offices: [DE, EM]}, east: {offices: [JP, RU]}}
links: [{id: bridge, between: [west, east]}]
expect:
  - at_end: {right: m, at_offices: [DE], owner: b, holder_name: Firm B}
  - at_end: {right: m, at_offices: [JP], owner: b, holder_name: New Name}
  - legal_effect: {of: licence, unknown_in: [JP]}
"""
    file.write_text(write_story(steps, offices="[DE, EM, JP, RU]", more=more), encoding="utf-8")
    result = ipchain.run(file)

    result.assert_holds()
    assert result.ask("holder_name", "m").value == {"m": {"DE": {"b": "Firm B"}, "JP": {"b": "New Name"}}}


@pytest.mark.slow
def test_a_correction_by_a_key_thief_leaves_the_title_and_later_grants_contested(tmp_path):
    file = tmp_path / "story.ipchain.yaml"
    licence = named("licence", act("license", "from: b, to: c, territory: [DE]"))
    steps = (filed(), "at: 20 s, signed_by: thief, " + correction("b"), licence)
    theft = "faults:\n  - {at: 10 s, key: {office: DE, event: stolen}}\n"
    file.write_text(write_story(steps, offices="[DE, EM, JP]", more=theft), encoding="utf-8")
    result = ipchain.run(file)

    assert result.ask("owner", "m").value["m"]["in_law"] == {"DE": "contested"}
    assert result.ask("legal_effect", "licence").value == {"DE": "contested"}
