"""The site id, which pairs a site's databases with its storage and its search index.

Files without a row are deleted, and so are documents without a tweet. Beside the wrong database
that would be all of them. So every such deletion first compares the ids.

The package is here because this app has its tables in every database. `search/pairing.py` handles
the index.
"""
