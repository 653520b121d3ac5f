"""ipchain's Raft without the buffer for appends that arrive early."""

from dataclasses import replace

from ipchain.consensus.raft.core import RaftCore


class NoBuffer(RaftCore):
    """Raft whose followers refuse every append behind a gap, as etcd's do."""

    def __init__(self, context, settings):
        super().__init__(context, replace(settings, max_early_appends=0))
