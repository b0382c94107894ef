"""Marks the texts of Django's admin that Django's German or Spanish catalogue lacks.

`make translations` copies them into the site's catalogues. Nothing imports this module.
"""

from django.utils.translation import gettext_noop

# Translators: The button that runs the chosen action on the selected rows of a list.
gettext_noop("Run")
gettext_noop("- Select an option -")
gettext_noop("Pagination %(name)s")
gettext_noop("Pagination %(name)s entries")
gettext_noop(
    "Are you sure you want to delete the %(object_name)s “%(escaped_object)s”? "
    "All of the following related items will be deleted:"
)
gettext_noop(
    "Deleting the %(object_name)s “%(escaped_object)s” would result in deleting related objects, "
    "but your account doesn't have permission to delete the following types of objects:"
)
gettext_noop(
    "Deleting the %(object_name)s “%(escaped_object)s” would require deleting the following "
    "protected related objects:"
)
