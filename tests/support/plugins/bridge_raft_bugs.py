"""The Raft of `bridge_raft.py`, unchanged and with bugs that only a late message of the same term shows.

Without pre-votes, all of them also miss the bound on progress where an office stays deaf and keeps campaigning.

From the repository's root: ipchain fuzz tests/support/plugins/bridge_raft_bugs.py:ForgetsVoteOnYielding --allow-code
"""

import sys

from ipchain.extend import Bridge

PROGRAM = (sys.executable, "-S", "tests/support/plugins/bridge_raft.py")


class PlainRaft(Bridge):
    command = (*PROGRAM, "")


class ForgetsVoteOnYielding(Bridge):
    command = (*PROGRAM, "forgets-vote-on-yielding")


class ForgetsVoteAsLeader(Bridge):
    command = (*PROGRAM, "forgets-vote-as-leader")


class AssertsMatchAtRefusal(Bridge):
    command = (*PROGRAM, "asserts-match-at-refusal")


class AssertsRoleAtRefusal(Bridge):
    command = (*PROGRAM, "asserts-role-at-refusal")
