"""The settings of `make run`, with bcrypt at its smallest cost."""

from twitter_project.settings.dev import *  # noqa: F403

PASSWORD_HASHERS = ["accounts.hashers.FewRoundsBCrypt"]
