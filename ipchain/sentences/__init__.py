"""The catalogue of sentences: code names a key and its facts, and one file per language has the words.

Read `sentence` first.
"""
