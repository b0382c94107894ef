"""A school on one server, behind its Caddyfile, under the load of `tests/locust-tests/hour.py`."""
