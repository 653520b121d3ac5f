"""The commands that help to write a scenario: they create, check, explain and list, and preview an import."""
