"""The length of a tweet by twitter-text's weights.

A link counts 23, an emoji 2, a character of most scripts 1 and a CJK character 2. On a site that
federates, the host of a remote handle counts nothing.
"""

import re

from common.fediverse.handles import drop_remote_hosts
from common.text import emoji
from common.text.lines import with_lf
from common.text.links import find_links
from common.text.normalizing import to_normal_form

LINK_WEIGHT = 23
_EMOJI_WEIGHT = 2
# All other characters weigh 2.
_SINGLE_WEIGHT_PATTERN = re.compile("[\0-\u10ff\u2000-\u200d\u2010-\u201f\u2032-\u2037]")

# The longest content that is parsed. 140 of the longest emoji (11 code points each) fit, and so
# does a URL of some 3,700 characters.
MAX_CHARACTERS = 4000
# A thread that is posted in one request has at most this many tweets.
MAX_THREAD_POSTS = 25
# Those tweets together count at most this much, so that the request fits into `MAX_BODY_BYTES`.
MAX_THREAD_LENGTH = 7000

# Most tweets are ASCII and do not match this pattern: they have neither links nor emoji, and each
# character counts 1.
_MAY_BE_LINK = re.compile(r"\.\w")


def measure(content: str) -> int:
    """Returns the sum of the weights, in linear time."""
    content = drop_remote_hosts(with_lf(content))
    if content.isascii() and not _MAY_BE_LINK.search(content):
        return len(content)
    content = to_normal_form("NFC", content)
    length = position = 0
    for start, end in find_links(content):
        length += _measure_words(content[position:start]) + LINK_WEIGHT
        position = end
    return length + _measure_words(content[position:])


def _measure_words(text: str) -> int:
    rest, emoji_count = emoji.SEQUENCE.subn("", text)
    single_weight_count = len(_SINGLE_WEIGHT_PATTERN.findall(rest))
    return _EMOJI_WEIGHT * emoji_count + single_weight_count + 2 * (len(rest) - single_weight_count)
