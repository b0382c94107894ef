"""The writes for people on other servers. All are idempotent, and refuse a local user."""

from django.contrib.auth.hashers import make_password
from django.utils import timezone

from accounts.models import (
    Block,
    EmailState,
    Follow,
    FollowRequest,
    ListMember,
    Move,
    Mute,
    Note,
    User,
)
from accounts.models.folded_names import fold_name
from accounts.models.user_queries import REMOTE_PREFIX
from accounts.profiles import dump_fields
from accounts.services.relations.blocks import begin_block, end_block
from accounts.services.relations.domain_blocks import save_domains
from accounts.services.relations.follows import accept, end_follow, end_request, follow
from accounts.services.relations.moves import apply_slice
from accounts.services.user_updates import save_and_announce
from accounts.services.users import delete_user, update_profile
from accounts.usernames import placeholder_email
from common.database.transactions import atomic, lock, with_new_id
from common.errors import no_such
from grpc_services import permissions
from grpc_services.clients.remote_people import RemoteProfile, make_placeholder
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox
from messaging.events import IndexableChanged


def save_user(profile: RemoteProfile, *, user_id: int, handle: str) -> None:
    with atomic("accounts"):
        lock("accounts", f"handle {handle.lower()}")
        owner_ids = User.objects.with_handles([handle]).values_list("id", flat=True)
        users = User.objects.lock(user_id, *owner_ids)
        user = users.pop(user_id, None) or _create_user(user_id, profile)
        permissions.act_for_remote.check(is_remote=user.is_remote)
        for former_owner in users.values():
            _update(former_owner, {"handle": make_placeholder(former_owner.id, former_owner.url)})
            save_domains(former_owner)
        if user.hides_from_search != profile.hides_from_search:
            outbox.publish(IndexableChanged(id=user_id, at=timezone.now()), service="accounts")
        columns = profile._asdict() | {"handle": handle, "fields": dump_fields(profile.fields)}
        _update(user, columns | {"folded_name": fold_name(profile.display_name)})
        save_domains(user)


def _create_user(user_id: int, profile: RemoteProfile) -> User:
    username = f"{REMOTE_PREFIX}{user_id}"
    user: User = User.objects.create(
        id=user_id,
        username=username,
        handle=make_placeholder(user_id, profile.url),
        hides_from_search=profile.hides_from_search,
        email=placeholder_email(username),
        email_state=EmailState.RELEASED,
        password=make_password(None),
    )
    return user


def _update(user: User, columns: dict[str, object]) -> None:
    if all(getattr(user, name) == value for name, value in columns.items()):
        return
    for name, value in columns.items():
        setattr(user, name, value)
    save_and_announce(user, *columns)


def set_avatar(*, user_id: int, media_id: int | None) -> None:
    _require_remote(user_id)
    update_profile(user_id=user_id, avatar_id=str(media_id or ""))


def set_relation(kind: str, *, user_id: int, target_id: int, is_undone: bool) -> None:
    """Applies what the remote person `user_id` has done about the target.

    With the kinds "follow" and "block", the person follows or blocks the target. With "follower",
    the person accepts or removes the target as a follower, so that follow runs the other way.
    """
    _require_remote(user_id)
    if is_undone and kind == "follower":
        _end_relation("follow", user_id=target_id, target_id=user_id)
    elif is_undone:
        _end_relation(kind, user_id=user_id, target_id=target_id)
    elif kind == "follower":
        with_new_id(lambda id: _accept_follower(id, user_id, follower_id=target_id), model=Follow)
    elif kind == "block":
        with_new_id(lambda id: _block(id, user_id, target_id), model=Block)
    else:
        follow(follower_id=user_id, following_id=target_id)


def _block(id: int, user_id: int, target_id: int) -> None:
    """Works even while one of the two is suspended, because the server does not block again."""
    with atomic("accounts"):
        if len(User.objects.lock(user_id, target_id)) < 2:
            raise no_such("user")
        if not Block.objects.filter(user_id=user_id, target_id=target_id).exists():
            begin_block(id, user_id, target_id)
        drop_after_commit("accounts", Change(relations=[(user_id, target_id)]), is_required=True)


def _accept_follower(id: int, user_id: int, follower_id: int) -> None:
    """Works even while one of the two is suspended, because the server does not accept again."""
    with atomic("accounts"):
        users = User.objects.lock(user_id, follower_id)
        request = FollowRequest.objects.filter(user_id=follower_id, target_id=user_id)
        if len(users) == 2 and request.exists():
            accept(id, [follower_id], user_id)
            drop_after_commit("accounts", Change(relations=[(follower_id, user_id)]))


def _end_relation(kind: str, user_id: int, target_id: int) -> None:
    """Works even while the person is suspended, because their server does not ask again."""
    with atomic("accounts"):
        User.objects.lock(user_id, target_id)
        if kind == "block":
            end_block(user_id, target_id)
        elif not end_follow(user_id, target_id):
            end_request(user_id, target_id)
        drop_after_commit("accounts", Change(relations=[(user_id, target_id)]), is_required=True)


def delete(*, user_id: int) -> None:
    if User.objects.filter(id=user_id).exists():
        _require_remote(user_id)
        while apply_slice(user_id):  # its followers must not be lost if it has just moved
            pass
        delete_user(user_id=user_id)


def delete_if_unrelated(*, user_id: int) -> bool:
    """Returns whether the account is gone. Its lock keeps new relations out meanwhile."""
    relations = (
        *(model.objects.filter(user_id=user_id) for model in (FollowRequest, Block)),
        *(
            model.objects.filter(target_id=user_id)
            for model in (FollowRequest, Block, Mute, Note, ListMember)
        ),
        Move.objects.filter(target_id=user_id).exclude(target_uri=""),
    )
    with atomic("accounts"):
        if user := User.objects.lock(user_id).get(user_id):
            permissions.act_for_remote.check(is_remote=user.is_remote)
            has_follows = user.num_followers or user.num_following
            if has_follows or not user.is_active or any(rows.exists() for rows in relations):
                return False
            delete_user(user_id=user_id)
    return True


def _require_remote(user_id: int) -> None:
    user = User.objects.only("handle").filter(id=user_id).first()
    if user is None:
        raise no_such("user")
    permissions.act_for_remote.check(is_remote=user.is_remote)
