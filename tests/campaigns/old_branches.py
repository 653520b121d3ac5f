"""Check that stored ledgers test the old rulings: with the new ruling in one branch of `rights`, one must differ.

    python -m tests.campaigns.old_branches --draw 1                   # ten branches, drawn with this seed
    python -m tests.campaigns.old_branches judge.py --rulings NAME    # the branches of a file, against one archive

A branch is a call `has(CLAUSE)`. It is rewritten when its module is imported, so nothing imports ipchain before that.
The exit code is 1 if no ledger detects a branch.
"""

import argparse
import ast
import builtins
import os
import random
import sys
from importlib.machinery import SourceFileLoader
from pathlib import Path
from tempfile import TemporaryDirectory

RIGHTS = Path(__file__).resolve().parents[2] / "ipchain/rights"
DRAW_SIZE = 10

old_branches_taken = set()
mutated_branches = set()


def name_branch(file, node):
    """Name a call such as `law.has(RANK)`. None for any other node, and for a `has` that only passes its clause on."""
    match node:
        case ast.Call(func=ast.Attribute(attr="has"), args=[clause]) if ast.unparse(clause) != "clause":
            return f"{file.relative_to(RIGHTS)}:{node.lineno}:{node.col_offset} {ast.unparse(clause)}"
    return None


def list_branches():
    files = sorted(RIGHTS.rglob("*.py"))
    names = (name_branch(file, node) for file in files for node in ast.walk(ast.parse(file.read_bytes())))
    return sorted(filter(None, names))


def choose_ruling(branch, has_clause):
    if not has_clause:
        old_branches_taken.add(branch)
    return has_clause or branch in mutated_branches


class BranchWrapper(ast.NodeTransformer):
    def __init__(self, file):
        self.file = file

    def visit_Call(self, node):
        branch = name_branch(self.file, node)
        self.generic_visit(node)
        return ast.Call(ast.Name("choose_ruling", ast.Load()), [ast.Constant(branch), node], []) if branch else node


def wrap_branches_on_import():
    get_code = SourceFileLoader.get_code

    def get_wrapped_code(loader, name):
        file = Path(loader.path)
        if not file.is_relative_to(RIGHTS):
            return get_code(loader, name)
        tree = BranchWrapper(file).visit(ast.parse(file.read_bytes()))
        return compile(ast.fix_missing_locations(tree), loader.path, "exec")

    builtins.choose_ruling = choose_ruling
    SourceFileLoader.get_code = get_wrapped_code


def iter_scenarios(archive_names):
    """Yield the stored scenarios of these archives of rulings; without any, those of all archives."""
    from tests.support.released.releases import LAWS
    from tests.support.released.stored_ledgers import RULINGS, open_release, open_rulings

    rulings = [name for name in RULINGS if not archive_names or name.partition("/")[2] in archive_names]
    for archive in (*rulings, *(() if archive_names else LAWS)):
        with TemporaryDirectory() as folder:
            scenarios = (open_release if archive in LAWS else open_rulings)(archive, Path(folder))
            for name, scenario in scenarios.items():
                if scenario.ledgers_file.exists():
                    yield f"{archive} {name}", scenario


def diverges(scenario):
    from tests.support.released.stored_ledgers import find_divergences

    return any(find_divergences({"": scenario}))


def detects(scenario, branch):
    """Replay with the new ruling, in a fork, so that no cache keeps it. A crash counts as detected."""
    if child := os.fork():
        return os.waitpid(child, 0)[1] != 0
    try:
        mutated_branches.add(branch)
        os._exit(diverges(scenario))
    finally:
        os._exit(1)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("prefixes", nargs="*", default=[""], help="how the names of the branches begin")
    parser.add_argument("--draw", type=int, metavar="SEED")
    parser.add_argument("--rulings", nargs="*", default=[], metavar="NAME")
    options = parser.parse_args()

    branches = [branch for branch in list_branches() if branch.startswith(tuple(options.prefixes))]
    if options.draw is not None:
        branches = random.Random(options.draw).sample(branches, DRAW_SIZE)
    undetected = set(branches)
    reached = set()

    wrap_branches_on_import()
    for name, scenario in iter_scenarios(options.rulings):
        old_branches_taken.clear()
        assert not diverges(scenario), f"{name} does not replay"
        reached |= old_branches_taken
        for branch in sorted(undetected & old_branches_taken):
            if detects(scenario, branch):
                print(f"detected     {branch}  by {name}", flush=True)
                undetected.remove(branch)
        if not undetected:
            break

    for branch in sorted(undetected):
        print(f"{'same result' if branch in reached else 'not reached'}  {branch}")
    print(f"{len(branches) - len(undetected)} of {len(branches)} detected")
    return bool(undetected)


if __name__ == "__main__":
    sys.exit(main())
