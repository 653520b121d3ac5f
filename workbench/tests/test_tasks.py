"""The tasks of a first user: with the mouse at a desk, and by keyboard alone at the width of a phone."""

import pytest
from checks import accessibility_findings, is_wider_than_the_screen
from tasks import TASKS
from users import DESK, PHONE, Keyboard, Mouse, resize


@pytest.mark.parametrize("task", TASKS, ids=lambda task: task.__name__)
@pytest.mark.parametrize(("kind", "screen"), [(Mouse, DESK), (Keyboard, PHONE)], ids=["mouse", "keyboard-phone"])
def test_a_user_gets_it_done(page, tmp_path, task, kind, screen):
    resize(page, screen)
    user = kind(page)

    task(user, tmp_path)

    assert accessibility_findings(page) == []
    assert not is_wider_than_the_screen(user)
