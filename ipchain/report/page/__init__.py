"""The HTML page of a run: sections, templates and rendering."""
