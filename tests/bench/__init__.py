"""Benchmarks: `python -m tests.bench.NAME`.

Code that also runs on another commit imports ipchain by the old paths, which every release has.
"""
