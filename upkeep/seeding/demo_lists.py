"""Alice's list of people in the demo."""

from collections.abc import Mapping

from accounts.models import ListMember, PeopleList, User
from common.ids import new_id, new_ids

# Of these members, alice follows only heidi, so the list differs from her home feed.
_NAME, _MEMBERS = "Outdoors", ("dave", "frank", "heidi", "mia")


def add_list(users: Mapping[str, User]) -> None:
    alice = users["alice"]
    people_list = PeopleList.objects.create(id=new_id(), user=alice, name=_NAME)
    ListMember.objects.bulk_create(
        ListMember(id=id, list_id=people_list.id, user=alice, target=users[name])
        for id, name in zip(new_ids(len(_MEMBERS)), _MEMBERS, strict=True)
    )
