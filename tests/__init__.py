"""The tests, in folders that mirror the packages of ipchain. docs/project/testing.md explains the layout."""
