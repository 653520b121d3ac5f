"""Two offices stand alike when, and only when, everything that decides their answers is equal."""

import pytest

from ipchain.tools.search.exploration.state_digest import START_US, compute_state_digest


class Office:
    """Something that holds a few things."""

    __slots__ = ("due", "heard", "role")

    def __init__(self, due, heard, role=None):
        self.due = due
        self.heard = heard
        if role is not None:
            self.role = role

    def follow(self):
        """One thing it may do next."""

    def lead(self):
        """Another one."""


def test_equal_things_are_alike_whatever_the_hour():
    one, other = Office(START_US + 5, {1: "a"}), Office(START_US + 105, {1: "a"})
    assert compute_state_digest(START_US + 10, one) == compute_state_digest(START_US + 110, other)
    assert compute_state_digest(START_US + 10, one) != compute_state_digest(START_US + 110, one), "it waits longer"


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ([[1], 2], [[1, 2]]),
        (["a", "b"], ["ab"]),
        ({1: 2}, [1, 2]),
        ({1: 2, 3: 4}, {1: 3, 2: 4}),
        ([None], [False]),
        ([0], [False]),
        ([b"a"], ["a"]),
        ({1, 2}, {1, 3}),
    ],
)
def test_what_differs_in_shape_is_not_alike(one, other):
    assert compute_state_digest(START_US, one) != compute_state_digest(START_US, other)


def test_one_thing_in_two_places_is_not_two_equal_ones():
    """A change of it is seen in both."""
    shared = [1]
    assert compute_state_digest(START_US, [shared, shared]) != compute_state_digest(START_US, [[1], [1]])
    one, other = tuple("ab"), tuple("ab")  # these cannot change
    assert compute_state_digest(START_US, [one, one]) == compute_state_digest(START_US, [one, other])


def test_what_an_office_does_next_counts():
    one, other = Office(0, []), Office(0, [])
    one.role, other.role = one.follow, other.lead
    assert compute_state_digest(START_US, one) != compute_state_digest(START_US, other)
    other.role = other.follow
    assert compute_state_digest(START_US, one) == compute_state_digest(START_US, other)


def test_things_that_hold_each_other_come_to_an_end():
    fire_timer = Office(0, [])
    fire_timer.heard.append(fire_timer)
    assert compute_state_digest(START_US, fire_timer) == compute_state_digest(START_US, fire_timer)
