"""The functions that change media's rows and files."""
