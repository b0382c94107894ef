"""The limits on passwords. Routes of several services take one to confirm an action."""

# Counted in characters after NFC normalization.
MIN_LENGTH, MAX_LENGTH = 7, 128
# NFC combines at most four characters into one.
MAX_UNNORMALIZED_LENGTH = 4 * MAX_LENGTH
