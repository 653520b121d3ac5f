"""Scenarios in which the invented office QX has an occasion for every Byzantine behaviour.

They have no jitter and no disk delay. A live office handles inputs during a sync, and a simulated one does not, so the
two runs would otherwise draw different random numbers, like two seeds.
"""

from ipchain.scenario.loader import parse

TEXT = """\
ipchain: 1
title: A Byzantine office among three honest ones
duration: 70 s
offices:
  QM: {{name: Meridia, near: EM}}
  QN: {{name: Norland, near: RU}}
  QP: {{name: Pacifica, near: AU}}
  QX: {{name: Examplia, near: SG}}
network: {{jitter: 0 %, disk: 0 ms}}
parties: {{ann: {{name: Ann, home: QM}}}}
consensus: {{protocol: {protocol}, first_leader: {leader}{settings}}}
load: [{{register: {{kind: patent}}, rate: 2 / s, until: 24 s}}]
steps:
  - {{id: file, at: 1 s, register: {{right: mark, kind: design, at_office: QM, owner: ann}}}}
{read}faults:
  - {{id: attack, at: 2.05 s, for: {length}, byzantine: {{office: QX, behaviour: {behaviour}}}}}
{faults}expect: [agreement]
"""

SETTINGS = {
    "pbft": ", checkpoint_interval: 4",
    "hub": ", block_interval: 937 ms",  # its timers must not coincide: a live office takes those in any order
}

LATEST_READ = "  - {id: read, at: 4 s, query: {right: mark, at_office: QN, latest: yes}}\n"


def cut(at_s, *links):
    return [f"{{at: {at_s} s, for: 12 s, lose: {{link: [{link}], share: 1/1}}}}" for link in links]


OCCASIONS = {
    "leads": ("QX", ["{at: 8 s, for: 6 s, crash: QP}"]),
    "succeeds the leader": ("QP", ["{at: 6.5 s, for: 8 s, crash: QP}"]),
    "serves a lagging peer": ("QX", ["{at: 4 s, for: 8 s, crash: QP}", *cut(12, "QP, QM", "QP, QN")]),
    "sees split votes": ("QP", cut(4, "QM, QN", "QM, QP", "QN, QX")),
    "refuses a vote": ("QP", [*cut(4, "QN, QP", "QM, QX"), "{at: 8 s, for: 8 s, crash: QP}"]),
}
"""What QX does in each, with the first leader and the other faults."""


def load_attack(protocol, behaviour, occasion):
    leader, faults = OCCASIONS[occasion]
    executes_huge_blocks = behaviour == "oversize" and protocol in {"raft", "hub"}
    text = TEXT.format(
        protocol=protocol,
        behaviour=behaviour,
        length="2 s" if executes_huge_blocks else "21.5 s",
        leader=leader,
        settings=SETTINGS.get(protocol, ""),
        read=LATEST_READ if behaviour == "false-replies" else "",
        faults="".join(f"  - {fault}\n" for fault in faults),
    )
    return load_valid(text)


def load_valid(text):
    scenario, problems = parse(text, "attack")
    assert scenario is not None, [problem.text() for problem in problems]
    return scenario
