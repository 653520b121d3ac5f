"""The commands that read stored runs and their certificates."""
