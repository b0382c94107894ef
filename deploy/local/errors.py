class DeployError(Exception):
    """One line for the user: the problem and, where there is one, the remedy."""


class ServersUnavailable(DeployError):
    """The four servers cannot be had on this machine. The message says how to get them."""
