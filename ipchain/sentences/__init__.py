"""The catalogue of sentences: code builds a key with facts, and one file per language has the words."""
