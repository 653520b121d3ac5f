"""docs/reference/certificate-format.md, its test vectors and its example verifier say what `ipchain verify` says."""

import json
import re
import subprocess
import sys
from hashlib import sha256
from types import SimpleNamespace

import pytest
from msgpack import packb
from msgspec.structs import replace

from ipchain.cli.app import main
from ipchain.interop import extract_check
from ipchain.interop.certificate_file import format_certificate
from ipchain.interop.consortium_keys import format_keys_file
from ipchain.interop.extract_validity import ENDED_STATES, collect_states
from ipchain.interop.packets import VERBS as LINK_VERBS
from ipchain.office import certifier
from ipchain.report.verification import CERTIFICATE_FIELD_NAMES, verify_certificate
from ipchain.rights.actions import ALL_VERBS
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import Kind, collect_regions
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.loader import parse
from tests.campaigns.damaged_certificates import (
    DIVISION_CASES,
    EXAMPLE,
    Copy,
    answer_of_example,
    compare,
    copies,
    example,
    files_of,
    files_of_byte_case,
    vectors,
)
from tests.campaigns.honest_extracts import (
    check_extracts,
    draw_divided_scenarios,
    draw_scenarios,
    find_reason_of_example,
)
from tests.maintenance.certificate_vectors import filing, of_divisions, of_wipo, only, story
from tests.support.paths import ROOT

PAGE = EXAMPLE.parents[1] / "docs" / "reference" / "certificate-format.md"
CASES = {one["name"]: one for one in vectors()["cases"]}
BYTE_CASES = {case["name"]: case for case in vectors()["byte_cases"]}
WITHOUT_IPCHAIN = "import runpy, sys; sys.modules['ipchain'] = None; runpy.run_path(sys.argv.pop(1), {}, '__main__')"


def list_fields(act):
    return [CERTIFICATE_FIELD_NAMES.get(name, name) for name in act.__struct_fields__]


def act_rows():
    for verb, act in ALL_VERBS.items():
        yield f"| `{verb}` | {act.__struct_config__.tag} | {', '.join(list_fields(act))} |"


def written(case, folder):
    paths = [folder / "certificate.txt", folder / "keys.json"]
    for path, content in zip(paths, files_of(case), strict=True):
        path.write_bytes(content)
    return paths


def steps_of_pbft():
    _, certificate = example.read_certificate(CASES["pbft"]["certificate"].encode())
    header, proof, block = certificate.header, certificate.proof, example.digest(certificate.header)
    return {
        "body": certificate.entry.body,
        "leaf": sha256(b"\0" + certificate.entry.body).digest(),
        "root": header.root,
        "batch": header.batch,
        "block": block,
        "before a vote": packb(["ipchain", 1, "pbft", "test-vectors"]),
        "vote": packb(["commit", proof.view, proof.height, proof.batch]),
        "voucher": packb([block, certificate.place]),
    }


@pytest.mark.sampled(224)
@pytest.mark.parametrize("name", CASES)
def test_both_verifiers_give_the_answer_of_a_vector(name):
    case = CASES[name]
    found = verify_certificate(*files_of(case))

    assert (found.verdict, found.reason) == answer_of_example(*files_of(case)) == (case["verdict"], case["reason"])
    assert found.text("zh") != found.text("en")


@pytest.mark.parametrize(("name", "division"), [("act: division-2", "division/2"), ("act: awarded goods", "mark/2")])
def test_the_name_of_a_division_is_not_called_genuine(name, division, tmp_path, capsys):
    headline = verify_certificate(*files_of(CASES[name])).headline
    example.main(written(CASES[name], tmp_path))

    assert (headline.key, division in str(headline), "Genuine" in str(headline)) == ("of-division", True, False)
    assert f"Not proven: that '{division}'" in capsys.readouterr().out


@pytest.mark.sampled(4)
@pytest.mark.parametrize("name", BYTE_CASES)
def test_both_verifiers_give_the_answer_of_a_byte_vector(name):
    case = BYTE_CASES[name]
    files = files_of_byte_case(case)
    verification = verify_certificate(*files)

    assert (verification.verdict, verification.reason) == answer_of_example(*files) == (case["verdict"], case["reason"])


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("name", "is_name_proven", "exit_codes"),
    [
        ("act: division", True, [0, 0]),
        ("act: import", True, [0, 0]),
        ("release 0.2.0: raft", True, [0, 0]),
        ("act: division-2", False, [0, 3]),
        ("act: awarded goods", False, [0, 3]),
        ("a run: 'take' of a link", False, [0, 3]),
        ("extract-contradicts-entry: shares of 0/0", None, [1, 1]),
    ],
)
def test_strict_verification_needs_an_entry_that_names_the_right(name, is_name_proven, exit_codes, tmp_path, capsys):
    certificate, keys = map(str, written(CASES[name], tmp_path))
    main(["verify", certificate, "--keys", keys, "--json"])

    assert json.loads(capsys.readouterr().out).get("is_name_proven") is is_name_proven
    assert [main(["verify", certificate, "--keys", keys, *flags]) for flags in ([], ["--strict"])] == exit_codes
    assert [example.main([*flags, certificate, keys]) for flags in ([], ["--strict"])] == exit_codes


@pytest.mark.parametrize(
    ("name", "has_classes"),
    [
        ("act: division", True),
        ("act: division-2", True),
        ("consistent counterpart: a renewal", True),
        ("consistent counterpart: a surrendered patent", False),
    ],
)
def test_the_certificate_of_a_mark_says_that_it_does_not_prove_the_classes(name, has_classes, tmp_path, capsys):
    verification = verify_certificate(*files_of(CASES[name]))
    example.main(written(CASES[name], tmp_path))

    assert ("Which classes" in verification.text().partition("What it does not prove")[2]) == has_classes
    assert ("哪些商品和服务类别" in verification.text("zh").partition("不能证明的事项")[2]) == has_classes
    assert ("Not proven: which classes" in capsys.readouterr().out) == has_classes


@pytest.mark.slow
@pytest.mark.parametrize("registers", ["one-title", "separate"])
@pytest.mark.parametrize(("right", "issuer", "forged_owner"), [("mark", "EM", "bob"), ("mark/2", "JP", "ann")])
def test_neither_half_of_a_territorial_sale_belongs_to_the_other_party_in_a_run(registers, right, issuer, forged_owner):
    steps = [
        f"at: 1 s, {filing('mark')}",
        "extend: {right: mark, at_office: EM, to: [JP, US], route: direct}",
        "jump: 2 years",
        "assign: {right: mark, at_office: JP, from: ann, to: bob, territory: [JP]}",
    ]
    scenario = story("raft", steps, f"registers: {registers}\n")
    sale, _ = only(scenario, "mark/2", "JP")
    honest = replace(sale, extract=only(scenario, right, issuer)[0].extract)
    forged = replace(honest, extract=replace(honest.extract, owners=((forged_owner, 1, 1),)))

    for find_reason in (extract_check.find_contradiction, find_reason_of_example):
        assert [find_reason(file, of_a_run=True) for file in (honest, forged)] == ["", extract_check.CONTRADICTED]


def test_a_false_name_for_a_division_is_not_proven():
    text, keys = files_of(CASES["act: division-2"])
    copy = Copy(text)
    copy.put(("file", 4, 3), "division/3")
    copy.sign_as_issuer(copy.newest_secrets(json.loads(keys), vectors()["secret_keys"]))
    verification = verify_certificate(copy.text(), keys)

    assert (verification.verdict, verification.is_name_proven) == ("genuine", False)


@pytest.mark.parametrize(
    ("name", "missing", "words"),
    [
        ("outcome-not-proven", {"votes": 1, "offices": ["AU", "JP", "US"]}, "1 more member from among AU, JP and US"),
        ("tendermint, weights, light vouchers", {"votes": 1, "offices": ["EM", "JP"]}, "1 more vote from among EM"),
    ],
)
def test_an_incomplete_certificate_says_which_vouchers_it_lacks(name, missing, words):
    result = verify_certificate(*files_of(CASES[name])).as_json()

    assert result["missing_vouchers"] == missing
    assert words in result["headline"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("seed", range(4))
def test_no_honest_extract_of_a_random_scenario_is_refused(seed):
    for scenario in draw_scenarios(seed):
        counts, refused = check_extracts(scenario)
        assert (counts.total() > 0, refused) == (True, [])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("variant", range(6))
@pytest.mark.parametrize("seed", [49, 50])
def test_no_office_issues_a_refused_certificate_of_a_division(seed, variant):
    counts, refused = check_extracts(list(draw_divided_scenarios(seed))[variant])

    assert (counts["assign"] > 0, refused) == (True, [])


@pytest.mark.slow
def test_an_issuer_that_names_no_other_division_is_found(monkeypatch):
    monkeypatch.setattr(certifier, "find_other_division", lambda *_: "")

    assert check_extracts(next(draw_divided_scenarios(49)))[1]


@pytest.mark.slow
def test_offices_still_issue_the_vectors_without_a_status_at_the_office_of_the_entry():
    for name, certificate, keys, answer in (*of_divisions(), *of_wipo()):
        files = (format_certificate(certificate), format_keys_file(keys))
        verification = verify_certificate(*files)

        assert (verification.verdict, verification.reason) == answer_of_example(*files) == answer, name
        assert hasattr(certificate.extract, "other_division") == name.startswith(DIVISION_CASES), name


@pytest.mark.parametrize(
    ("name", "headline", "other_division", "is_name_proven"),
    [
        ("licence", "of-division", "mark", False),
        ("sale", "genuine", "mark/2", True),
        ("a run's parent", "of-relative", "mark/2", False),
    ],
)
def test_the_other_division_is_only_the_word_of_the_issuer(name, headline, other_division, is_name_proven):
    verification = verify_certificate(*files_of(CASES[f"{DIVISION_CASES}: {name}"]))
    _, (_, extract_sentences), *_ = verification.sections

    assert (verification.headline.key, verification.is_name_proven) == (headline, is_name_proven)
    assert verification.facts["word_of_issuer"]["other_division"] == other_division
    assert "other-division" in [sentence.key for sentence in extract_sentences]


@pytest.mark.slow
def test_the_page_and_both_verifiers_know_the_states_of_every_regional_office():
    offices = [path.stem for path in ROOT.glob("nodes/offices/??.yaml")]
    regions = collect_regions(load_profiles_under(NEWEST_EDITION, offices).values())

    assert regions == {"EM": extract_check.EU_STATES} == {"EM": set(example.EU_STATES.split())}
    assert example.EU_STATES in PAGE.read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["work", "secret"])
def test_no_honest_extract_of_an_office_whose_law_is_unknown_is_refused(kind):
    subject = {"at_office": "VN", "right": "item"}
    steps = [
        {"id": "file", "at": "2 s", "register": {**subject, "kind": kind, "owner": "ann"}},
        {"id": "oppose", "at": "4 s", "oppose": {**subject, "by": "bob"}},
        {"id": "decide", "at": "6 s", "decide": {**subject, "upheld": "yes"}},
    ]
    fields = {"title": "Unknown law", "offices": ["EM", "JP", "VN"], "consensus": "raft", "duration": "10 s"}
    parties = {"ann": {"name": "Ann"}, "bob": {"name": "Bob"}}
    text = json.dumps({"ipchain": 1, **fields, "parties": parties, "steps": steps}, indent=1)
    scenario, problems = parse(text, "unknown-law.ipchain.yaml")
    assert scenario is not None, problems
    counts, refused = check_extracts(scenario)

    assert (set(counts), refused) == ({"register", "oppose", "decide"}, [])


@pytest.mark.slow
def test_a_rule_that_refuses_honest_extracts_is_found(monkeypatch):
    monkeypatch.setattr(extract_check, "is_possible_extract", lambda extract, **_: len(extract.statuses) == 1)
    assert any(check_extracts(scenario)[1] for scenario in draw_scenarios(0))


def test_the_page_and_the_example_know_every_kind_and_state():
    page = PAGE.read_text(encoding="utf-8")
    rows = ["| " + " | ".join(f"`{'`, `'.join(cell.split())}`" for cell in row) + " |" for row in example.LIFE_CYCLES]

    assert {kind.value: collect_states(kind) for kind in Kind} == example.STATES
    assert example.ENDED == ENDED_STATES
    assert [row for row in rows if row not in page] == []


def test_a_voucher_that_does_not_count_is_not_named():
    found = verify_certificate(*files_of(CASES["a spare voucher under a key that was stolen"]))

    assert found.facts["vouched_by"] == ["AU", "EM"]
    assert "JP" not in next(one for one in found.sections[0][1] if one.key == "took-effect").text("en")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    "name", ["pbft", "release 0.2.0: raft", "voucher-wrong", "no-certificate", "outcome-not-proven"]
)
def test_the_example_runs_without_ipchain_and_exits_like_it(name, tmp_path):
    paths = written(CASES[name], tmp_path)
    command = [sys.executable, "-c", WITHOUT_IPCHAIN, EXAMPLE, *paths]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert (done.stdout.partition(":")[0], done.stderr) == (CASES[name]["verdict"], "")
    assert done.returncode == main(["verify", str(paths[0]), "--keys", str(paths[1])])


@pytest.mark.slow
def test_the_verifiers_agree_on_damaged_copies():
    answers, wrong = compare(600)

    assert wrong == []
    assert len({answer for damage, answer in answers if damage.startswith("signed_by")}) >= 12, "every check is reached"


@pytest.mark.slow
def test_the_verifiers_agree_on_damaged_copies_across_divisions():
    answers, wrong = compare(300, prefix=DIVISION_CASES)

    assert wrong == []
    assert {extract_check.OTHER_RIGHT, extract_check.CONTRADICTED} <= {answer for _, answer in answers}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "fault"),
    [
        ("need(extract.height >= header.height, CONTRADICTED)", "pass"),
        ("and is_chain(proof.turns, height, batch)", ""),
        ("if packb(value) == data:", "if True:"),
    ],
)
def test_a_fault_in_the_example_is_found(rule, fault):
    source, names = EXAMPLE.read_text(encoding="utf-8"), {"__name__": __name__}
    assert source.count(rule) == 1
    exec(source.replace(rule, fault), names)
    faulty = SimpleNamespace(**names)

    assert any(
        answer_of_example(text, keys, faulty)[0] != verify_certificate(text, keys).verdict
        for _, _, text, keys in copies(5_000, 0)
    )


def test_the_page_and_the_example_know_every_act():
    page = PAGE.read_text(encoding="utf-8")

    assert [row for row in act_rows() if row not in page] == []
    assert {verb: act.__struct_config__.tag for verb, act in ALL_VERBS.items()} == example.TAGS
    assert all(" ".join(list_fields(ALL_VERBS[verb])).startswith(read) for verb, read in example.FIELDS.items())
    assert set(LINK_VERBS) == example.LINK_VERBS == {verb for verb in LINK_VERBS if f"`{verb}`" in page}


def test_the_page_has_the_bytes_the_reasons_and_the_number_of_the_vectors():
    page = PAGE.read_text(encoding="utf-8")
    shown = dict(re.findall(r"^([a-z ]+?)  +([0-9a-f]{32,})$", page, re.MULTILINE))

    assert shown == {name: value.hex() for name, value in steps_of_pbft().items()}
    reasons = {case["reason"] for case in (CASES | BYTE_CASES).values()} - {""}
    assert [reason for reason in reasons if f"`{reason}`" not in page] == []
    assert f" {len(CASES)} `cases`" in page
    assert f" {len(BYTE_CASES)} `byte_cases`" in page


@pytest.mark.slow
@pytest.mark.parametrize("more", ["", "confidential: {to: [EM], text: the price}, "], ids=["open", "confidential"])
def test_both_verifiers_accept_the_certificate_of_a_processed_recordal(more):
    scenario, _ = parse(
        "ipchain: 1\ntitle: Processed\noffices: {EM: {recordal_time: 60 days}, JP: {}, US: {}}\n"
        "parties: [Ann, Bob]\nsteps:\n"
        "  - {at: 2026-01-05, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}\n"
        f"  - {{at: 2026-09-01, {more}assign: {{right: nova, at_office: EM, from: Ann, to: Bob}}}}\n",
        "processed",
    )
    certificate, keys = only(scenario, "nova")
    files = (format_certificate(certificate), format_keys_file(keys))
    verification = verify_certificate(*files)

    assert (verification.verdict, verification.reason) == answer_of_example(*files) == ("genuine", "")
