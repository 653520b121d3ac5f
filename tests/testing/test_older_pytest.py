"""pytest loads the plugin for every suite in the environment, also in a project that pins an older pytest."""

import runpy

import pytest

from ipchain.testing import answers, lock, plugin


@pytest.mark.parametrize("module", [answers, lock, plugin])
def test_the_plugin_loads_without_the_name_that_pytest_8_4_added(module, monkeypatch):
    monkeypatch.delattr(pytest, "TerminalReporter")
    assert runpy.run_path(module.__file__)["__doc__"] == module.__doc__
