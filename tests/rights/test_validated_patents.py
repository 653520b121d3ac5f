"""A granted European patent in its states. The ordinary stories with their sources are the cases `ep-*`."""

import pytest

import ipchain
from ipchain.api.export import table
from ipchain.cli.offices.showing import _describe_right
from ipchain.node.control_readings import build_right_reply
from ipchain.tools.gateway.answers import Right as GatewayRight
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

both_modes = pytest.mark.parametrize("registers", ["one-title", "separate"])


def step(day, verb, office, name="", **fields):
    fields = {key.removesuffix("_"): value for key, value in fields.items()}
    return {"at": day, **({"id": name} if name else {}), verb: {"right": "pump", "at_office": office, **fields}}


def sale(day, office, name="sale", to="Birch", **fields):
    return step(day, "assign", office, name, from_="Alder", to=to, **fields)


FILING = step("2026-02-10", "register", "EP", kind="patent", owner="Alder")
GRANT = step("2029-06-06", "grant", "EP")
VALIDATION = step("2029-07-10", "extend", "EP", "validation", to=["DE", "FR", "GB", "LT"])
VALIDATED = (FILING, GRANT, VALIDATION)


def run(*steps, until="2031-10-01", **keys):
    scenario = {
        "ipchain": 1,
        "title": "A European patent",
        "consensus": "hub",
        "offices": ["EP", "DE", "FR", "GB", "IT", "LT", "MT", "US"],
        "parties": ["Alder", "Birch", "Cedar"],
        "steps": [*steps, step(until, "query", "DE")],
        "expect": [{"always": "due-dates"}],
    }
    result = ipchain.run(scenario | keys, keep_messages=False)
    assert result.verdict == "holds", result
    return result


def statuses(result, **slots):
    return {office: status["is"] for office, status in result.ask("status", "pump", **slots).value.items()}


def effects(result, name="sale"):
    value = result.ask("legal_effect", name).value
    words = {"in-effect": "yes", "no-effect": "no", "unknown": "unknown"}
    return [words[value[office]] for office in ("DE", "FR", "GB", "LT")]


def owners(result):
    titles = result.ask("owner", "pump").value.values()
    in_law = {office: owners for title in titles for office, owners in title["in_law"].items()}
    return {office: owners if owners == "unknown" else " ".join(owners) for office, owners in in_law.items()}


def refusal(result, name):
    return result.ask("outcome", name).answer.en


def test_a_state_is_safe_from_opposition_when_the_epo_is():
    value = run(*VALIDATED).ask("settles", "pump").value
    assert set(value.values()) == {"2030-03-07"}
    assert set(run(*VALIDATED, until="2030-03-06").ask("settles", "pump").value.values()) == {"open"}


def test_a_state_that_nobody_named_is_not_known():
    result = run(*VALIDATED, step("2029-10-10", "extend", "EP", to=["IT"]))
    assert statuses(result) == dict.fromkeys(("DE", "FR", "GB", "LT"), "yes")
    assert wording("scope.european-patent") in result.ask("status", "pump").answer.en
    assert [statuses(result, at_office=office)[office] for office in ("IT", "MT")] == ["unknown", "unknown"]


def test_such_a_state_follows_the_epos_part_into_a_division():
    result = run(*VALIDATED, sale("2029-08-01", "EP", territory=["EP", "DE"]))
    assert statuses(result, at_office="IT") == {"IT": "unknown"}


@both_modes
@pytest.mark.parametrize(
    "steps",
    [
        (sale("2029-06-20", "EP"), VALIDATION),
        (VALIDATION, sale("2029-07-20", "EP")),
        (VALIDATION, sale("2029-07-20", "DE"), step("2029-07-25", "record", "EP")),
    ],
    ids=["before-validation", "at-the-epo", "recorded-there-later"],
)
def test_the_epos_recordal_leaves_unknown_only_what_a_recordal_would_change(steps, registers):
    result = run(FILING, GRANT, *steps, step("2029-08-01", "record", "FR"), registers=registers)
    assert effects(result) == ["yes", "yes", "unknown", "unknown"]
    assert owners(result) == {"DE": "Birch", "FR": "Birch", "GB": "Birch", "LT": "unknown"}


def test_a_second_buyer_does_not_prevail_over_one_that_the_epo_recorded():
    rival = sale("2029-08-20", "FR", "rival", to="Cedar")
    result = run(*VALIDATED, sale("2029-07-20", "EP"), rival, registers="separate")
    assert (effects(result)[:2], effects(result, "rival")[:2]) == (["yes", "unknown"], ["no", "unknown"])


@both_modes
def test_the_dealings_in_the_application_reach_every_state(registers):
    licence = step("2027-03-01", "license", "EP", "licence", from_="Alder", to="Cedar", territory=["EP"])
    resale = step("2029-08-01", "assign", "FR", from_="Birch", to="Alder", territory=["FR"])
    result = run(FILING, licence, sale("2027-06-21", "EP"), GRANT, VALIDATION, resale, registers=registers)
    assert effects(result, "licence") == ["unknown"] * 4
    assert owners(result) == {"DE": "Birch", "FR": "Alder", "GB": "Birch", "LT": "Birch"}
    assert result.ask("licensees", "pump", at_office="FR").value == "unknown"


@pytest.mark.parametrize(("is_exclusive", "effect"), [(True, "unknown"), (False, "in-effect")])
def test_an_exclusive_licence_of_the_application_may_exclude_a_later_one(is_exclusive, effect):
    first = step("2027-03-01", "license", "EP", from_="Alder", to="Cedar", territory=["EP"], exclusive=is_exclusive)
    second = step("2029-08-01", "license", "FR", "second", from_="Alder", to="Birch", territory=["FR"])
    assert run(FILING, first, GRANT, VALIDATION, second).ask("legal_effect", "second").value == {"FR": effect}


@both_modes
def test_a_sale_that_one_state_records(registers):
    result = run(*VALIDATED, sale("2031-05-06", "GB"), registers=registers)
    assert effects(result) == ["yes", "no", "yes", "no"]
    assert owners(result) == {"DE": "Birch", "FR": "Birch", "GB": "Birch", "LT": "Alder"}


def test_the_epo_only_granted_the_patent_and_lacks_a_later_sale_in_every_output():
    result = run(*VALIDATED, sale("2031-05-06", "GB"))
    rows = {row["office"]: row for row in table(result, "rights")}
    state = result.at(result.ended_at_us).office("DE").state
    reply = build_right_reply(0, state._state, 0, rows["EP"]["right"], state.legal_date)
    expected = {"EP": "granted", "DE": "in-force", "FR": "in-force", "GB": "in-force", "LT": "in-force"}

    assert {office for office, row in rows.items() if row["unrecorded"]} == {"EP", "DE", "FR", "LT"}
    assert {office: row["state"] for office, row in rows.items()} == expected
    assert result.right(reply.view.right).statuses == expected
    assert {row["register"]: row["status"] for row in state.rights} == expected
    assert {entry.office: entry.state for entry in GatewayRight.from_reply(reply).registers} == expected
    assert any(line.startswith("  EP  granted") and "paid" not in line for line in _describe_right(reply.view, reply))


@pytest.mark.parametrize(
    "end",
    [
        (
            step("2030-01-15", "oppose", "EP", "attack", by="Cedar"),
            {"at": "2031-06-03", "decide": {"challenge": "attack", "at_office": "EP", "upheld": True}},
        ),
        (step("2031-06-03", "surrender", "EP"),),
    ],
    ids=["opposition", "request"],
)
def test_a_revocation_shows_everywhere_also_in_a_state_that_was_sold(end):
    certificate = step("2029-08-04", "certify", "FR", "certificate", goods="batch", to="Cedar")
    check = {"at": "2031-07-01", "id": "check", "verify": {"certificate_of": "certificate", "at_office": "GB"}}
    query = step("2031-07-02", "query", "FR", "query")
    result = run(*VALIDATED, sale("2029-08-01", "FR", territory=["FR"]), certificate, *end, check, query)

    assert statuses(result) == dict.fromkeys(("DE", "FR", "GB", "LT"), "no")
    assert statuses(result, at_office="EP") == {"EP": "no"}
    assert "out of date" in result.ask("outcome", "check").answer.en
    assert "in force" not in result.answer.steps[-2].became.en
    rows = table(result, "rights")
    assert {(row["state"], row["ended"]) for row in rows} == {("ceased", "2026-02-10")}
    assert len(rows) == 5


@both_modes
def test_a_revocation_needs_the_owner_of_a_state_where_the_patent_has_ended(registers):
    requests = [
        step("2031-06-03", "surrender", "EP", "seller", by="Alder"),
        step("2031-06-04", "surrender", "EP", "buyer", by="Birch"),
        step("2031-06-05", "surrender", "EP", "both", by="Birch", consent=["Alder"]),
    ]
    sold_and_ended = (sale("2030-08-01", "FR", territory=["FR"]), step("2030-09-02", "surrender", "FR"))
    result = run(*VALIDATED, *sold_and_ended, *requests, registers=registers)
    assert [result.ask("outcome", name).value for name in ("seller", "buyer", "both")] == ["no", "no", "yes"]
    assert "'consent'" in refusal(result, "seller")


@pytest.mark.parametrize(
    ("day", "opposition", "is_asked"),
    [
        ("2030-03-06", (), True),
        ("2030-03-07", (), False),
        ("2031-01-10", (step("2030-01-15", "oppose", "EP", "attack", by="Cedar"),), True),
        (
            "2031-01-10",
            (
                step("2030-01-15", "oppose", "EP", "attack", by="Cedar"),
                {"at": "2030-12-03", "decide": {"challenge": "attack", "at_office": "EP", "upheld": False}},
            ),
            False,
        ),
        ("2031-01-10", (step("2030-06-14", "oppose", "EP", "late", by="Cedar"),), False),
        (
            "2031-01-10",
            (
                step("2030-01-15", "oppose", "EP", "attack", by="Cedar"),
                step("2030-01-16", "oppose", "EP", "other", by="Birch"),
                {"at": "2030-12-03", "decide": {"challenge": "attack", "at_office": "EP", "withdrawn": True}},
            ),
            True,
        ),
    ],
)
def test_the_epo_is_asked_to_record_a_sale_only_while_it_can(day, opposition, is_asked):
    result = run(*VALIDATED, *opposition, sale(day, "DE", signed="2030-03-01"), recordal="each-office")
    assert result.metrics["holder_requests"].detail["assign"] == 4 + is_asked
    assert not is_asked or result.ask("outcome", "sale-at-EP").value == "yes"
    assert "EP" not in result.metrics["effective_share"].detail


@pytest.mark.parametrize("territory", [{}, {"territory": ["DE", "FR", "GB", "LT"]}], ids=["whole", "by-states"])
def test_the_seller_of_all_states_keeps_nothing_at_the_epo(territory):
    result = run(*VALIDATED, sale("2031-05-06", "DE", **territory), recordal="each-office")
    assert not result.ask("portfolio", "Alder").portfolio
    assert "Alder" not in result.ask("owner", "pump").answer.en
    history = result.right("pump")._life
    assert "Alder" not in (history.part_owner_names or history.owner_names).en
    assert "EPO" not in result.answer.steps[-1].became.en
    assert {row["office"]: row["state"] for row in table(result, "rights")}["EP"] == "granted"
    assert statuses(result, at_office="EP") == dict.fromkeys(("DE", "FR", "GB", "LT", "EP"), "yes")


def test_a_patent_that_has_ended_in_its_states_is_not_known_at_the_epo():
    result = run(*VALIDATED, *(step("2031-05-06", "surrender", office) for office in ("DE", "FR", "GB", "LT")))
    assert statuses(result, at_office="EP") == dict.fromkeys(("DE", "FR", "GB", "LT"), "no") | {"EP": "unknown"}
    assert not result.ask("portfolio", "Alder").portfolio
    assert [row["office"] for row in table(result, "rights") if row["not_known"]] == ["EP"]


def test_a_fee_that_is_overdue_at_the_grant_does_not_end_the_patent_at_the_epo():
    filing = step("2026-02-10", "register", "EP", kind="patent", owner="Alder", fees="played")
    result = run(
        filing, step("2028-05-10", "grant", "EP"), step("2028-06-12", "extend", "EP", to=["GB"]), until="2029-01-10"
    )
    assert statuses(result, at_office="EP") == {"GB": "yes", "EP": "yes"}


def test_a_revoked_patent_is_not_called_surrendered():
    """A surrender ends a patent from that day; a revocation voids it from the outset (EPC Art. 68)."""
    surrender = step("2030-06-03", "surrender", "FR")
    revocation = step("2031-06-03", "surrender", "EP")
    before = run(*VALIDATED, surrender)
    after = run(*VALIDATED, surrender, revocation)

    assert "was surrendered" in before.ask("status", "pump", at_office="FR").answer.en
    for office in ("EP", "DE", "FR"):
        answer = after.ask("status", "pump", at_office=office).answer.en
        assert "10 February 2026" in answer
        assert "surrendered" not in answer


def test_a_pct_application_lasts_twenty_years_from_its_international_filing():
    filing = step("2026-02-10", "register", "US", kind="patent", owner="Alder")
    result = run(filing, step("2028-06-12", "extend", "US", to=["EP"]), GRANT, VALIDATION)
    days = {office: status["day"] for office, status in result.ask("status", "pump").value.items()}
    assert (days["DE"], days["FR"], days["GB"]) == ("2046-02-10", "2046-02-10", "2046-02-09")


@pytest.mark.parametrize(("granted_on", "status"), [("2029-02-09", "no"), ("2029-02-20", "yes")])
def test_a_state_owes_no_fee_for_the_year_of_the_grant(granted_on, status):
    filing = step("2026-02-10", "register", "EP", kind="patent", owner="Alder", fees="played")
    fee = step("2028-02-14", "pay", "EP", for_="annual-fee")
    validation = step("2029-02-22", "extend", "EP", to=["DE"])
    result = run(filing, fee, step(granted_on, "grant", "EP"), validation, until="2030-01-10")
    assert statuses(result) == {"DE": status}


@both_modes
def test_the_owner_is_subject_to_a_pledge_that_binds_without_recordal(registers):
    """A German pledge needs no recordal (BGB § 1273), and a French one does (CPI Art. L. 613-9)."""
    late_pledges = [
        step("2030-09-02", "pledge", office, from_="Alder", to="Cedar", signed="2030-04-15") for office in ("DE", "FR")
    ]
    sales = [sale("2030-06-17", office, f"sale-{office.lower()}", contract="sale") for office in ("DE", "FR")]
    result = run(*VALIDATED, *sales, *late_pledges, registers=registers)

    pledge = wording("ask.burden-pledge", party="Cedar", office="DPMA")
    burden = wording("ask.subject-to", burdens=wording("ask.unrecorded-burden", burden=pledge))
    assert burden in result.ask("owner", "pump", at_office="DE").answer.en
    assert "Cedar" not in result.ask("owner", "pump", at_office="FR").answer.en


def test_each_refusal_names_its_remedy():
    result = run(
        FILING,
        step("2027-01-11", "extend", "EP", "early", to=["DE"], route="validation"),
        GRANT,
        VALIDATION,
        step("2029-07-11", "extend", "EP", "malta", to=["MT"]),
        step("2029-08-01", "oppose", "DE", "opposition", by="Birch"),
        step("2029-10-10", "extend", "EP", "late", to=["IT"]),
    )
    assert "after its grant" in refusal(result, "early")
    assert "'assume' its 'validation.within'" in refusal(result, "malta")
    assert "'at_office: EP'" in refusal(result, "opposition")
    assert "6 September 2029" in refusal(result, "late")


def test_a_state_with_the_first_filing_needs_a_second_right():
    filing = step("2026-02-10", "register", "DE", kind="patent", owner="Alder")
    result = run(filing, step("2027-01-11", "extend", "DE", to=["EP"]), GRANT, VALIDATION)
    assert "'priority_of'" in refusal(result, "validation")


def test_a_second_validation_neither_revives_a_patent_nor_doubles_a_sold_one():
    again = [step("2029-09-03", "extend", "EP", office, to=[office]) for office in ("FR", "GB")]
    result = run(*VALIDATED, sale("2029-08-01", "FR", territory=["FR"]), step("2029-08-02", "surrender", "GB"), *again)
    assert [result.ask("outcome", office).value for office in ("FR", "GB")] == ["no", "no"]
    assert (statuses(result)["GB"], owners(result)["FR"]) == ("no", "Birch")


def test_an_office_outside_the_epc_enters_its_national_phase_in_the_same_request():
    result = run(FILING, step("2027-06-07", "grant", "EP"), step("2027-07-12", "extend", "EP", to=["DE", "US"]))
    assert {row["office"]: row["route"] for row in table(result, "rights")} == {
        "EP": "",
        "DE": "validation",
        "US": "pct",
    }


def test_an_absent_epo_may_hide_a_revocation():
    proposal = {
        "at": "2029-08-01",
        "id": "out",
        "propose": {"at_office": "DE", "decision": "expel-office", "office": "EP"},
    }
    ballots = {"vote": {"proposal": "out", "ballots": dict.fromkeys(("DE", "FR", "GB", "IT", "LT", "MT", "US"), "yes")}}
    result = run(*VALIDATED, proposal, ballots, consensus="raft")
    assert statuses(result, at_office="FR") == {"FR": "unknown"}
    assert statuses(result, at_office="FR", as_of="2029-07-20") == {"FR": "yes"}


@pytest.mark.parametrize("registers", ["one-title", "cross-checked"])
def test_a_state_may_be_assumed_to_take_the_epos_entry_as_its_own(registers):
    assumption = {"all": {"ledger.counts_as_recordal": "yes"}}
    result = run(*VALIDATED, sale("2029-07-20", "EP"), assume=assumption, registers=registers)
    assert set(owners(result).values()) == {"Birch"}


@both_modes
@pytest.mark.parametrize(
    "dealing",
    [
        step("2029-08-01", "license", "EP", "deal", from_="Alder", to="Cedar", territory=["EP"]),
        step("2029-08-01", "license", "FR", "deal", from_="Alder", to="Cedar", territory=["EP"]),
        step("2029-08-01", "pledge", "EP", "deal", from_="Alder", to="Cedar"),
    ],
    ids=["licence-at-the-epo", "licence-in-a-state", "pledge"],
)
def test_a_licence_or_pledge_after_the_grant_must_name_its_states(dealing, registers):
    result = run(*VALIDATED, dealing, registers=registers)
    assert effects(result, "deal") == ["unknown"] * 4
    assert "name the states" in result.ask("legal_effect", "deal").answer.en


def test_a_sale_that_the_epo_processes_across_the_grant_has_an_answer_in_every_state():
    offices = {"EP": {"recordal_time": "3 months"}, "DE": {}, "FR": {}, "GB": {}, "LT": {}}
    result = run(FILING, sale("2029-05-20", "EP"), GRANT, VALIDATION, offices=offices, registers="separate")
    assert effects(result)[1:] == ["unknown"] * 3


def test_a_new_name_in_one_state_does_not_reach_a_later_validation():
    renaming = step("2029-07-20", "record", "FR", new_name="Alder Group")
    result = run(*VALIDATED, renaming, step("2029-08-01", "extend", "EP", to=["IT"]))
    assert [row["office"] for row in table(result, "rights") if row["owners"] == "Alder Group"] == ["FR"]


@pytest.fixture
def run_imported(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "ep.csv").write_text(
        "number,kind,owner,status,filing date,registration date,territory\n"
        "EP100,patent,Alder,granted,2020-02-10,2025-12-03,DE;FR\n"
    )

    def run_steps(*steps, **keys):
        scenario = {"ipchain": 1, "offices": ["EP", "DE", "FR", "LT"], "parties": ["Alder", "Birch"], "steps": [*steps]}
        result = ipchain.run(scenario | {"holdings": {"EP": {"files": "ep.csv"}}} | keys)
        assert result.verdict == "holds", result
        return result

    return run_steps


def test_a_revocation_reaches_the_states_that_an_import_names(run_imported):
    opposition = step("2026-02-02", "oppose", "DE", "opposition", right="EP100", by="Birch")
    result = run_imported(opposition, step("2026-02-03", "surrender", "EP", right="EP100"))
    assert [row["state"] for row in table(result, "rights")] == ["ceased"] * 3
    assert "'at_office: EP'" in refusal(result, "opposition")


@both_modes
def test_an_imported_patent_is_sold_at_the_epo_before_a_further_validation(run_imported, registers):
    result = run_imported(
        sale("2026-01-12", "EP", right="EP100"),
        step("2026-01-20", "extend", "EP", right="EP100", to=["LT"]),
        step("2026-02-02", "record", "LT", right="EP100"),
        registers=registers,
    )
    assert result.ask("legal_effect", "sale").value == {"DE": "in-effect", "FR": "unknown", "LT": "in-effect"}
