"""Finds the configurations that meet a needs file, by comparing trial scenarios derived from it.

Read `advice` first.
"""
