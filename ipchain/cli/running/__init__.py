"""`ipchain run`. Read `run` first."""
