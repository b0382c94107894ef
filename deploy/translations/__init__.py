"""Keeps the catalogues in `twitter_project/locale`. docs/translating.md is the guide."""
