from functools import cache

import pytest

from ipchain.cli.app import main
from tests.support.released.releases import RELEASED, unpack
from tests.support.released.stored_ledgers import open_release, open_rulings


@pytest.fixture(scope="session")
def scenarios_of(tmp_path_factory):
    """Give the scenarios of a release by name. Tests share them, because loading costs more than replaying."""
    return cache(lambda release: open_release(release, tmp_path_factory.mktemp(release)))


@pytest.fixture(scope="session")
def rulings_of(tmp_path_factory):
    """Give the scenarios of an archive of `RULINGS` by name."""
    return cache(lambda name: open_rulings(name, tmp_path_factory.mktemp("rulings")))


@pytest.fixture
def command(release, tmp_path, monkeypatch, capfd):
    """Runs a command in a new folder with the samples of the release, and returns what it printed."""
    unpack(RELEASED / release / "samples.tar.xz", tmp_path)
    monkeypatch.chdir(tmp_path)

    def run(words, exit_code=0):
        code = main(words.split())
        output = capfd.readouterr()
        assert code == exit_code, output.out + output.err
        return output.out + output.err if exit_code else output.out

    return run
