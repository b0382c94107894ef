"""Swaps the links and the images of remote posts: see `grpc_services.clients.remote_images`.

That is not an edit. The lock on a tweet also guards its `RemoteTweet.files`.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from django.utils import timezone

from common.database.transactions import atomic
from common.errors import Invalid
from grpc_services.clients import media
from grpc_services.clients.media import Attachment
from grpc_services.clients.remote_images import Outcome, WantedImage, find_banned
from hydration.invalidate import Change, drop_after_commit
from messaging.events import ImagesChanged, ImagesRequested, TweetsAmended
from messaging.outbox import publish
from tweets.models import RemoteTweet, Tweet, TweetMedia
from tweets.services.media_edits import CurrentMedia
from tweets.services.remote import files as remote_files
from tweets.services.remote.files import File


def request_images(files: Sequence[File], *, tweet_id: int, user_id: int) -> None:
    """Asks federation for the missing images, in the transaction that stores the files."""
    if remote_files.list_wanted(files):
        event = ImagesRequested(tweet_id=tweet_id, user_id=user_id, at=timezone.now())
        publish(event, service="tweets")


def list_wanted(tweet_id: int) -> list[WantedImage]:
    if not Tweet.objects.filter(id=tweet_id).exists():
        return []
    return remote_files.list_wanted(read_files([tweet_id]).get(tweet_id, []))


def read_files(tweet_ids: Collection[int]) -> dict[int, list[File]]:
    rows = RemoteTweet.objects.filter(id__in=tweet_ids).values_list("id", "files")
    return {id: remote_files.load(files) for id, files in rows}


def attach(tweet_id: int, *, key: int, outcome: Outcome, media_id: int) -> None:
    """Records the outcome of a fetch. If the post no longer wants the file, it stays unused."""
    source = RemoteTweet.objects.filter(id=tweet_id).first()
    if source is None:
        return
    upload = None
    if outcome == "stored":
        try:
            [upload] = media.claim([media_id], owner_id=source.user_id, purpose="tweet")
        except Invalid:  # it has just been removed
            outcome = "banned" if find_banned([media_id]) else "failed"
    with atomic("tweets"):
        tweet = Tweet.objects.lock([tweet_id]).get(tweet_id)
        files = read_files([tweet_id]).get(tweet_id, [])
        wanted = {
            wanted_image.key: wanted_image for wanted_image in remote_files.list_wanted(files)
        }
        if tweet is None or key not in wanted:
            return
        if upload and upload.kind != "image" and not wanted[key].may_be_animated:
            upload, outcome = None, "animated"
        copies = media.load(tweet.media)
        if upload:
            TweetMedia.objects.create(media_id=upload.id, tweet_id=tweet_id)
            copies += (upload,)
        new_files = [
            replace(file, state=outcome, media_id=media_id if upload else 0)
            if file.key == key
            else file
            for file in files
        ]
        _write(tweet, files, new_files, copies)


def refresh(
    tweets: Collection[Tweet], current: CurrentMedia, *, banned_ids: Collection[int]
) -> None:
    """Updates the copies in the locked posts. A lost image becomes a link, unless banned."""
    files_by_id = read_files([tweet.id for tweet in tweets])
    lost_ids = {id for id in current if not current[id]}
    for tweet in tweets:
        files = files_by_id.get(tweet.id, [])
        new_files = [
            replace(file, state="banned" if file.media_id in banned_ids else "evicted", media_id=0)
            if file.media_id in lost_ids
            else file
            for file in files
        ]
        _write(tweet, files, new_files, media.refresh_copies(media.load(tweet.media), current))


def _write(
    tweet: Tweet, files: Sequence[File], new_files: Sequence[File], copies: Iterable[Attachment]
) -> None:
    content = remote_files.replace_links(tweet.content, files, new_files, tweet.url)
    column = remote_files.dump_media(new_files, copies)
    if new_files != files:
        RemoteTweet.objects.filter(id=tweet.id).update(files=remote_files.dump(new_files))
    if (content, column) == (tweet.content, tweet.media):
        return
    Tweet.objects.filter(id=tweet.id).update(content=content, media=column)
    drop_after_commit("tweets", Change(entries=[tweet.id]))
    if new_files != files:
        publish(TweetsAmended(ids=(tweet.id,), at=timezone.now()), service="tweets")
        publish_change(tweet.id, files, new_files)


def publish_change(tweet_id: int, files: Sequence[File], new_files: Sequence[File]) -> None:
    """Also releases the dropped uploads, because the history of a remote post keeps none."""
    ids = tuple(file.media_id for file in new_files if file.media_id)
    dropped_ids = tuple(file.media_id for file in files if file.media_id not in (0, *ids))
    TweetMedia.objects.filter(media_id__in=dropped_ids).delete()
    event = ImagesChanged(
        tweet_id=tweet_id, media_ids=ids, discarded_media_ids=dropped_ids, at=timezone.now()
    )
    publish(event, service="tweets")
