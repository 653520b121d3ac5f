"""A live run with one process per office and a real broker, on one computer.

Read `world` first.

| module | job |
|---|---|
| world | starts, drives and ends the run |
| remote_office | controls the successive processes of one office |
| fork_server, fork_client, run_layout | start processes and clean up |
| broker_proxy, mqtt_packets | intercept the traffic between an office and the broker |
| link_emulator | delays and drops messages |
| paced_frames | flow control on limited links |
| event_merger | merges the events of all processes into one trace |
"""
