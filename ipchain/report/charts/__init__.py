"""Draws the charts of a page as SVG, by pure functions of plain data and words. Read `svg` first, then `plot`."""
