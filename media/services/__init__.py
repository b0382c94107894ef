"""The functions that change the media service's rows and files."""
