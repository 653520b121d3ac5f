"""A copy of a protocol stays usable when ipchain edits the modules that copies may not change."""

import hashlib
from pathlib import Path

import pytest

from ipchain.consensus.pbft.learner import PbftLearner
from ipchain.foundation.plugins.imports import collect_plugin_files
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.version import PACKAGE
from tests.support.consensus.raft_network import build_context, offices_of

EARLIER = Path(__file__).with_name("earlier_hotstuff_records.txt").read_bytes()


def copy_with(name, raw):
    core = (PACKAGE / "consensus" / "hotstuff" / "core.py").read_bytes()
    return dict(collect_plugin_files("mine/core.py", core, {f"mine/{name}": raw}.get))


@pytest.mark.slow
@pytest.mark.parametrize("line_end", [b"\n", b"\r\n"])
def test_a_file_that_an_earlier_ipchain_had_is_no_change(line_end):
    raw = EARLIER.replace(b"\n", line_end)
    assert copy_with("records.py", raw)["mine/records.py"] == raw


@pytest.mark.parametrize(("name", "more"), [("records.py", b"MORE = 1\n"), ("messages.py", b"")])
def test_any_other_text_is_refused_with_a_way_out(name, more):
    with pytest.raises(PluginError, match=f"{name} differs from ipchain's.*delete the file"):
        copy_with(name, EARLIER + more)


def test_the_learner_of_an_earlier_copy_finds_its_context_under_the_old_name():
    context = build_context("AA", offices_of(4))
    assert PbftLearner(context)._seat is context


def test_an_edit_of_these_modules_is_noticed():
    files = sorted(
        file for name in ("messages", "records", "settings") for file in PACKAGE.glob(f"consensus/*/{name}.py")
    )
    digest = hashlib.sha256(b"".join(file.read_text(encoding="utf-8").encode() for file in files)).hexdigest()
    advice = "add the old text's digest to _EARLIER_CHECKSUMS in foundation/plugins/imports.py; then renew this one"
    assert digest[:16] == "c5a8a12cc225d0df", advice
