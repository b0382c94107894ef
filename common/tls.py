"""The settings with which our own TLS clients verify a server."""

import ssl


def make_context(ca_file: str | None = None) -> ssl.SSLContext:
    """Returns a context that trusts the system's authorities, and those in the file."""
    context = ssl.create_default_context()
    if ca_file:
        context.load_verify_locations(ca_file)
    accept_private_authorities(context)
    return context


def accept_private_authorities(context: ssl.SSLContext) -> None:
    """Stops the context from demanding the extensions that public authorities set.

    Python demands them by default, but an authority from a plain `openssl req -x509` has no key
    usage. The context still verifies the chain, the dates and the host name.
    """
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
