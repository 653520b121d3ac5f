"""The campaign `scaled_caps` names caps that exist."""

import pytest

from tests.campaigns.scaled_caps import CAPS, check_caps_exist

pytestmark = pytest.mark.slow


def test_every_listed_cap_exists_and_is_read():
    check_caps_exist(CAPS)
