"""The site id, which pairs a site's databases with its storage and its search index.

The site deletes stored files that have no database row, and search documents that have no tweet. If
it were connected to the wrong database, it would delete all of them. So every such deletion first
compares the ids.

The package is in `messaging` because this app has its tables in every database.
`search/indexing/pairing.py` handles the index.
"""
