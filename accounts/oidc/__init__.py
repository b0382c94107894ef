"""The OpenID Connect protocol. It knows nothing of accounts, and stores no token."""
