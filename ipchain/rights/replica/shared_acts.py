"""The list of dealings, stored once for all simulated offices that agree on it."""

from collections.abc import Sequence
from typing import Any

from ipchain.rights.records.recorded_act import RecordedAct


class SharedActs(Sequence[RecordedAct]):
    """One office's dealings: the first `count` items of a list that is shared with other offices.

    The list is copied only when this office appends a dealing that differs from theirs.
    """

    __slots__ = ("_acts", "_count")

    def __init__(self, acts: list[RecordedAct], count: int) -> None:
        self._acts = acts
        self._count = count

    def __len__(self) -> int:
        return self._count

    def __getitem__(self, index: Any) -> Any:
        return self._acts[range(self._count)[index]]

    def append(self, act: RecordedAct) -> None:
        """Append a dealing."""
        if self._count == len(self._acts):
            self._acts.append(act)
        elif self._acts[self._count] != act:
            self._acts = [*self._acts[: self._count], act]
        self._count += 1

    def copy(self) -> SharedActs:
        """Return a copy that can be appended to independently."""
        return SharedActs(self._acts, self._count)
