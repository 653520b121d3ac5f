"""Deposit confidential texts at running offices, through the command line."""

import asyncio
import re
import shlex

from ipchain.cli.app import main
from ipchain.cli.exit_codes import Exit
from ipchain.node.status_page import describe_health_problem
from tests.support.node.node_network import until

TEXT, CODE = "Glasur für AAAA", "code-7A3F"


class Desk:
    """A clerk's commands at the offices of a network."""

    def __init__(self, network, capsys):
        self.network, self.capsys = network, capsys

    async def run(self, *words):
        code = await asyncio.to_thread(main, list(map(str, words)))
        return code, "".join(self.capsys.readouterr())

    async def at(self, office, words, code=Exit.SUCCESS):
        found, said = await self.run(*shlex.split(words), "--data", self.network.data(office))
        assert found == code, said
        return said

    async def follow(self, advice, verb, file):
        """Run the advised command as printed."""
        (command,) = re.findall(rf"'ipchain (contents {verb} [^']*)'", advice)
        return await self.run(*shlex.split(re.sub(r"\b(FILE|BACKUP)\b", file, command)))

    async def health(self, office):
        async with self.network.client(office) as client:

            async def has_begun():
                status = await client.standing()
                return describe_health_problem(status) == status.deposits

            await until(has_begun)
            return describe_health_problem(await client.standing())

    async def deposit(self, options=f"--code {CODE}"):
        await self.health("EM")
        await self.at("EM", f"contents deposit EM recipe recipe.txt --by ann --out ann.json {options}")

    def file(self, office):
        (file,) = self.network.data(office).glob("contents.*")
        return file
