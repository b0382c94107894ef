"""The sections of a user's data export that come from the notifications service."""

from collections.abc import Iterator, Sequence

from grpc_services.clients import accounts
from grpc_services.clients.own_data import Row
from grpc_services.own_data import Source, per_row
from notifications.models import AcceptedSender, MailSetting, Policy, Subscription


def _serialize_device(subscription: Subscription) -> Row:
    """Returns a device's export row, without its endpoint and keys, which are secret."""
    return {
        "device": "app" if subscription.app_token else "browser",
        "push_service": subscription.host,
        "kinds": subscription.kinds.split(),
        "policy": subscription.policy,
        "renewed_at": subscription.renewed_at,
    }


def _serialize_senders(senders: Sequence[AcceptedSender]) -> Iterator[Row]:
    users = accounts.get_users([sender.actor_id for sender in senders])
    for sender in senders:
        if user := users.get(sender.actor_id):
            yield {"user_id": str(user.id), "username": user.username}


OWN_DATA = {
    "mail_settings": Source(
        lambda id: MailSetting.objects.filter(user_id=id), per_row(lambda setting: setting.choices)
    ),
    "push_devices": Source(
        lambda id: Subscription.objects.filter(user_id=id), per_row(_serialize_device)
    ),
    "notification_policy": Source(
        lambda id: Policy.objects.filter(user_id=id), per_row(lambda policy: policy.verdicts)
    ),
    "accepted_senders": Source(
        lambda id: AcceptedSender.objects.filter(user_id=id), _serialize_senders
    ),
}
