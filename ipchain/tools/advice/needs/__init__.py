"""Needs files: a consortium's requirements, and the trial scenarios that test each. Read `model` first."""
