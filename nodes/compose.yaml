# The same as systemd/, with containers. Both services use the host's network and run as the owner of their folders.
#
#   make wheel                                             once, in the clone
#   export IPCHAIN_USER=$(id -u):$(id -g)
#   docker compose -f nodes/compose.yaml up -d broker      beside the folder `network` (ipchain network up --no-start)
#
# Beside the folder `EM`, with OFFICE=EM and IPCHAIN_BROKER=broker.example:8883 exported:
#
#   docker compose -f nodes/compose.yaml run --rm -e IPCHAIN_NEW=yes office     first start; then Ctrl-C
#   docker compose -f nodes/compose.yaml up -d office

# One project per office, so that a second office does not replace the first.
name: ipchain-${OFFICE:-broker}

services:
  broker:
    image: eclipse-mosquitto:2
    command: mosquitto -c ${PWD}/network/broker/mosquitto.conf
    user: ${IPCHAIN_USER}
    network_mode: host
    volumes:
      - ${PWD}/network/broker:${PWD}/network/broker:ro
    restart: always

  office:
    build:
      context: ../dist
      dockerfile_inline: |
        FROM python:3.13-slim
        COPY *.whl /tmp/
        RUN pip install --no-cache-dir /tmp/*.whl
        ENTRYPOINT ["ipchain"]
    command: node ${OFFICE:-EM} --consortium consortium.yaml --folder . --passphrase-file passphrase
    user: ${IPCHAIN_USER}
    network_mode: host
    working_dir: /office
    environment:
      IPCHAIN_BROKER: ${IPCHAIN_BROKER:-localhost:8883}
      IPCHAIN_NEW: ${IPCHAIN_NEW:-no}
    volumes:
      - ${PWD}/${OFFICE:-EM}:/office
    stop_grace_period: 60s
    restart: unless-stopped
