import re
import time

from accounts import services
from accounts.models import Follow, User
from benchmarks.datasets import HeavyReader, newest_entries
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import request
from benchmarks.rows.home import cookies_of
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from common.http.pagination import DEFAULT_LIMIT
from grpc_services.clients.lists import MAX_MEMBERS

TWEET_COUNT = 20_000
_READS_PER_ROUND = 5


def prepare(testbed: Testbed) -> Comparison:
    """Measures a list's HTML page with an empty cache."""
    user_id = HeavyReader.make("listed", followed=MAX_MEMBERS, tweets=TWEET_COUNT).user_id
    list_id = services.create_list(user_id=user_id, name="Everybody").id
    for follow in Follow.objects.filter(follower_id=user_id):
        services.add_member(user_id=user_id, list_id=list_id, target_id=follow.following_id)
    expected = newest_entries(user_id, DEFAULT_LIMIT)
    base_url, process = testbed.web(threads=4)
    connection = testbed.connect(base_url)
    cookies = cookies_of(User.objects.get(id=user_id))
    page = request("GET", f"/l/{list_id}", headers={"Cookie": cookies})

    def ours() -> Sample:
        slowest = 0.0
        for _ in range(_READS_PER_ROUND):
            testbed.empty_redis()
            started_at = time.perf_counter()
            body = connection.fetch(page).body
            slowest = max(slowest, time.perf_counter() - started_at)
            if list(map(int, re.findall(rb'data-id="(\d+)"', body))) != expected:
                raise CheckFailed("the list does not show its members' newest tweets")
        return Sample(slowest * 1000)

    return Comparison(ours=ours, pid=process.pid)


ROW = Row(
    name="list",
    quantity="page of a list of 500 people, nothing cached, slowest of five",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=50,
    prepare=prepare,
)
