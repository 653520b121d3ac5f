"""HTTP and JSON in front of one running office (docs/gateway.md).

A gateway remembers nothing: every answer comes from the office's control socket. It needs Starlette and uvicorn.
"""
