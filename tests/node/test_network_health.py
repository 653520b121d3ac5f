"""The health check reports only problems that last."""

import pytest
from msgspec.structs import replace

from ipchain.node.control_messages import NodeStatus
from ipchain.node.freshness import CURRENT, Freshness
from ipchain.node.local_network.health import check_health, find_observers
from ipchain.node.status_page import describe_health_problem
from ipchain.version import VERSION

OFFICES = ("AU", "EM", "RU")


def status(office, height=7, leader="AU", **other):
    said = {"role": "follower", "hears": True, "may_vote": True, "version": VERSION, "members": OFFICES} | other
    return NodeStatus(
        call=1, at=0, office=office, round=1, leader=leader, height=height, head="", waiting=0, found="normal", **said
    )  # fmt: skip


@pytest.mark.parametrize(
    ("ill", "problem"),
    [
        (status("RU", height=0), "height 7"),
        (status("RU", leader=None), "no leader"),
        (status("RU", hears=False), "not connected"),
        (status("RU", version="0.8.0"), "first upgrade every office to 0.9.0"),
        (status("RU", version=None), "first upgrade every office to 0.9.0"),
    ],
)
def test_an_office_that_stays_ill_is_not_called_well(ill, problem):
    _, problems = check_health(lambda: {"AU": status("AU", version="0.9.0"), "EM": None, "RU": ill}, timeout_s=0)

    assert problem in problems.pop("RU")
    assert problems == {"AU": ""}


def test_an_office_that_catches_up_or_finds_its_leader_is_well(monkeypatch):
    monkeypatch.setattr("ipchain.node.local_network.health.time.sleep", lambda _: None)
    heard = iter([status("RU", height=3), status("RU", leader=None), status("RU", height=7)])
    heights = iter([7, 8, 9])

    statuses, problems = check_health(
        lambda: {"AU": status("AU", height=next(heights)), "RU": next(heard)}, timeout_s=600
    )

    assert problems == {"AU": "", "RU": ""}
    assert statuses["AU"].height == 9


def test_the_members_are_those_of_the_longest_ledger_and_nobody_waits_for_an_observer():
    statuses = {
        "AU": status("AU", height=9, members=("AU", "EM")),
        "EM": status("EM", height=9, members=("AU", "EM")),
        "RU": status("RU", leader=None),
    }

    assert find_observers(OFFICES, statuses) == {"RU"}
    assert find_observers(OFFICES, {"RU": None}) == set()
    assert check_health(iter([statuses]).__next__, timeout_s=600)[1]["RU"]


def test_only_a_member_must_know_a_leader():
    observer = replace(status("KR", 5), leader=None, members=("AU", "EM"))

    assert describe_health_problem(observer) == ""
    assert describe_health_problem(replace(observer, members=("AU", "KR"))) == "it knows of no leader"
    replica = replace(observer, members=("AU", "KR"), role="view-change")
    assert "under their next leader: stop the present one" in describe_health_problem(replica)


def test_a_candidate_that_lacks_blocks_names_the_offices_that_ignore_it():
    behind = Freshness("stale", "behind", 7)
    candidate = status("PT", 0, leader=None, registers=OFFICES, unheard_by=("AU",), freshness=behind)
    remedy = "not heard by AU: restart each that is running with the consortium file that lists PT"

    assert remedy in describe_health_problem(candidate)
    assert remedy in describe_health_problem(replace(candidate, leader="AU"))
    assert remedy in describe_health_problem(replace(candidate, role="asking", is_heard=False))
    admitted = {"registers": (*OFFICES, "PT")}
    for other_cause in ({"leader": "EM"}, {"unheard_by": ()}, admitted, {"hears": False}, {"may_vote": False}):
        problem = describe_health_problem(replace(candidate, **other_cause))
        assert problem
        assert "consortium file" not in problem
    assert describe_health_problem(replace(candidate, freshness=CURRENT)) == ""
