"""Finds, configures, starts and probes an MQTT broker: Mosquitto or the NATS server.

Read `server` first.

The broker is not trusted: it may lose, repeat or reorder messages, and offices sign theirs. Its job is to keep
strangers out and to restrict each office to its own topics.

Not here: the messages (`node.wire`), the offices' connections (`node.mqtt`).
"""
