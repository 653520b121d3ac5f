"""The tasks of a first user: with the mouse at a desk, and by keyboard alone at the width of a phone."""

import pytest
from checks import accessibility_findings, is_wider_than_the_screen
from tasks import TASKS, add_a_partition, change_the_buyer, drop_a_register, give_a_step_its_day
from users import DESK, PHONE, Keyboard, Mouse, resize

BY_KEYBOARD_IN_CI = (add_a_partition, change_the_buyer, drop_a_register, give_a_step_its_day)
"""A menu, a choice, a file and a date. CI does every task with the mouse; by keyboard, one takes up to a minute."""


def list_cases():
    for task in TASKS:
        yield pytest.param(task, Mouse, DESK, id=f"mouse-{task.__name__}")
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
