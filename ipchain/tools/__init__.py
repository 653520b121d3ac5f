"""Tools that are built on the simulator. No other package imports them."""
