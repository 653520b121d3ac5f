"""A slice of `switches.py`: a hint is the answer that follows, and a planted mistake is found."""

import pytest

from ipchain.tools.workbench import hints as hints_module
from ipchain.tools.workbench.hints import HintBuilder
from tests.campaigns.switches import judged

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("name", ["asia-cut-off", "royalty-in-grace", "two-exclusive-licences"])
def test_each_hint_is_the_answer_of_the_thrown_text(name):
    hints = list(judged(name))

    assert [(hint.switch, wrong) for hint, wrong in hints if wrong] == []
    assert any(hint.differs for hint, _ in hints)


def test_a_hint_that_invents_a_changed_detail_is_found(monkeypatch):
    monkeypatch.setattr(hints_module, "describe_changed_details", lambda change_name, *_: change_name)

    assert any(wrong == "the answer is the same" for _, wrong in judged("asia-cut-off"))


def test_a_hint_that_did_not_throw_its_switch_is_found(monkeypatch):
    monkeypatch.setattr(HintBuilder, "list_off_after_toggle", lambda *_: [])

    assert any(wrong for _, wrong in judged("asia-cut-off"))
