"""The version of this code, and the format of the data that it stores.

Both numbers are written here, because a container image or a source archive has no git history to
derive them from. The wheel takes its version from this file. docs/releasing.md says when they
change.
"""

VERSION = "0.8.0.dev0"
# The first change to the stored data after a release raises this number.
DATA_FORMAT = 8


def describe_version() -> str:
    """Returns a line whose first word is the version, so that a script can extract it."""
    return f"{VERSION} (data format {DATA_FORMAT})"
