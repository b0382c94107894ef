"""The folded form of a display name, by which members are searched and sorted.

Databases cannot fold, so `User.folded_name` stores the result, and `User.folded_from` the name from
which it came. `accounts.services.folded_names` renews the rows in which that name is outdated.
"""

import unicodedata
from typing import Any

from django.db import models
from django.db.models import F, Q

from common.text.folding import fold, spell_out_umlauts

IS_OUTDATED = ~Q(folded_from=F("display_name"))


def list_spellings(text: str) -> list[str]:
    """Returns the folded text and, if it has umlauts, also the form with ae, oe and ue."""
    spelt_out = spell_out_umlauts(unicodedata.normalize("NFC", text))
    return [spelling for spelling in dict.fromkeys([fold(text), fold(spelt_out)]) if spelling]


def fold_name(display_name: str) -> dict[str, str]:
    """Returns the two columns for this name."""
    return {"folded_name": " ".join(list_spellings(display_name)), "folded_from": display_name}


class FoldedNameField(models.TextField):
    """One of the two columns. Saving a model fills it, also with `bulk_create`."""

    def pre_save(self, model_instance: Any, add: bool) -> str:
        value = fold_name(model_instance.display_name)[self.attname]
        setattr(model_instance, self.attname, value)
        return value
