"""Tools that are built on the simulator. Each holds its own logic, output and command.

No other package imports them. The command line finds their commands in `cli.app` and their inputs in
`cli.tool_inputs`, by import path.
"""
