"""How a test reports a check that does not hold. `filterwarnings` imports this, so it loads no simulator."""

import pytest


class MustCheckFailed(Exception):
    """A `must` check failed or was not tested. Reported without a traceback."""


class WishUnmet(pytest.PytestWarning):
    """A `should` check failed or was not tested."""
