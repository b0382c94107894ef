"""The words of a member's bio, location and profile fields, by which people are searched.

Databases cannot fold, so `User.profile_words` stores the result. Each word follows a space, so a
plain LIKE finds its start.
"""

import unicodedata
from itertools import chain
from typing import Any

import orjson
from django.db import models

from accounts.models.folded_names import list_spellings

SOURCE_COLUMNS = ("bio", "location", "fields")


def split_words(text: str) -> list[str]:
    """Returns the runs of letters, marks and digits."""
    return "".join(char if unicodedata.category(char)[0] in "LMN" else " " for char in text).split()


def join_profile_words(bio: str, location: str, fields: str) -> str:
    text = " ".join(chain([bio, location], *orjson.loads(fields or "[]")))
    words = dict.fromkeys(split_words(" ".join(list_spellings(text))))
    return "".join(f" {word}" for word in words)


class ProfileWordsField(models.TextField):
    """Saving a model fills this column, also with `bulk_create`."""

    def pre_save(self, model_instance: Any, add: bool) -> str:
        value = join_profile_words(*(getattr(model_instance, name) for name in SOURCE_COLUMNS))
        setattr(model_instance, self.attname, value)
        return value
