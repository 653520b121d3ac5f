"""Scripts that regenerate the repository's pictures, tables and test vectors: `python -m tests.maintenance.NAME`."""
