"""Writes: jobs are started, run under a lease, and pruned."""
