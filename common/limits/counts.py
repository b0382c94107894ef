"""The limits on how many things a user can have, which the help also names."""

MAX_ALIASES = 5  # the accounts on other servers that may move to one account
MAX_DOMAIN_BLOCKS = 20_000
MAX_PASSKEYS = 10
MAX_PINNED = 5
MAX_PUSH_BODY_LENGTH = 140  # in characters
MAX_SUBSCRIPTIONS = 20  # for pushes; a new subscription replaces the least recently renewed
NUM_RECOVERY_CODES = 10
