"""The formats of dates in the admin. Django looks for them in a package for each language."""
