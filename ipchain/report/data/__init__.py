"""The data of a run's page as plain values, with a module for each section. Read `run` first."""
