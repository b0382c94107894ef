"""Adds 50 groups to the community, and requests the pages that they affect."""

from typing import Any

import httpx

from benchmarks.everyday.calls import PAGE_SIZE, Exchange
from benchmarks.everyday.community import Community, Member, make_tweet_text, post_json
from benchmarks.everyday.installation import Installation
from benchmarks.http_load import request

GROUP_COUNT, GROUPS_PER_PLAYER = 50, 10


class Teams:
    """Half of the members are players, who are in the same ten groups, and have a list of them all.

    About half of the posts on a player's Home are from these groups.
    """

    def __init__(self, installation: Installation, community: Community, client: httpx.Client):
        community.renew_tokens()
        self._client = client
        self.players, self.others = community.members[::2], community.members[1::2]
        founder = self.others.pop()
        installation.database.execute(
            f"UPDATE accounts_user SET is_staff = true, is_superuser = true WHERE id = {founder.id}"
        )
        groups = [
            self._post(founder, "/users/me/groups", name=f"Team {number}")["group"]
            for number in range(GROUP_COUNT)
        ][:GROUPS_PER_PLAYER]
        names = [player.name for player in self.players]
        for group in groups:
            self._post(founder, f"/groups/{group['id']}/members", usernames=names)
        self._list_ids = {player.id: self._make_list(player) for player in self.players}
        for number in range(PAGE_SIZE * GROUPS_PER_PLAYER):
            text, group = make_tweet_text(number), groups[number % len(groups)]
            author = self.players[number % len(self.players)]
            self._post(author, "/tweet", content=text, group_id=group["id"])
            for turn in (2 * number, 2 * number + 1):  # a member follows half of these authors
                self._post(community.member_after(founder, turn), "/tweet", content=text)
        installation.wait_for_workers()
        installation.database.execute("VACUUM ANALYZE")

    def open_home(self, turn: int) -> Exchange:
        return _open("/home", self.players[turn % len(self.others)])

    def open_home_without_groups(self, turn: int) -> Exchange:
        return _open("/home", self.others[turn % len(self.others)])

    def open_group(self, turn: int) -> Exchange:
        return _open("/g/team-0", self.players[turn % len(self.players)])

    def open_list(self, turn: int) -> Exchange:
        player = self.players[turn % len(self.players)]
        return _open(f"/l/{self._list_ids[player.id]}", player)

    def _make_list(self, owner: Member) -> str:
        list_id = str(self._post(owner, "/users/me/lists", name="Players")["list"]["id"])
        for player in self.players:
            self._post(owner, f"/lists/{list_id}/members/{player.id}")
        return list_id

    def _post(self, member: Member, path: str, **body: object) -> Any:
        return post_json(self._client, path, member.api, **body)


def _open(path: str, member: Member) -> Exchange:
    raw_request = request("GET", path, headers=member.browser)
    return Exchange(raw_request, lambda body: body.count(b"<article"), PAGE_SIZE)
