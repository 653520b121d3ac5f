"""Serves an HTTP and JSON API in front of one running office (docs/operate/gateway.md).

A gateway is stateless: every response comes from the office's control socket. It needs Starlette and uvicorn.
Read `routes` first.
"""
