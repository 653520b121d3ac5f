"""A gateway behind nginx with the shipped configuration, its systemd unit, and generated clients."""

import json
import os
import re
import shlex
import subprocess
import sys
from base64 import b64encode
from io import BytesIO
from pathlib import Path
from urllib.parse import quote

import pytest

from ipchain.rights.actions import VERBS
from ipchain.tools.gateway.acts import build_request_type
from ipchain.tools.gateway.openapi import openapi
from ipchain.tools.gateway.server import MAX_HEAD_BYTES
from tests.support.node.act_examples import build_full_body
from tests.support.node.gateway_harness import (
    API,
    BEARER,
    NO_TOKEN,
    TOKEN,
    blocks_in,
    gateway_of,
    list_logged_errors,
    mark_named,
)
from tests.support.node.node_network import open_network
from tests.support.node.proxy_harness import PLAIN_SITE, PREFIX, SHIPPED_CONFIGURATION, GeneratedClient, proxy_of
from tests.support.paths import ROOT
from tests.support.requirements import require

pytestmark = pytest.mark.slow

OFFICES = ("AU", "EM", "RU")


def read_unit_options():
    """The options of the systemd unit's command that follow its folder and port."""
    unit = (ROOT / "nodes" / "systemd" / "ipchain-gateway@.service").read_text(encoding="utf-8")
    _program, *words = shlex.split(re.search(r"^ExecStart=(.*)$", unit, re.MULTILINE)[1])
    assert words[:6] == ["gateway", "%i", "--folder", ".", "--port", "${GATEWAY_PORT}"]
    assert "\nEnvironment=GATEWAY_PORT=8090\n" in unit, "the port that nginx expects"
    return words[6:]


@pytest.fixture(scope="module")
def gateway(tmp_path_factory):
    with open_network(tmp_path_factory.mktemp("proxy"), OFFICES, "{protocol: raft, block_interval: 100 ms}") as network:
        for office in OFFICES:
            network.start(office)
        with gateway_of(network, "EM", *read_unit_options()) as running:
            for name in ("mark-1", "mark-2"):
                assert running.file(name, "register", mark_named(name)).json["state"] == "final"
            yield running
        assert list_logged_errors(running) == []


@pytest.fixture(scope="module")
def proxy(gateway):
    with proxy_of(gateway) as running:
        yield running


def test_by_default_every_route_needs_a_token_directly_and_behind_any_proxy(gateway, proxy):
    paths = gateway.get("/openapi.json").json["paths"]
    reads = [re.sub(r"{\w+}", "mark-1", path) for path, methods in paths.items() if "get" in methods]
    writes = [path for path, methods in paths.items() if "post" in methods]
    password = {"Authorization": f"Basic {b64encode(f'any:{TOKEN}'.encode()).decode()}"}

    with gateway_of(gateway.network, "EM") as default, proxy_of(default, PLAIN_SITE) as plain_proxy:
        for endpoint, prefix in ((default, ""), (plain_proxy, PREFIX), (proxy, PREFIX)):
            for path in ("/", f"{API}/openapi.json", *reads):
                refused = endpoint.ask("GET", prefix + path, None, NO_TOKEN)
                assert refused.status == 401, path
                assert 'Basic realm="ipchain"' in refused.headers.get_all("WWW-Authenticate"), "a browser must ask"
                assert endpoint.ask("HEAD", prefix + path, None, NO_TOKEN).status == 401
                assert endpoint.ask("GET", prefix + path, None, password).status == 200
            assert {endpoint.ask("POST", prefix + path, "{}", NO_TOKEN).code for path in writes} == {(401, "token")}
            with endpoint.stream("?from=1", NO_TOKEN) as stream:
                assert stream.status == 401


def test_a_public_register_is_read_without_a_token_but_not_written(gateway):
    with gateway_of(gateway.network, "EM", "--no-require-token") as public, proxy_of(public) as proxy:
        for endpoint in (public, proxy):
            assert endpoint.get("/rights/mark-1", NO_TOKEN).status == 200
            assert endpoint.ask("POST", f"{endpoint.api}/acts/renew", "{}", NO_TOKEN).code == (401, "token")
        paths = proxy.get("/openapi.json", NO_TOKEN).json["paths"]
        assert paths[f"{API}/status"]["get"]["security"] == []
        assert paths[f"{API}/acts/renew"]["post"]["security"] == [{"token": []}]

        public.kill()
        with proxy.stream("", NO_TOKEN) as stream:
            assert stream.read() == b"retry: 1000\n\n"
        public.start()


def test_events_pass_unbuffered(proxy):
    with proxy.stream("", BEARER) as stream:
        proxy.file("streamed", "register", mark_named("streamed"))
        references = (entry["reference"] for block in blocks_in(stream) for entry in block["entries"])
        assert "streamed" in references


def test_links_lead_through_the_proxy(proxy):
    first_page = proxy.get("/rights?limit=1", {**BEARER, "X-Forwarded-Prefix": "/from-the-client"}).json
    second_page = proxy.ask("GET", first_page["next"], None, BEARER).json

    assert [right["right"] for right in second_page["items"]] == ["mark-2"]
    assert proxy.get("/openapi.json", BEARER).json["servers"] == [{"url": PREFIX}]


def test_the_link_of_a_long_search_passes_the_proxy(proxy):
    """The search ignores trailing white space. At worst, `Link` encodes each byte of a query in three."""
    response = proxy.get("/rights?limit=1&q=mark" + "+" * 5000, BEARER)
    assert response.headers["Link"] == f'<{response.json["next"]}>; rel="next"'

    configuration = SHIPPED_CONFIGURATION.read_text(encoding="utf-8")
    assert int(re.search(r"proxy_buffer_size (\d+)k;", configuration)[1]) * 1024 > 3 * MAX_HEAD_BYTES + 4096


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("key", "name"), [("/a//b+8=", "a//b"), ("percent", "100% ?#商标"), ("dots", "a/../b\nc")])
def test_keys_and_names_reach_the_gateway_unchanged(proxy, key, name):
    filed = proxy.file(key, "register", mark_named(name))

    assert proxy.ask("GET", filed.headers["Location"], None, BEARER).json == filed.json
    assert proxy.get(f"/rights/{quote(name, safe='')}", BEARER).json["right"] == name


def test_while_the_gateway_is_down_errors_keep_their_format_and_an_event_source_reconnects(gateway, proxy):
    gateway.kill()
    try:
        assert proxy.file("down", "register", mark_named("down")).code == (503, "gateway-gone")
        with proxy.stream("", BEARER) as stream:
            assert (stream.status, stream.headers["Content-Type"]) == (200, "text/event-stream")
            assert stream.read() == b"retry: 1000\n\n"
    finally:
        gateway.start()
        gateway.until_healthy()


def test_the_owner_in_law_differs_where_an_assignment_needs_recordal(gateway):
    def read_right():
        return gateway.get("/rights/assigned", BEARER).json

    gateway.file("assigned-1", "register", mark_named("assigned", nice_classes=[9]))
    height = gateway.file("assigned-2", "extend", {"right": "assigned", "to": ["RU"]}).json["block"]
    with gateway.stream(f"?from={height}", BEARER) as stream:
        next(block for block in blocks_in(stream) if not read_right()["awaiting"])
    gateway.file("assigned-3", "assign", {"right": "assigned", "assignor": "ann", "assignee": "bob"})

    right = read_right()
    assert right["owners"] == [{"party": "bob", "share": "1/1"}]
    assert {row["office"]: row["owners"][0]["party"] for row in right["owners_in_law"]} == {"EM": "bob", "RU": "ann"}


@pytest.fixture(scope="module")
def generated(proxy, tmp_path_factory):
    return GeneratedClient(proxy.get("/openapi.json", BEARER).text, tmp_path_factory.mktemp("client"))


def test_the_python_generator_warns_only_that_it_cannot_send_plain_text(generated):
    assert re.findall(r"^(?:WARNING|ERROR).*", generated.output, re.MULTILINE) == [
        "WARNING parsing POST /api/v1/vouchers within default."
    ], generated.output


def test_the_generated_python_client_files_every_act_with_every_field(generated, proxy):
    with generated.connect(proxy) as client:
        for verb in VERBS:
            body = build_full_body(verb)
            act = getattr(generated.models, build_request_type(verb, OFFICES).__name__).from_dict(body)
            operation = generated.import_operation({"license": "license_"}.get(verb, verb.replace("-", "_")))

            entry = operation.sync(client=client, body=act, idempotency_key=f"generated-{verb}")

            assert act.to_dict() == body
            assert isinstance(entry, generated.models.Entry), entry
            assert entry.act == verb


def test_the_generated_python_client_reads_every_route(generated, proxy):
    with generated.connect(proxy) as client:

        def call(name, *arguments, **keywords):
            return generated.import_operation(name).sync(*arguments, client=client, **keywords)

        certificate = call("certificate", "mark-1")

        assert call("filing", "mark-1").state == "final"
        assert call("right", "mark-1").owners_in_law[0].owners[0].party == "ann"
        assert call("right", "no-such-right").code == "unknown-right"
        assert [right.right for right in call("rights", limit=2).items] == ["mark-1", "mark-2"]
        assert call("blocks", from_=1).items[0].time.tzinfo is not None
        assert call("status").office == "EM"
        keys_before = proxy.get("/keys", BEARER).json  # a block may be committed between two reads
        assert call("keys").to_dict() in (keys_before, proxy.get("/keys", BEARER).json)
        assert "BEGIN IPCHAIN" in call("vouch", body=generated.types.File(BytesIO(certificate.encode())))


def test_the_python_example_of_the_manual_runs(generated, gateway):
    (example,) = re.findall(
        r"```python\n(.*?)```", (ROOT / "docs" / "operate" / "gateway.md").read_text("utf-8"), re.DOTALL
    )
    environment = {**os.environ, "EM": gateway.address, "EM_TOKEN": TOKEN, "no_proxy": "*"}

    output = subprocess.check_output((sys.executable, "-c", example), cwd=generated.folder, env=environment, text=True)

    assert output == "final\n"


def test_openapi_typescript_gives_every_act_a_type(tmp_path):
    require("node")
    generator = Path(require("openapi-typescript"))
    compiler = generator.with_name("tsc")
    (tmp_path / "openapi.json").write_text(json.dumps(openapi(OFFICES, reads_need_token=True)), encoding="utf-8")
    subprocess.run((generator, "openapi.json", "-o", "gateway.ts"), cwd=tmp_path, capture_output=True, check=True)

    # A type such as `unknown` would accept the wrong bodies, which makes `@ts-expect-error` an error.
    lines = ['import type { paths } from "./gateway";']
    for verb in VERBS:
        body_type = f'paths["{API}/acts/{verb}"]["post"]["requestBody"]["content"]["application/json"]'
        body = build_full_body(verb)
        lines.append(f"({json.dumps(body)}) satisfies {body_type};")
        for name in body:
            lines += ["// @ts-expect-error", f"({json.dumps({**body, name: None})}) satisfies {body_type};"]
    (tmp_path / "acts.ts").write_text("\n".join(lines), encoding="utf-8")

    command = (compiler, "--strict", "--noEmit", "--skipLibCheck", "--lib", "es5", "acts.ts")
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert (result.returncode, result.stdout) == (0, "")
