"""`manage.py audit`: checks that all derived data still agrees with the databases.

Most modules define one check. `checks.py` defines the type `Check`, and `runner.py` runs the
checks.
"""
