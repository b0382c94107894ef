"""The API's operations on notifications: see `operations.declaring`."""

from notifications.operations.apps import (
    clear,
    count_unread_of_kinds,
    get_notification,
    get_read_position,
    list_for_app,
    list_group,
    save_read_position,
)
from notifications.operations.mail import get_mail_setting, set_mail_setting, stop_mail
from notifications.operations.push import (
    change_subscription,
    get_push_key,
    get_subscription,
    subscribe,
    unsubscribe,
)
from notifications.operations.reading import (
    count_unread,
    delete,
    list_notifications,
    mark_each_read,
    mark_read,
)
from notifications.operations.requests import (
    accept_requests,
    change_policy,
    dismiss_all_requests,
    dismiss_requests,
    get_merging,
    get_policy,
    get_request,
    list_requests,
)
