"""The tasks of a first user: with the mouse at a desk, and by keyboard alone at the width of a phone."""

import pytest

from tests.support.workbench.checks import accessibility_findings, is_wider_than_the_screen
from tests.support.workbench.tasks import TASKS, change_the_buyer, give_a_step_its_day
from tests.support.workbench.users import DESK, PHONE, Keyboard, Mouse, resize

BY_MOUSE_IN_CI = (give_a_step_its_day,)
BY_KEYBOARD_IN_CI = (change_the_buyer,)
"""The other files show what the further tasks use. The release check has every task in both ways."""


def list_cases():
    for task in TASKS:
        marks = () if task in BY_MOUSE_IN_CI else pytest.mark.broad
        yield pytest.param(task, Mouse, DESK, id=f"mouse-{task.__name__}", marks=marks)
    for task in TASKS:
        marks = () if task in BY_KEYBOARD_IN_CI else pytest.mark.broad
        yield pytest.param(task, Keyboard, PHONE, id=f"keyboard-phone-{task.__name__}", marks=marks)


@pytest.mark.parametrize(("task", "kind", "screen"), [*list_cases()])
def test_a_user_gets_it_done(page, tmp_path, task, kind, screen):
    resize(page, screen)
    user = kind(page)

    task(user, tmp_path)

    assert accessibility_findings(page) == []
    assert not is_wider_than_the_screen(user)
