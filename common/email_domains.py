"""Converts international domains of e-mail addresses to the ASCII form that the site stores."""


def to_ascii_domain(domain: str) -> str:
    """Turns "müller.de" into "xn--mller-kva.de". Returns an invalid domain unchanged.

    Python's own codec follows IDNA 2003, which turns "straße.de" into another domain, "strasse.de".
    """
    if domain.isascii():
        return domain
    import idna  # imported lazily, because few sites need its tables

    try:
        return idna.encode(domain, uts46=True).decode()
    except ValueError:
        return domain


def with_ascii_domain(email: str) -> str:
    """Converts only the text after the last `@`, and validates nothing."""
    name, _, domain = email.rpartition("@")
    return f"{name}@{to_ascii_domain(domain)}" if name else email
