"""The characters that no tweet may hold: PostgreSQL, UTF-8 or twitter-text refuses them."""

import re

UNSTORABLE = re.compile("[\x00\ud800-\udfff\ufeff\ufffe\uffff]")


def storable(text: str) -> str:
    return UNSTORABLE.sub("", text)
