"""An export replaces an existing file without `force` only if nothing of that file is lost."""

import pytest

from ipchain.errors import UsageError
from ipchain.report.export import Export, ExportFile

TABLE = b"seed,verdict,requests_pending\n1,holds,0\n"
EXPORT = Export([ExportFile("runs.csv", TABLE, "runs")])


def test_a_table_that_lacks_the_last_columns_is_completed(tmp_path):
    (tmp_path / "runs.csv").write_bytes(b"seed,verdict\n1,holds\n")
    EXPORT.write(tmp_path, force=False)
    assert (tmp_path / "runs.csv").read_bytes() == TABLE


@pytest.mark.parametrize(
    "old_table",
    [
        b"seed,verdict\n2,holds\n",
        b"seed,verdict\n1,hold\n",
        TABLE + b"2,holds,0\n",
        b"seed,verdict,requests_pending,remark\n1,holds,0,checked\n",
    ],
)
def test_a_table_with_other_values_is_kept(tmp_path, old_table):
    (tmp_path / "runs.csv").write_bytes(old_table)
    with pytest.raises(UsageError, match="already exists and differs"):
        EXPORT.write(tmp_path, force=False)
    assert (tmp_path / "runs.csv").read_bytes() == old_table
