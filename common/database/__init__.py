"""Transactions and queries that work on both PostgreSQL and SQLite."""
