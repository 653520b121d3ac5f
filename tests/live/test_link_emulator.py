"""Ways between offices that are processes: what leaves arrives when, as often and as surely as the scenario says."""

from dataclasses import replace
from heapq import heappop, heappush

import pytest
from wire_harness import INSTANCE, OFFICES, WireHarness

from ipchain.consensus.raft.messages import PreVote
from ipchain.live.processes.link_emulator import BROKER_PATIENCE_US, LinkEmulator
from ipchain.node.wire.kinds import kinds_of
from ipchain.node.wire.sealing import Sealer
from ipchain.random_streams import RandomStream
from ipchain.scenario_driver.network import DirectedLink, Network, out_of_whole
from ipchain.trace import NEVER, Lost, Sent

AU, EM, QM, US = OFFICES
MS = 1000
WHOLE = out_of_whole(1)


class Ear:
    def __init__(self, hall):
        self.hall = hall
        self.is_there = True
        self.heard = []

    def hear(self, topic, frame):
        self.heard.append((self.hall.moment, topic, frame))


class Hall:
    """A crossing with a clock that stands until it is told to go on."""

    def __init__(self, **disorder):
        self.moment = 0
        self.planned = []
        self.events = []
        self.late = []
        links = [DirectedLink(one, two, 30 * MS, 0, **disorder) for one in OFFICES for two in OFFICES if one != two]
        self.crossing = LinkEmulator(
            OFFICES,
            Network(OFFICES, links, "normal", RandomStream(1, "network")),
            {kind.code: kind.message.__name__ for kind in kinds_of("raft")},
            lambda: self.moment,
            at=lambda moment, deed: heappush(self.planned, (moment, len(self.events), id(deed), deed)),
            leave=lambda now, event: self.events.append((now, event)),
            was_late=lambda due, now: self.late.append((due, now)),
        )
        self.ears = {office: Ear(self) for office in OFFICES}
        self.crossing.ears.update(self.ears)
        wire = WireHarness("raft")
        self.sealers = {office: Sealer(wire.consortium, wire.keys[office], INSTANCE) for office in OFFICES}

    def say(self, sender, to=None, broker=True):
        """An office says something; the broker passes it on at once, to all at the other end."""
        frame = self.sealers[sender].seal(PreVote(1, 0, 0), to)
        self.crossing.left(sender, to, frame)
        if broker:
            self.pass_on(sender, to, frame)
        return frame

    def pass_on(self, sender, to, frame):
        for other in OFFICES if to is None else (to,):
            if other != sender:
                self.crossing.came(other, "topic", frame)

    def until(self, moment):
        while self.planned and self.planned[0][0] <= moment:
            self.moment, *_, deed = heappop(self.planned)
            deed(self.moment)
        self.moment = moment

    def lost(self):
        return [(now, event.receiver, event.why) for now, event in self.events if isinstance(event, Lost)]


def test_a_word_to_all_arrives_everywhere_at_its_moment_and_not_before():
    hall = Hall()
    frame = hall.say(EM)
    hall.until(30 * MS - 1)
    assert not any(ear.heard for ear in hall.ears.values())
    hall.until(30 * MS)
    assert [ear.heard for ear in hall.ears.values()] == [
        [(30 * MS, "topic", frame)],
        [],
        *2 * [[(30 * MS, "topic", frame)]],
    ]
    ((now, sent),) = hall.events
    assert (now, sent.kind, sent.receivers, sent.arrivals) == (0, "PreVote", (AU, QM, US), 3 * [30 * MS])
    assert not hall.late


def test_a_word_to_one_reaches_one():
    hall = Hall()
    hall.say(EM, to=US)
    hall.until(50 * MS)
    assert [len(ear.heard) for ear in hall.ears.values()] == [0, 0, 0, 1]


def test_a_broker_that_takes_longer_than_the_line_makes_a_message_late_and_that_is_told():
    hall = Hall()
    frame = hall.say(EM, to=US, broker=False)
    hall.until(40 * MS)
    assert not hall.ears[US].heard
    hall.pass_on(EM, US, frame)
    assert [now for now, *_ in hall.ears[US].heard] == [40 * MS]
    assert hall.late == [(30 * MS, 40 * MS)]


def test_a_message_that_the_broker_never_passes_on_is_lost_when_it_should_have_arrived():
    hall = Hall()
    frame = hall.say(EM, to=US, broker=False)
    hall.until(31 * MS + BROKER_PATIENCE_US)
    assert hall.lost() == [(30 * MS, US, "lost")]
    hall.pass_on(EM, US, frame)
    assert not hall.ears[US].heard


def test_a_message_to_an_office_that_is_down_is_lost_when_it_arrives():
    hall = Hall()
    hall.ears[US].is_there = False
    hall.say(EM)
    hall.until(50 * MS)
    assert hall.lost() == [(30 * MS, US, "stopped")]


def test_a_line_that_loses_everything_passes_on_nothing():
    hall = Hall(loss=WHOLE)
    hall.say(EM)
    hall.until(50 * MS)
    assert hall.events[0][1].arrivals == 3 * [NEVER]
    assert not any(ear.heard for ear in hall.ears.values())


def test_a_line_that_repeats_brings_a_message_twice():
    hall = Hall(duplicate=WHOLE, disorder_us=5 * MS)
    hall.say(EM, to=US)
    hall.until(50 * MS)
    ((_, sent),) = hall.events
    assert sent.receivers == (US, US)
    assert [now for now, *_ in hall.ears[US].heard] == sent.arrivals


def test_a_cut_takes_what_is_under_way():
    hall = Hall()
    hall.say(EM)
    hall.until(10 * MS)
    links = [replace(hall.crossing.network.link(one, two)) for one in OFFICES for two in OFFICES if one != two]
    for link in links:
        link.is_open = US not in {link.sender, link.receiver}
    hall.crossing.network.replace(links)
    hall.crossing.drop_on_closed_links(10 * MS)
    hall.until(50 * MS)
    assert [len(ear.heard) for ear in hall.ears.values()] == [1, 0, 1, 0]
    assert hall.lost() == [(10 * MS, US, "partition")]


@pytest.mark.parametrize("to", [None, US])
def test_an_office_that_tests_the_broker_disturbs_nobody(to):
    hall = Hall()
    frame = hall.sealers[EM].seal(PreVote(1, 0, 0), EM)
    hall.crossing.left(EM, to, frame)
    hall.pass_on(EM, to, frame)
    hall.until(50 * MS)
    assert not hall.events
    assert not any(ear.heard for ear in hall.ears.values())


def test_nothing_is_remembered_of_messages_that_have_arrived():
    hall = Hall(loss=out_of_whole(1) // 2)
    for _ in range(50):
        hall.say(EM)
        hall.until(hall.moment + 31 * MS)
    assert sum(len(event.arrivals) for _, event in hall.events if isinstance(event, Sent)) == 150
    assert not hall.crossing._under_way
