"""The lifetime of the cookies that outlast a visit."""

from datetime import timedelta

COOKIE_LIFETIME = timedelta(days=400)  # the longest that browsers allow
