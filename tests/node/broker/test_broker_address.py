import pytest

from ipchain.errors import UsageError
from ipchain.node.broker.address import BrokerAddress, parse_broker_address


@pytest.mark.parametrize(
    ("text", "address"),
    [
        ("mqtts://broker.example:8884", BrokerAddress("broker.example", 8884, secured=True)),
        ("mqtts://broker.example", BrokerAddress("broker.example", 8883, secured=True)),
        ("broker.example:8884", BrokerAddress("broker.example", 8884, secured=True)),
        ("mqtts://[2001:db8::1]:8883", BrokerAddress("2001:db8::1", 8883, secured=True)),
        ("mqtt://127.0.0.1:40123", BrokerAddress("127.0.0.1", 40123, secured=False)),
        ("mqtt://localhost", BrokerAddress("localhost", 1883, secured=False)),
        ("mqtt://[::1]:1883", BrokerAddress("::1", 1883, secured=False)),
    ],
)
def test_an_address_is_read_and_written_alike(text, address):
    assert parse_broker_address(text) == address
    assert parse_broker_address(str(address)) == address


@pytest.mark.parametrize(
    "text",
    ["", "http://broker.example", "mqtts://", "mqtts://broker:99999", "mqtts://broker:x", "mqtts://a/b", "mqtts://u@b",
     "mqtts://[::1", "::1", "broker..example"],
)  # fmt: skip
def test_what_is_no_address_is_answered_with_an_example(text):
    with pytest.raises(UsageError, match=r"mqtts://broker\.example:8883"):
        parse_broker_address(text)


@pytest.mark.parametrize("text", ["mqtt://broker.example", "mqtt://10.0.0.1:1883", "mqtt://localhost.example"])
def test_an_open_broker_elsewhere_is_refused(text):
    with pytest.raises(UsageError, match="open to everybody"):
        parse_broker_address(text)
