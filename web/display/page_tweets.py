"""The fields that pages add to a tweet for their templates."""

from operations.json_types import Tweet


class PageTweet(Tweet, total=False):
    linked: Tweet  # a tweet of this site that the text links to
    is_read_only: bool  # a direct message that the visitor can neither reply to nor like
