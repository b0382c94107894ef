"""A mixed load: 60 % feed reads, 20 % reads of tweets, 10 % posts, 5 % search, 5 % follows.

RATE_LIMITS=off make run
make load HOST=http://127.0.0.1:8000 USERS=50 DURATION=30s
"""

import random
from itertools import cycle

from load_accounts import WORDS, accounts, make_sentence, register_all, tweet_ids
from locust import FastHttpUser, between, events, task


class Reader(FastHttpUser):
    wait_time = between(0.05, 0.5)

    def on_start(self) -> None:
        self.account = next(_turns)

    @task(60)
    def read_feed(self) -> None:
        with self.client.get("/feed?limit=20", headers=self.account.headers) as response:
            if response.status_code == 200:
                tweet_ids.extend(tweet["id"] for tweet in response.json()["tweets"][:2])
                del tweet_ids[:-1000]

    @task(20)
    def read_tweet(self) -> None:
        self.client.get(
            f"/tweet/{random.choice(tweet_ids)}", headers=self.account.headers, name="/tweet/{id}"
        )

    @task(10)
    def post_tweet(self) -> None:
        self.client.post("/tweet", json={"content": make_sentence()}, headers=self.account.headers)

    @task(5)
    def search(self) -> None:
        self.client.get(
            f"/search?q={random.choice(WORDS)}", headers=self.account.headers, name="/search?q="
        )

    @task(5)
    def follow_or_unfollow(self) -> None:
        """Toggles a follow. A 404 is fine, as users who share an account may both unfollow."""
        other = random.choice([a.id for a in accounts if a is not self.account])
        if other not in self.account.following:
            self.account.following.add(other)
            self.client.post("/follow", json={"following_id": other}, headers=self.account.headers)
            return
        self.account.following.discard(other)
        with self.client.delete(
            f"/follow/{other}",
            headers=self.account.headers,
            name="/follow/{id}",
            catch_response=True,
        ) as response:
            if response.status_code == 404:
                response.success()


_turns = cycle(accounts)

events.init.add_listener(register_all)
