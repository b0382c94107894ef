class DeployError(Exception):
    """An error with a one-line message for the user: the problem and, if known, the remedy."""


class ServersUnavailable(DeployError):
    """The four servers are unavailable on this machine. The message says how to get them."""
