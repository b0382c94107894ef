"""Runs PostgreSQL, Redis, RabbitMQ and Elasticsearch for tests, benchmarks and `make stack`.

This package may import only the standard library, because `make services` runs it with the system's
Python, before `.venv` exists.
"""
