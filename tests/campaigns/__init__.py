"""Long searches and measurements, of which the tests run samples: `python -m tests.campaigns.NAME`."""
