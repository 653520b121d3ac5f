"""Serves an HTTP and JSON API in front of one running office (docs/operate/gateway.md).

A gateway is stateless: every response comes from the office's control socket. It needs Starlette and uvicorn.
Read `routes` first.

Requests: `server` authenticates them with `tokens`, `acts` parses their bodies, and `link` passes them to the office.
`write_log` logs the writes, and `paths` handles the prefix of a reverse proxy.
Responses: `answers`, `refusals`, `events`, `page` and `openapi`. `freshness` and `certificates` qualify them.
Commands: `command` is `ipchain gateway`, and `tokens_command` is `ipchain tokens`.

Not here: starting the gateways of a local network (`node.local_network.gateways`).
"""
