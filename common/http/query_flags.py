"""The values of a yes-or-no query parameter.

A gateway passes them to an operation as text, exactly as a client of the API sends them in a URL.
"""

from typing import Final

QUERY_TRUE: Final = "true"
QUERY_FALSE: Final = "false"
