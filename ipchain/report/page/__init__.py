"""The HTML page of a run, with a module for each section. Read `render` first, then `sections`."""
