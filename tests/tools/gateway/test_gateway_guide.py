"""The guide of `docs/operate/gateway.md` as it is printed, and the mistakes of `ipchain gateway`."""

import json
import os
import re
import socket
import subprocess
import sys
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

import pytest

from ipchain.tools.gateway.paths import API
from ipchain.tools.gateway.routes import ROUTES
from ipchain.tools.gateway.tokens import AcceptedTokens
from tests.support.cli.commands import environment, ipchain
from tests.support.paths import ROOT
from tests.support.requirements import require

GUIDE = re.findall(
    r"```sh\n(.*?)```", (ROOT / "docs" / "operate" / "gateway.md").read_text(encoding="utf-8"), re.DOTALL
)


@pytest.mark.slow
def test_the_guide_runs_as_printed(tmp_path):
    require("curl")
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    known = environment(PATH=f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}")
    try:
        script = ["sh", "-ec", "echo; echo =====\n".join(GUIDE)]
        done = subprocess.run(script, cwd=tmp_path, env=known, capture_output=True, text=True, check=False)
    finally:
        ipchain("network", "down", cwd=tmp_path)
    assert done.returncode == 0, done
    _, filed, read, checked, stopped = (one.strip() for one in done.stdout.split("=====\n"))
    assert [json.loads(line)["state"] for line in filed.splitlines()] == ["final", "final"]
    _, right, document = read.split("\n", 2)
    assert [owner["share"] for owner in json.loads(right)["owners"]] == ["3/4", "1/4"]
    assert "AURORA" in document
    assert checked.startswith("genuine")
    assert stopped.count("gateway-") == 3


@pytest.mark.slow
@pytest.mark.parametrize("loses_token", [False, pytest.param(True, marks=pytest.mark.broad)])
def test_network_up_requires_tokens_unless_it_is_told_otherwise_also_of_running_gateways(tmp_path, loses_token):
    (tmp_path / "pilot.ipchain.yaml").write_text("ipchain: 1\ntitle: Pilot\noffices: [AU]\n")

    def read_without_token(*words):
        done = ipchain("network", "up", "pilot.ipchain.yaml", "--gateways", *words, cwd=tmp_path)
        port, token_file = re.search(r"Gateway of AU: http://127.0.0.1:(\d+), token in (.*)", done.out).groups()
        assert (tmp_path / token_file).is_file()
        with closing(HTTPConnection("127.0.0.1", int(port), timeout=60)) as connection:
            connection.request("GET", f"{API}/rights")
            return connection.getresponse().status

    try:
        assert read_without_token("--no-require-token") == 200
        assert read_without_token() == 401
        if loses_token:
            (tmp_path / "network/offices/AU/gateway-token").unlink()
            assert read_without_token() == 401, "a deleted main token is replaced"
    finally:
        ipchain("network", "down", cwd=tmp_path)


def test_no_require_token_is_refused_without_gateways(tmp_path):
    done = ipchain("network", "up", "cable-cut", "--no-start", "--no-require-token", cwd=tmp_path)
    assert (done.code, "add --gateways" in done.err, list(tmp_path.iterdir())) == (2, True, [])


def test_the_reference_has_every_route_and_error():
    page = (ROOT / "docs" / "reference" / "http-api.md").read_text(encoding="utf-8")
    source = "".join(file.read_text(encoding="utf-8") for file in (ROOT / "ipchain/tools/gateway").glob("*.py"))
    errors = set(re.findall(r'Refusal\(\s*(\d+), "([\w-]+)"', source))

    for route in ROUTES:
        method = "POST" if route.request_media_type else "GET"
        assert f"| `{method} {route.path.removeprefix(API).partition('{')[0]}" in page
    assert ("409", "key-reused") in errors
    assert [(status, code) for status, code in errors if not re.search(rf"\| {status} \| [^|]*`{code}`", page)] == []


@pytest.mark.slow
def test_mistakes_name_their_remedy(tmp_path):
    def said(*words):
        done = ipchain("gateway", "EM", *words, cwd=tmp_path)
        return done.code, re.findall(r"--[a-z-]+|chmod|delete", done.err)[:1]

    assert said() == (2, ["--folder"])
    assert said("--folder", ".", "--rate", "0") == (2, ["--rate"])
    with socket.create_server(("127.0.0.1", 0)) as taken:
        assert said("--folder", ".", "--port", taken.getsockname()[1]) == (4, ["--port"])
    (tmp_path / "gateway-token").write_text("short")
    assert said("--folder", ".") == (2, ["delete"])
    (tmp_path / "gateway-token").chmod(0o644)
    assert said("--folder", ".") == (2, ["chmod"])


def test_an_address_that_cannot_be_written_is_named(tmp_path):
    (tmp_path / "gateway-address").mkdir()
    done = ipchain("gateway", "EM", "--folder", ".", "--port", "0", cwd=tmp_path)
    assert (done.code, "cannot write gateway-address" in done.err) == (4, True), done


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_a_token_is_read_in_any_usual_encoding(tmp_path, encoding):
    file = tmp_path / "token"
    file.touch(0o600)
    file.write_bytes(f"{'a' * 16}\r\n".encode(encoding))
    assert AcceptedTokens(file, tmp_path, print).find(b"a" * 16)


@pytest.mark.parametrize("command", [("gateway", "EM"), ("network", "up", "cable-cut", "--gateways")])
def test_without_the_extra_it_says_what_to_install(tmp_path, monkeypatch, command):
    monkeypatch.setitem(sys.modules, "uvicorn", None)
    done = ipchain(*command, cwd=tmp_path)
    assert (done.code, "pip install" in done.err, list(tmp_path.iterdir())) == (4, True, [])
