"""The parts of one replica of the registers, behind the facade `rights.register.Registers`.

The `executor` has an entry judged (`judging`), and collects the consequences in a `draft`. The result is a `delta`,
and applying one is the only way to change the `store`. The modules named `*_queries` read the store.
"""
