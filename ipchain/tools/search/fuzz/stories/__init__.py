"""Draw a legal story for the fuzzer: a few rights, every act of the law, and the last days of their periods.

While a story is drawn, it is executed on registers of its own, so most acts fit the state of their right: the assignor
is an owner, the decision names a pending challenge. The others are unlawful on purpose. Each story favours some kinds
of act (swarm testing, Groce and others 2012). The guarantees `register-rules` and `due-dates` judge the outcomes.

Read `drawing` first, then `story`. `fuzz.acts` draws the simpler life of a single right.
"""
