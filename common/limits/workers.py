"""The limits on the web workers of a site on one server."""

# With more of them, the first worker's share of the connections to PostgreSQL would be too small
# for its background work.
MAX_WORKERS = 8
