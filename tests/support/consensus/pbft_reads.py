"""Read-only requests to a PBFT core, and their confirmations."""

from ipchain.foundation.trace import CopyConfirmed


def asks(net, seat, reference="q"):
    node = net.places[net.offices[seat]]
    net.carry_out(node.office, node.core.confirm(net.now, reference))


def confirmed(net, seat):
    return [event.height for event in net.seen(CopyConfirmed, net.offices[seat])]
