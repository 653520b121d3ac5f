"""`ipchain node propose`, `vote`, `motions` and `import` at running offices."""

import asyncio
import json
from contextlib import contextmanager

import pytest

from ipchain.governance.motions import AdmitOffice, Ballot, ExpelOffice, Motion
from ipchain.node.register_import import LiveImport
from ipchain.rights.actions import Holding
from tests.support.cli.commands import ipchain
from tests.support.node.node_network import open_network, until

pytestmark = pytest.mark.slow

HEADER = "application number,mark,owner,status,filing date,registration date,expiry date,territory\n"


def run(network, command, office, *words, code=0):
    result = ipchain("node", command, office, *words, "--data", network.data(office), cwd=network.folder)
    assert result.code == code, result
    return result.out + result.err


def wait_until(network, office, read, holds):
    async def check():
        async with network.client(office) as client:
            return holds(await read(client))

    asyncio.run(until(check))


def wait_for_obstacle(network, office, act, text):
    """Wait until the office objects with this text; with an empty one, until it does not object."""
    wait_until(
        network,
        office,
        lambda client: client.read_governance(act),
        lambda reply: text in reply.obstacle if text else not reply.obstacle,
    )


def wait_until_level(network, *offices):
    async def are_level():
        states = set()
        for office in offices:
            async with network.client(office) as client:
                status = await client.standing()
                states.add((status.head, status.freshness.is_current))
        return len(states) == 1 and states.pop()[1]

    asyncio.run(until(are_level))


@contextmanager
def start_members(folder, members, observers=(), model="raft"):
    consensus = f"{{protocol: {model}, block_interval: 50 ms, validators: [{', '.join(members)}]}}"
    with open_network(folder, (*members, *observers), consensus) as network:
        for office in members:
            network.start(office)
        wait_until_level(network, *members)
        yield network


def write_marks(network, numbers, territory=""):
    rows = (
        f"{number},MARK {number},Ann,registered,2020-03-02,2021-01-15,2090-03-02,{territory}\n" for number in numbers
    )
    (network.folder / "marks.csv").write_text(HEADER + "".join(rows), encoding="utf-8")


def count_rights(output):
    """Return how many rights an import entered, found and was refused."""
    labels = ("entered", "already in the register", "refused")
    values = dict(line.split(": ", 1) for line in output.splitlines() if line.startswith(labels))
    return tuple(int(values[label]) for label in labels)


def test_an_office_is_expelled_only_while_the_others_are_a_quorum_and_can_return(tmp_path):
    with start_members(tmp_path, ("AU", "EM", "RU"), observers=("GB", "JP", "KR")) as network:
        assert "ipchain node propose" in run(network, "file", "EM", "propose", "decision=admit-office", code=2)
        assert "KR does not answer" in run(network, "propose", "EM", "admit", "KR", code=1)
        wait_for_obstacle(network, "EM", Motion("probe", ExpelOffice("RU")), "")
        assert "expel-RU-1: open" in run(network, "propose", "EM", "expel", "RU")
        assert "expel-RU-1: open" in run(network, "propose", "EM", "expel", "RU")
        assert "one at a time" in run(network, "propose", "EM", "expel", "AU", code=1)
        assert "expel-RU-1" in run(network, "vote", "EM", "expel-RU", "yes", code=2)
        assert "already voted" in run(network, "vote", "EM", "expel-RU-1", "no", code=1)

        # AU fails between the proposal and the deciding vote.
        network.kill("AU")
        wait_for_obstacle(network, "RU", Ballot("expel-RU-1", "yes"), "quorum")
        assert "lose its quorum" in run(network, "vote", "RU", "expel-RU-1", "yes", code=1)
        network.start("AU")
        wait_for_obstacle(network, "RU", Ballot("expel-RU-1", "yes"), "")
        assert "members: AU, EM\n" in run(network, "vote", "RU", "expel-RU-1", "yes")
        wait_until(network, "RU", lambda client: client.standing(), lambda _: '"expelled"' in network.log("RU"))
        assert '"expelled"' not in network.log("EM")
        write_marks(network, [1])
        assert "not a member" in run(network, "import", "RU", "marks.csv", code=1)

        wait_for_obstacle(network, "EM", Motion("probe", AdmitOffice("RU")), "")
        run(network, "propose", "EM", "admit", "RU")
        wait_until_level(network, "EM", "RU")
        assert "admit-RU-1 is open, but RU has not voted" in run(network, "propose", "RU", "admit", "RU", code=1)
        wait_for_obstacle(network, "AU", Ballot("admit-RU-1", "yes"), "")
        assert "members: AU, EM, RU\n" in run(network, "vote", "AU", "admit-RU-1", "yes")
        wait_until_level(network, "AU", "EM", "RU")
        assert count_rights(run(network, "import", "RU", "marks.csv")) == (1, 0, 0)

        # An office that has failed can be expelled, too.
        network.kill("RU")
        wait_for_obstacle(network, "EM", Motion("probe", ExpelOffice("AU")), "quorum")
        run(network, "propose", "EM", "expel", "RU")
        wait_until_level(network, "AU", "EM")
        run(network, "vote", "AU", "expel-RU-2", "yes")
        report = json.loads(run(network, "motions", "AU", "--json"))
        assert (report["members"], report["observers"]) == (["AU", "EM"], ["GB", "JP", "KR", "RU"])
        assert [(motion["name"], motion["status"]) for motion in report["motions"]] == [
            ("expel-RU-1", "adopted"),
            ("admit-RU-1", "adopted"),
            ("expel-RU-2", "adopted"),
        ]


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("model", ["raft", "pbft", "tendermint", "hotstuff", "authority"])
def test_the_network_goes_on_without_an_expelled_office_that_its_old_quorum_needed(model, tmp_path):
    with start_members(tmp_path, ("AU", "EM", "GB", "JP", "RU"), model=model) as network:
        network.kill("GB")
        wait_until_level(network, "AU", "EM", "JP", "RU")
        wait_for_obstacle(network, "EM", Motion("probe", ExpelOffice("RU")), "")
        run(network, "propose", "EM", "expel", "RU")
        for office in ("AU", "JP", "RU"):
            wait_for_obstacle(network, office, Ballot("expel-RU-1", "yes"), "")
            run(network, "vote", office, "expel-RU-1", "yes")
        network.kill("RU")
        run(network, "file", "EM", "register", "right=after", "kind=trade-mark", "owner=ann")


@pytest.mark.asyncio
async def test_two_simultaneous_imports_count_a_shared_entry_once(tmp_path):
    holdings = [Holding("EM-7", "trade-mark", "7", "registered", ("ann",), "M", (9,), 0, 0, 0, 0, (), ())]
    with open_network(tmp_path, ("EM",), "{protocol: raft, block_interval: 50 ms}") as network:
        async with network.run_in_process("EM"), network.client("EM") as first, network.client("EM") as second:
            imports = [LiveImport(client, {}, lambda _import: None, 30) for client in (first, second)]
            await asyncio.gather(*(live_import.run(holdings, None) for live_import in imports))

    assert sorted((live_import.entered_count, live_import.present_count) for live_import in imports) == [(0, 1), (1, 0)]


def test_an_import_enters_each_right_once_whatever_the_files_and_the_register_had(tmp_path):
    with start_members(tmp_path, ("AU", "EM")) as network:
        run(network, "file", "EM", "register", "right=EM-7", "kind=trade-mark", "owner=bob")
        write_marks(network, range(1, 11), territory="AU")
        wait_until_level(network, "AU", "EM")
        assert count_rights(run(network, "import", "AU", "marks.csv", "--origin", "EM", code=1)) == (0, 0, 10)

        # One right with a name that is taken does not keep the others of its entry out.
        output = run(network, "import", "EM", "marks.csv", code=1)
        assert (count_rights(output), "EM-7: " in output, "--origin EM" in output) == ((9, 0, 1), True, True)
        write_marks(network, range(12, 0, -1), territory="AU")
        assert count_rights(run(network, "import", "EM", "marks.csv", "--per-entry", "2", code=1)) == (2, 9, 1)

        wait_until_level(network, "AU", "EM")
        assert count_rights(run(network, "import", "AU", "marks.csv", "--origin", "EM", code=1)) == (11, 0, 1)
        assert count_rights(run(network, "import", "AU", "marks.csv", "--origin", "EM", code=1)) == (0, 11, 1)

        write_marks(network, [20])
        with (tmp_path / "marks.csv").open("a", encoding="utf-8") as file:
            file.write("21,MARK,Ann,registered,2020-13-45,2021-01-15,2090-03-02,\n")
        assert "--skip-unreadable" in run(network, "import", "EM", "marks.csv", code=2)
        for words in (["absent.csv"], [], ["marks.csv", "--origin", "JP"], ["marks.csv", "--per-entry", "0"]):
            run(network, "import", "EM", *words, code=2)

        for change, code in (("suspend", 1), ("readmit", 0)):
            run(network, "propose", "AU", change, "EM")
            wait_until_level(network, "AU", "EM")
            run(network, "vote", "EM", f"{change}-EM-1", "yes")
            output = run(network, "import", "EM", "marks.csv", "--skip-unreadable", code=code)
        assert count_rights(output) == (1, 0, 0)

        write_marks(network, [30])
        (tmp_path / "marks.csv").write_bytes((tmp_path / "marks.csv").read_bytes().replace(b"Ann", b"Pawe\xb3"))
        assert "Paweł" in run(network, "import", "EM", "marks.csv", code=2)
        assert count_rights(run(network, "import", "EM", "marks.csv", "--encoding", "windows-1250")) == (1, 0, 0)
        assert "Paweł" in run(network, "show", "EM", "EM-30")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("change", "choice", "status"), [("expel", "no", "rejected"), ("suspend", "yes", "adopted")])
def test_a_ballot_after_the_deciding_one_is_recorded(tmp_path, change, choice, status):
    offices = ("AU", "EM", "JP", "RU") if status == "rejected" else ("AU", "EM", "RU")
    motion = f"{change}-RU-1"
    with start_members(tmp_path, offices) as network:
        wait_for_obstacle(network, "EM", Motion("probe", ExpelOffice("RU")), "")
        run(network, "propose", "EM", change, "RU")
        for office in set(offices) - {"EM", "RU"}:
            wait_until_level(network, *offices)
            output = run(network, "vote", office, motion, choice)
        assert f"{motion}: {status}" in output

        wait_until_level(network, *offices)
        run(network, "vote", "RU", motion, "no")
        assert "already voted" in run(network, "vote", "RU", motion, "yes", code=1)

        wait_until_level(network, *offices)
        (report,) = json.loads(run(network, "motions", "EM", "--json"))["motions"]
        assert (report["status"], report["ballots"]["RU"]) == (status, "no")


def test_a_ballot_on_a_law_that_is_adopted_already_is_recorded(tmp_path):
    offices = ("AU", "EM", "RU")
    with open_network(tmp_path, offices, "{protocol: raft, block_interval: 50 ms}", law="2027-06") as network:
        for office in offices:
            network.start(office)
        wait_until_level(network, *offices)
        wait_until(network, "EM", lambda client: client.law(), lambda status: len(status.editions) == len(offices))
        run(network, "law", "EM", "--propose")
        wait_until_level(network, *offices)
        wait_until(network, "AU", lambda client: client.law(), lambda status: len(status.editions) == len(offices))
        assert "adopted (EM yes, AU yes)" in run(network, "law", "AU", "--vote", "yes")

        wait_until_level(network, *offices)
        assert "adopted (EM yes, AU yes, RU no)" in run(network, "law", "RU", "--vote", "no")
        assert "voted already" in run(network, "law", "RU", "--vote", "yes", code=2)
