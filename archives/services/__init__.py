"""Starts jobs, runs them under a lease, and prunes them."""
