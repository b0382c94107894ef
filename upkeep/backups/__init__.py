"""The commands `backup` and `restore`. docs/operations/backup.md describes them.

`restore` reads a backup before the settings exist, so `manifest`, `folder`, `copying` and
`reporting` must work without settings.
"""
