"""The messages and records of each protocol, as unions to decode with."""

from ipchain.consensus.authority import messages as authority
from ipchain.consensus.hotstuff import messages as hotstuff
from ipchain.consensus.hotstuff import records as hotstuff_records
from ipchain.consensus.hub import messages as hub
from ipchain.consensus.pbft import messages as pbft
from ipchain.consensus.pbft import records as pbft_records
from ipchain.consensus.tendermint import messages as tendermint

AuthorityMessage = (
    authority.SignedBlock
    | authority.TurnTimeout
    | authority.ForwardedTimeout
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
HubMessage = hub.OrderedBatch | hub.Ack | hub.HubHeartbeat | hub.Fetch
PbftMessage = (
    pbft.PrePrepare
    | pbft.Prepare
    | pbft.Commit
    | pbft.Checkpoint
    | pbft.CheckpointCertificate
    | pbft.ViewChange
    | pbft.NewView
    | pbft.NewViewDigests
    | pbft.ViewChangeFetch
    | pbft.ViewChangeFetchReply
    | pbft.Status
    | pbft.CatchUp
    | pbft.Decided
    | pbft.BatchRequest
    | pbft.BatchResponse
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
    | tendermint.BlockRequest
    | tendermint.BlockResponse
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
