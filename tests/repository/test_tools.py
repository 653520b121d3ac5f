"""A missing tool skips a test, and fails it only on request."""

import pytest

from tests.support.requirements import STRICT, require


@pytest.mark.parametrize(
    ("variables", "outcome"),
    [({}, pytest.skip), ({"CI": "true"}, pytest.skip), ({STRICT: "0"}, pytest.skip), ({STRICT: "1"}, pytest.fail)],
)
@pytest.mark.parametrize("name", ["no-such-program", "root"])
def test_only_the_switch_turns_a_skip_into_a_failure(monkeypatch, variables, outcome, name):
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    monkeypatch.delenv(STRICT, raising=False)
    for variable, value in variables.items():
        monkeypatch.setenv(variable, value)

    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match=f"needs {name}") as raised:
        require(name)

    assert raised.type is outcome.Exception


def test_the_nats_server_of_the_virtual_environment_is_found_without_activating_it(monkeypatch):
    monkeypatch.setenv(STRICT, "1")
    monkeypatch.setenv("PATH", "")

    assert require("nats").endswith("/nats-server")
