"""Holds the pytest plugins that choose, distribute and report the tests."""
