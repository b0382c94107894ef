"""Users with a push subscription and an unread reply, written to the database directly."""

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from cryptography.hazmat.primitives.asymmetric import ec
from django.utils import timezone

from accounts.models import Grant, User
from accounts.services.auth import apps
from benchmarks.datasets import write_tweets, write_users
from common.ids import created_at, new_ids
from notifications.expected import Key
from notifications.models import Notification, Push, Subscription
from notifications.push import app_tokens
from notifications.push.keys import to_point, to_text
from notifications.services.writing import refresh
from tweets.models import Tweet

REPLY = "The first snow fell here, too, and the children have built a fort before breakfast."


@dataclass(frozen=True, kw_only=True)
class Subscribers:
    """Half of them use an app, and the others a browser. Each reply has its own author."""

    subscriptions: Sequence[Subscription]
    notification_ids: Mapping[Key, int]  # in the order of the subscriptions

    @classmethod
    def make(cls, name: str, endpoints: Sequence[str]) -> Subscribers:
        count = len(endpoints)
        users = write_users(name, 2 * count)
        recipients, authors = users[:count], users[count:]
        parents = write_tweets(user.id for user in recipients)
        replies = Tweet.objects.bulk_create(
            map(_reply, new_ids(count), authors, parents, strict=True)
        )
        keys = [
            Key(user.id, "reply", reply.id, reply.user_id)
            for user, reply in zip(recipients, replies, strict=True)
        ]
        refresh(keys)
        notifications = Notification.objects.filter(user_id__in=[key.user_id for key in keys])
        ids = dict(notifications.values_list("user_id", "id"))

        subscriptions = list(map(_subscription, recipients, endpoints, strict=False))
        _give_to_app(subscriptions[1::2])
        return cls(
            subscriptions=Subscription.objects.bulk_create(subscriptions),
            notification_ids={key: ids[key.user_id] for key in keys},
        )

    def unsubscribe(self) -> None:
        ids = [subscription.id for subscription in self.subscriptions]
        Subscription.objects.filter(id__in=ids).delete()
        Push.objects.filter(subscription_id__in=ids).delete()


def _reply(id: int, author: User, parent: Tweet) -> Tweet:
    return Tweet(
        id=id,
        user_id=author.id,
        content=REPLY,
        created_at=created_at(id),
        parent_id=parent.id,
        root_id=parent.id,
        parent_user_id=parent.user_id,
    )


def _subscription(user: User, endpoint: str) -> Subscription:
    now = timezone.now()
    return Subscription(
        user_id=user.id,
        epoch=user.session_epoch,
        family=secrets.token_hex(16),
        endpoint=endpoint,
        p256dh=to_text(to_point(ec.generate_private_key(ec.SECP256R1()).public_key())),
        auth=to_text(secrets.token_bytes(16)),
        is_standard=True,
        kinds="follow like mention message quote reply repost",
        policy="all",
        site="https://microblog.example",
        renewed_at=now,
        check_at=now + timedelta(days=1),
    )


def _give_to_app(subscriptions: Sequence[Subscription]) -> None:
    app, _ = apps.register_app(name="Bench", website="", redirect_uris=["app://"], scope="push")
    grants = Grant.objects.bulk_create(
        Grant(
            id=id,
            digest=secrets.token_hex(32),
            app=app,
            user_id=subscription.user_id,
            epoch=subscription.epoch,
            scope="push",
            used_at=timezone.now(),
        )
        for id, subscription in zip(new_ids(len(subscriptions)), subscriptions, strict=True)
    )
    for subscription, grant in zip(subscriptions, grants, strict=True):
        subscription.family, subscription.is_standard = grant.family, False
        subscription.app_token = app_tokens.encrypt(secrets.token_urlsafe(32))
