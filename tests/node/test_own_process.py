"""What an office settles for a process that is its own."""

import gc
import sys

import pytest

from ipchain.node.start import SWITCH_INTERVAL_S, configure_process


def test_threads_take_short_turns_inside_and_all_is_as_before_afterwards_also_after_an_error():
    before, inside = (sys.getswitchinterval(), gc.get_threshold()), []

    def live():
        with configure_process():
            inside.append((sys.getswitchinterval(), gc.isenabled()))
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        live()

    assert inside == [(pytest.approx(SWITCH_INTERVAL_S), True)]
    assert (sys.getswitchinterval(), gc.get_threshold()) == before
