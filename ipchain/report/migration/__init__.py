"""Converts the results that earlier releases stored, where they are read. No file is changed.

Only this package knows their names and forms. `documents` says where each stands in the stored JSON, `names` what it
is called today, and `page_data` rebuilds what an old report lacks.
"""
