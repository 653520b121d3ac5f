"""A slice of `switches.py`: a hint is the answer that follows, and a planted mistake is found."""

import pytest

from ipchain.tools.workbench import hints as hints_module
from ipchain.tools.workbench.hints import HintBuilder
from tests.campaigns.switches import judged

pytestmark = pytest.mark.slow

SALE = """\
ipchain: 1
title: A sale while an office is down
offices: [EM, JP, DE]
parties: {ann: {name: Ann, home: EM}, bob: {name: Bob, home: EM}}
duration: 20 s
steps:
  - {id: filing, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, words: KEEL}}
  - {id: sale, assign: {right: mark, at_office: EM, from: ann, to: bob}}
faults: [{id: outage, at: 1 s, crash: DE, for: 5 s}]
ask: {owner: mark}
"""
SHIPPED = ("asia-cut-off", "royalty-in-grace", "two-exclusive-licences")


@pytest.fixture(autouse=True)
def _sale_in_working_folder(tmp_path, monkeypatch):
    (tmp_path / "sale.ipchain.yaml").write_text(SALE, encoding="utf-8")
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("name", ["sale", *(pytest.param(name, marks=pytest.mark.broad) for name in SHIPPED)])
def test_each_hint_is_the_answer_of_the_thrown_text(name):
    hints = list(judged(name))

    assert [(hint.switch, wrong) for hint, wrong in hints if wrong] == []
    assert any(hint.differs for hint, _ in hints)


def test_a_hint_that_invents_a_changed_detail_is_found(monkeypatch):
    monkeypatch.setattr(hints_module, "describe_changed_details", lambda change_name, *_: change_name)

    assert any(wrong == "the answer is the same" for _, wrong in judged("sale"))


def test_a_hint_that_did_not_throw_its_switch_is_found(monkeypatch):
    monkeypatch.setattr(HintBuilder, "list_off_after_toggle", lambda *_: [])

    assert any(wrong for _, wrong in judged("sale"))
