"""Close a listening socket without losing a connection that it has just accepted.

asyncio makes a connection's transport one turn of the loop after accepting it. If the server is closed by then, the
connection stays open until it is collected, and its client waits.
"""

import asyncio


def stop_listening(server: asyncio.Server) -> None:
    """Accept no more, and close the server in the next turn. One turn later, all protocols have their connection."""
    loop = server.get_loop()
    for listening in server.sockets:
        loop.remove_reader(listening.fileno())
    loop.call_soon(server.close)
