class DeployError(Exception):
    """One line for the user: the problem and, where there is one, the remedy."""


class ServersUnavailable(DeployError):
    """The four servers are unavailable on this machine. The message says how to get them."""
