"""The messages and records of each protocol, as unions to decode with."""

from ipchain.consensus.authority import messages as authority
from ipchain.consensus.hotstuff import messages as hotstuff
from ipchain.consensus.hotstuff import records as hotstuff_records
from ipchain.consensus.hub import messages as hub
from ipchain.consensus.pbft import messages as pbft
from ipchain.consensus.pbft import records as pbft_records
from ipchain.consensus.tendermint import messages as tendermint

AuthorityMessage = (
    authority.Signed
    | authority.GiveUp
    | authority.ForwardedGiveUp
    | authority.Status
    | authority.CatchUp
    | authority.Decided
)
HotStuffMessage = (
    hotstuff.Proposal
    | hotstuff.Vote
    | hotstuff.Timeout
    | hotstuff.QuorumCertificate
    | hotstuff.TimeoutCertificate
    | hotstuff.Status
    | hotstuff.CatchUp
    | hotstuff.Decided
)
HubMessage = hub.Ordered | hub.Held | hub.Standing | hub.Missed
PbftMessage = (
    pbft.PrePrepare
    | pbft.Prepare
    | pbft.CommitVote
    | pbft.Checkpoint
    | pbft.CheckpointCertificate
    | pbft.ViewChange
    | pbft.NewView
    | pbft.NewViewInBrief
    | pbft.ViewChangesWanted
    | pbft.ViewChangeGiven
    | pbft.Status
    | pbft.CatchUp
    | pbft.Decided
    | pbft.BatchWanted
    | pbft.BatchGiven
    | pbft.ReadRequest
    | pbft.ReadReply
)
TendermintMessage = (
    tendermint.Proposal
    | tendermint.Prevote
    | tendermint.Precommit
    | tendermint.Polka
    | tendermint.Status
    | tendermint.CatchUp
    | tendermint.Decided
    | tendermint.BodyWanted
    | tendermint.BodyGiven
)
HotStuffRecord = hotstuff_records.VoteRecord | hotstuff_records.TimeoutRecord
PbftRecord = (
    pbft_records.PrePrepareRecord
    | pbft_records.BatchRecord
    | pbft_records.PreparedRecord
    | pbft_records.ViewChangeRecord
    | pbft_records.NewViewRecord
    | pbft_records.CheckpointRecord
)
