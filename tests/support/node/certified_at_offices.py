"""A mark at running offices, from its certificate to a change of the issuer's key. A test and a campaign play it."""

import asyncio
import json

import ipchain
from ipchain.office.queries import RightQuery
from tests.support.node.key_commands import DAY, rotate, typed
from tests.support.node.node_network import mark, open_network, until

OFFICES = ("AU", "EM", "JP", "RU")
TOLERATE_LIARS = ("pbft", "hotstuff", "tendermint")


async def filed_everywhere(network, number):
    async def is_everywhere():
        for office in OFFICES:
            async with network.client(office) as client:
                if (await client.ask(RightQuery(f"mark-{number}", DAY))).reason:
                    return False
        return True

    async with network.client("EM") as client:
        assert (await client.hand_in(DAY, f"request-{number}", mark(number))).is_in
    await until(is_everywhere)


def play(folder, model):
    """Returns the bytes of a genuine certificate, and of the consortium file."""
    with open_network(folder, OFFICES, model) as network:
        for office in OFFICES:
            network.start(office)
        asyncio.run(filed_everywhere(network, 1))
        consortium = folder / "consortium.yaml"
        (first,) = ipchain.certify(network.data("EM"), right="mark-1", out=folder)
        said = typed(network, "verify", first.path, "--keys", consortium, "--json")
        told = json.loads(said.stdout)
        assert (said.returncode, told["verdict"], told["is_proof"]) == (0, "genuine", True)
        assert ipchain.verify(first.path, first.keys_path).is_proof
        assert (told["entry"]["particulars"]["words"], told["vouched_by"]) == ("AURORA 1", list(OFFICES))
        assert told["keys"]["fingerprint"] == network.consortium.fingerprint

        # Under another name the issuer has no neighbours, as on a computer of its own.
        (folder / "alone").symlink_to(network.data("EM"))
        said = typed(network, "certify", "alone", "--right", "mark-1", "--out", "far")
        assert said.returncode == (3 if model in TOLERATE_LIARS else 0), said.stderr
        far = folder / "far" / first.path.name
        said = typed(network, "node", "vouch", "JP", far, "--data", network.data("JP"))
        assert said.returncode == 0, said.stderr
        assert ipchain.verify(far, consortium).facts["vouched_by"] == ["EM", "JP"]

        # A planned change of another member's key voids no certificate, even if its voucher is needed.
        assert rotate(network, "JP", "JP").returncode == 0
        asyncio.run(filed_everywhere(network, 3))
        renewed = ipchain.certify(network.data("EM"), right="mark-3", out=folder)[0].keys_path
        assert [ipchain.verify(one, renewed).verdict for one in (first.path, far)] == ["genuine", "genuine"]

        said = rotate(network)
        assert said.returncode == 0, said.stderr
        asyncio.run(filed_everywhere(network, 2))
        (second,) = ipchain.certify(network.data("EM"), right="mark-2", out=folder)
        said = typed(network, "consortium", "keys", "AU", "--data", network.data("AU"))
        assert said.returncode == 0, said.stderr
        today = folder / "pacific.keys.json"
        assert [ipchain.verify(one.path, today).verdict for one in (first, second)] == ["not-proven", "genuine"]
        outdated = ipchain.verify(second.path, consortium)
        assert (outdated.verdict, outdated.reason) == ("not-proven", "needs-newer-keys")
        assert typed(network, "node", "vouch", "RU", first.path, "--data", network.data("RU")).returncode == 2
    return first.path.read_bytes(), consortium.read_bytes()
