"""The tests, in folders that mirror the packages of ipchain. CONTRIBUTING.md explains the layout."""
