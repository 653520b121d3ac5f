"""Write `certificates.json`: what the release issued for a sale, and what a dishonest office could for a refused one.

Run it with the Python of an installation of the released commit.
"""

import json
from pathlib import Path

from ipchain.interop.proof import issue

from ipchain.encoding import encode
from ipchain.scenario.loader import parse
from ipchain.simulation.world import World, keys

SCENARIO = """\
ipchain: 1
title: A mark is sold twice
offices: [EM, JP, US, AU]
duration: 20 s
consensus: {model: MODEL}
parties: {ann: {name: Ann, home: EM}, bob: {name: Bob, home: JP}, cat: {name: Cat, home: US}}
steps:
  - {id: file, at: 1 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann}}
  - {id: sale, assign: {right: mark, at_office: EM, from: ann, to: bob}}
  - {id: refused-sale, assign: {right: mark, at_office: EM, from: ann, to: cat}}
"""

if __name__ == "__main__":
    made = {}
    for model in ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub"):
        scenario = parse(SCENARIO.replace("MODEL", model), "sold-twice")[0]
        world, (signers, _) = World(scenario, signatures="ed25519"), keys(scenario, "ed25519")
        world.run()
        host = world.hosts["EM"]
        for block in host.office.decisions.chain:
            for index, entry in enumerate(block.batch.entries):
                if "sale" in entry.content.reference:
                    proof = host.office.decisions.decision(block.header.height)[1]
                    certificate = issue(block, proof, index, signers["EM"])
                    assert world.hosts["JP"].office.verify(certificate) == ""
                    made[f"{model} {entry.content.reference}"] = encode(certificate).hex()
    Path(__file__).with_name("certificates.json").write_text(json.dumps(made, indent=0) + "\n", encoding="utf-8")
