"""One office as a process: keys, store, broker connection and control socket around an `Office`.

Read `node` first.

| module | job |
| start, config, first_store, instances | configure a node, open its store, number its start |
| node | the running office |
| host, record_writer, clock | inputs, effects, group commit and timers in real time |
| control_server, control_client, control_messages | the local control socket |
| freshness | how current its copy of the ledger is |
| status_page, log | metrics, health and log |
| peer_recovery, last_heard_file | drive `ipchain.office.recovery.restart` over the wire |
| quarantine | the guards of an office that may not vote |
| renewals, validator_wait | the checks and the wait after a key change in the consortium file |
| recording, replay | record inputs and replay them |
| failpoints | places where tests kill a node |

Not here: the office (`ipchain.office`), the command line (`ipchain.cli.offices.node_run`).
"""
