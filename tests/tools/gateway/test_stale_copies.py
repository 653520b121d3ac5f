"""Real offices that are cut off say so on every read, and in their health checks."""

import json

import pytest

from ipchain.cli.app import main
from tests.support.node.gateway_harness import mark_named
from tests.support.node.linked_network import open_linked_network, wait_for

pytestmark = pytest.mark.slow

OFFICES = {"raft": ("EM", "JP", "RU"), "pbft": ("EM", "JP", "PL", "RU")}
XML = {"Accept": "application/xml"}

JSON_READS = ("/rights/mark", "/rights", "/rights?q=ann", "/blocks?from=1", "/rights/absent", "/filings/absent")
OTHER_READS = (("/keys", None), ("/certificates/mark", None), ("/rights/mark", XML), ("/rights", XML))


@pytest.fixture
def command(monkeypatch, capsys):
    def run(*words):
        monkeypatch.setattr("sys.argv", ["ipchain", *map(str, words)])
        code = main()
        output = capsys.readouterr()
        return code, output.out + output.err

    return run


def list_states(gateway):
    """Return every state that the reading routes give, in their headers and their bodies."""
    states = {gateway.get(path, headers).headers["Ipchain-Freshness"] for path, headers in OTHER_READS}
    for path in (*JSON_READS, "/status", "/health"):
        response = gateway.get(path)
        states |= {response.headers["Ipchain-Freshness"], response.json["freshness"]["state"]}
    with gateway.stream() as stream:
        return states | {stream.headers["Ipchain-Freshness"]}


def read_owner(gateway):
    response = gateway.get("/rights/mark?require_current=true")
    return response.status == 200 and response.json["owners"][0]["party"]


def check_stale_gateway(gateway):
    assert list_states(gateway) == {"stale"}
    assert [gateway.get(path).status for path in JSON_READS] == [200, 200, 200, 200, 404, 404]
    assert gateway.get("/rights/mark").json["owners"][0]["party"] == "ann"
    assert gateway.get("/health").code == (503, "unhealthy")
    for path in ("/rights/mark", "/rights/absent", "/rights", "/blocks", "/keys", "/certificates/mark", "/filings/x"):
        assert gateway.get(f"{path}?require_current=true").code == (503, "not-current")
    with gateway.stream("?require_current=true") as stream:
        assert stream.status == 503

    assert gateway.get("/certificates/mark").code == (503, "not-current")
    assert gateway.ask("GET", "/?q=absent").text.count("may be out of date") == 3
    assert "RU 的账本副本可能已过时" in gateway.ask("GET", "/?lang=zh").text


def check_stale_commands(command, data, out):
    reads = (
        ("node", "show", "RU", "mark", "--data", data),
        ("node", "export", "RU", "--data", data, "--out", out / "export"),
        ("consortium", "keys", "RU", "--data", data, "--out", out / "keys.json"),
    )
    certify = ("certify", data, "--right", "mark", "--out", out)
    for words in (*reads, certify):
        assert command(*words, "--require-current")[0] == 4
    code, text = command(*certify)
    assert (code, "may be out of date" in " ".join(text.split())) == (4, True), text
    assert not out.exists()

    out.mkdir()
    for words in (*reads, ("node", "law", "RU", "--data", data)):
        code, text = command(*words)
        assert (code, "RU's copy of the ledger may be out of date" in text) == (0, True), text
    assert json.loads(command(*reads[0], "--json")[1])["freshness"]["reason"] == "no-quorum"


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", OFFICES)
def test_an_office_that_is_cut_off_marks_every_read(tmp_path, command, model):
    consensus = f"{{model: {model}, first_leader: EM}}"
    with open_linked_network(tmp_path, OFFICES[model], consensus, with_gateways=("EM", "RU")) as linked:
        em, ru = linked.gateways.values()
        data = linked.network.data("RU")
        em.file("filing", "register", mark_named("mark"))
        wait_for(lambda: read_owner(ru) == "ann" and list_states(ru) == {"current"})

        with ru.stream() as stream, ru.stream("?require_current=true") as strict_stream:
            linked.links["RU"].cut()
            sale = em.file("sale", "assign", {"right": "mark", "assignor": "ann", "assignee": "bob"})
            assert sale.json["state"] == "final"
            assert b'"stale"' in next(line for line in stream if line.startswith(b": freshness"))
            assert b'event: freshness\ndata: {"state":"stale"' in strict_stream.read()

        wait_for(lambda: {"connection-silent", "connection-lost"}.intersection(linked.list_log_reasons("RU")))
        assert "not-authorised" not in linked.list_log_reasons("RU")
        assert linked.fetch_health("RU")[0] == 503
        check_stale_gateway(ru)
        check_stale_commands(command, data, tmp_path / "out")
        assert wait_for(lambda: read_owner(em)) == "bob"

        linked.links["RU"].heal()
        assert wait_for(lambda: read_owner(ru)) == "bob"
        wait_for(lambda: "is current" in command("node", "show", "RU", "mark", "--data", data, "--require-current")[1])

        linked.network.kill("RU")
        assert ru.get("/rights/mark").json["freshness"]["state"] == "unknown"
        assert ru.get("/health").code == (503, "office-gone")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["pbft", "raft"])
def test_an_office_behind_a_slow_link_is_unhealthy_until_it_has_caught_up(tmp_path, model):
    options = {"with_gateways": ("EM", "RU"), "slow_links": [("RU", 128_000)]}
    with open_linked_network(tmp_path, OFFICES[model], f"{{model: {model}, first_leader: EM}}", **options) as linked:
        em, ru = linked.gateways.values()
        for number in range(100):
            name = f"mark-{number}"
            em.file(name, "register", mark_named(name, words="x" * 20_000), wait_s=30 if number == 99 else 0)

        wait_for(lambda: "lags behind" in linked.fetch_health("RU")[1])
        freshness = wait_for(lambda: (found := ru.get("/rights/mark-99").json["freshness"])["missing_blocks"] and found)
        assert (freshness["state"], freshness["reason"]) == ("stale", "behind")
        assert (linked.fetch_health("RU")[0], ru.get("/health").status) == (503, 503)
        wait_for(lambda: linked.fetch_health("EM") == (200, ""))

        linked.links["RU"].heal()
        wait_for(lambda: ru.get("/rights/mark-99?require_current=true").status == 200)
        wait_for(lambda: linked.fetch_health("RU") == (200, ""))
