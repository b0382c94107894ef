"""Makes the files and data that tests use as input."""
