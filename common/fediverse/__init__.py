"""Names the people, posts and domains of other servers."""
