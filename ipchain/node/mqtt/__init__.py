"""The MQTT transport of a node: signed frames over an untrusted broker.

Read `port` first.

    port = MqttPort(login, consortium, signer, instance, owner)
    async with asyncio.TaskGroup() as tasks:
        tasks.create_task(port.run())  # connects and reconnects

Frames for one topic from one loop iteration share a publish, because the client library costs more than a signature.
Consensus messages use QoS 0, because protocols retransmit; catch-up messages use QoS 1.

Not here: frames and their checks (`node.wire`), running and probing a broker (`node.broker`).
"""
