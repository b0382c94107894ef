"""Template filters for polls."""

from django.utils.translation import ngettext

from operations.json_types import Poll


def voters_label(poll: Poll) -> str:
    """A poll with one option asks for confirmations."""
    num = poll["num_voters"]
    if len(poll["options"]) == 1:
        return ngettext("%(num)s confirmation", "%(num)s confirmations", num) % {"num": num}
    return ngettext("%(num)s voter", "%(num)s voters", num) % {"num": num}
