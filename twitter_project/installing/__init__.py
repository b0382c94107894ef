"""The steps of `manage.py init`. The modules can be imported before the settings are loaded."""
