"""The data of a run's page as plain values. Each section has a module with a struct and a `gather_` function."""
