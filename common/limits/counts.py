"""The limits on how many things a user can have, which the help also names."""

MAX_ALIASES = 5  # the accounts on other servers that may move to one account
MAX_BROADCASTS_PER_DAY = 5  # to everybody, and to each group
MAX_REMINDERS = 3  # of one poll
MAX_DOMAIN_BLOCKS = 20_000
MAX_GROUPS = 200  # on a site
MAX_GROUP_ADDITIONS = 500  # people in one request
MAX_GROUP_MEMBERS = 1000  # so that one queue message reaches them all
MAX_PASSKEYS = 10
MAX_PINNED = 5  # on a profile, and in a group
MAX_PUSH_BODY_LENGTH = 140  # in characters
MAX_SUBSCRIPTIONS = 20  # for pushes; a new subscription replaces the least recently renewed
NUM_RECOVERY_CODES = 10
