from django.contrib.auth.hashers import BCryptSHA256PasswordHasher


class FewRoundsBCrypt(BCryptSHA256PasswordHasher):
    """Production's bcrypt at the lowest cost. Only tests use it."""

    rounds = 4
