"""All database writes of the notifications service."""

from notifications.services.bells import (
    handle_bell_slice,
    recheck_bells,
    recheck_bells_between,
    ring_bells,
    should_ring,
)
from notifications.services.chats import file_in_chats, mark_chat_read
from notifications.services.groups import queue_group_bells, refresh_group_readers, ring_group_bell
from notifications.services.pruning import prune_notifications, prune_read_chats
from notifications.services.push_keys import get_public_key
from notifications.services.recipients import (
    clear,
    drop,
    drop_older,
    mark_each_read,
    mark_read,
    mark_read_outside_chats,
)
from notifications.services.requests import (
    accept_requests,
    change_policy,
    dismiss_all_requests,
    dismiss_requests,
    finish_requests,
    forget_acceptances,
)
from notifications.services.slicing import (
    delete_received,
    notify_of_edit,
    notify_of_poll,
    refresh_about,
    refresh_among,
    refresh_caused_by_actor,
    refresh_filtered,
)
from notifications.services.subscriptions import (
    change_subscription,
    check_subscriptions,
    subscribe,
    unsubscribe,
)
from notifications.services.writing import refresh
