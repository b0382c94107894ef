"""The folded form of a display name, by which members are searched and sorted.

Databases cannot fold, so `User.folded_name` stores the result.
"""

import unicodedata
from typing import Any

from django.db import models

from common.text.folding import fold, spell_out_umlauts


def list_spellings(text: str) -> list[str]:
    """Returns the folded text and, if it has umlauts, also the form with ae, oe and ue."""
    spelt_out = spell_out_umlauts(unicodedata.normalize("NFC", text))
    return [spelling for spelling in dict.fromkeys([fold(text), fold(spelt_out)]) if spelling]


def fold_name(display_name: str) -> str:
    return " ".join(list_spellings(display_name))


class FoldedNameField(models.TextField):
    """Saving a model fills this column, also with `bulk_create`."""

    def pre_save(self, model_instance: Any, add: bool) -> str:
        value = fold_name(model_instance.display_name)
        setattr(model_instance, self.attname, value)
        return value
