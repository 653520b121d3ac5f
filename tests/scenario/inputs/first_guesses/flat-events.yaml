version: 1
name: Sale during an outage
nodes: [USPTO, EUIPO, JPO]
protocol: raft
actors:
  - name: Acme Corp
    country: US
  - name: Bob
    country: Japan
events:
  - time: 1s
    action: register
    id: TM1
    type: trademark
    owner: Acme Corp
    node: USPTO
  - time: 5s
    action: crash
    node: JPO
    duration: 10s
  - time: 8s
    action: transfer
    id: TM1
    from: Acme Corp
    to: Bob
assertions:
  - type: at_end
    right: TM1
    owner: Bob
