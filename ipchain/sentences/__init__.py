"""The catalogue of sentences: code names a key and its arguments, and one file per language has the templates.

Read `sentence` first.
"""
