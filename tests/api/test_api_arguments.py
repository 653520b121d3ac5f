"""The API accepts the values of NumPy, pandas and polars, and explains invalid arguments."""

import pytest

import ipchain
from ipchain.errors import UsageError


@pytest.fixture(scope="module")
def scenario(tmp_path_factory):
    file = tmp_path_factory.mktemp("arguments") / "short.ipchain.yaml"
    file.write_text("ipchain: 1\ntitle: Short\nduration: 3 s\noffices: [EM, JP, AU]\n")
    return ipchain.load(file)


@pytest.fixture(scope="module")
def result(scenario):
    return ipchain.run(scenario, seed=3)


@pytest.mark.slow
@pytest.mark.parametrize("constructor", ["int64", "uint8", "float64", "array"])
def test_a_numpy_seed_gives_the_same_run(scenario, result, constructor):
    import numpy as np

    seed = getattr(np, constructor)(3)
    assert ipchain.run(scenario, seed=seed).trace_hash == result.trace_hash
    assert ipchain.run(ipchain.load(scenario.path, seed=seed)).trace_hash == result.trace_hash
    assert scenario.set("seed", seed).seed == 3


@pytest.mark.slow
def test_other_numpy_arguments_give_a_run_that_can_be_saved(scenario, tmp_path):
    import numpy as np

    loaded = ipchain.load(np.str_(scenario.path), overrides=np.array(["seed=2"]))
    changed = loaded.set("offices", np.array(["EM", "US", "AU"])).set("consensus.block_size", np.int32(5))
    how = {"strict": np.True_, "progress": np.False_, "signatures": np.str_("ideal"), "speed": np.float32(1)}
    played = ipchain.run(changed, wall_time_us=np.int32(2 * 10**9), **how)
    assert played.save(tmp_path).name == "short-2"
    assert played.at(np.int64(5)).at_us == played.at(np.float64(5.5)).at_us == 5


@pytest.mark.slow
def test_seeds_may_be_an_array_or_a_series():
    import numpy as np
    import pandas as pd
    import polars as pl

    comparison = ipchain.load("two-stories")
    for kind in (np.array, pd.Series, pl.Series):
        assert repr(comparison.with_seeds(kind([1, 2])).seeds) == "(1, 2)"


@pytest.mark.slow
def test_tables_take_slices_lists_and_masks(result):
    import numpy as np

    table = result.offices
    rows = list(table)
    assert list(table[:2]) == list(table[np.arange(2)]) == list(table[np.arange(3) < 2]) == rows[:2]
    assert list(table[::-1]) == rows[::-1]
    assert table[np.int64(-1)] == rows[-1]
    assert table[: np.int8(2)][["office"]].to_pandas().shape == (2, 1)
    with pytest.raises(IndexError, match="no row 3"):
        table[3]
    for key in (None, 1.5, [True], (0, "office"), slice("a", None), ["nope"]):
        with pytest.raises(UsageError):
            table[key]


@pytest.mark.parametrize("how", [{"seed": 1.5}, {"seed": "7"}, {"speed": 0}, {"transport": "tcp"}, {"signatures": 1}])
def test_an_invalid_argument_is_named(scenario, how):
    with pytest.raises(UsageError, match=next(iter(how))):
        ipchain.run(scenario, **how)
