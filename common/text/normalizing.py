"""Unicode normalization in linear time.

Python sorts a run of combining marks in quadratic time, which takes seconds for 64 kB. No language
has long runs, so such runs are normalized in pieces.
"""

import re
import unicodedata
from itertools import pairwise
from typing import Literal

# Matches marks and symbols, and the two letters of half-width Japanese that decompose into marks.
_LONG_RUN = re.compile(r"(?:[^\w\x00-\x7f]|[\uff9e\uff9f]){300}")


def to_normal_form(form: Literal["NFC", "NFKC"], text: str) -> str:
    if text.isascii():
        return text
    cuts = [0, *(run.end() for run in _LONG_RUN.finditer(text)), len(text)]
    return "".join(unicodedata.normalize(form, text[start:end]) for start, end in pairwise(cuts))
