from django.contrib.auth.hashers import BCryptSHA256PasswordHasher


class FewRoundsBCrypt(BCryptSHA256PasswordHasher):
    """The bcrypt hasher of production, with the lowest cost factor. Only tests use it."""

    rounds = 4
