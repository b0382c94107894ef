"""A malformed address or rate ends the start with an error that names its variable."""

import traceback

import pytest
from django.core.exceptions import ImproperlyConfigured

from tests.support.settings import read_settings

_ENCODE = "percent-encode user and password"
_CREDENTIALS = "me%40one:b%2Fc"
_PORT = "must have a port from 1 to 65535"
_TARGET = "must be HOST:PORT, dns:///HOST:PORT or ipv4:HOST:PORT,HOST:PORT"


@pytest.mark.parametrize(
    ("name", "value", "reason"),
    [
        ("REDIS_URL", "127.0.0.1:6379", "must begin with redis:// or rediss:// or redis[+]cl"),
        ("REDIS_URL", "http://:xyzzy@one:6379", "must begin with redis:// or"),
        ("REDIS_URL", "redis://:xyzzy@", "names no host"),
        ("REDIS_URL", "redis://:1#xyzzy@one:6379", f"names no host; {_ENCODE}"),
        ("REDIS_URL", "redis://:1/xyzzy@one:6379", f"names no host; {_ENCODE}"),
        ("REDIS_URL", "redis://:xyzzy@one:70000/0", "is not a URL"),
        ("REDIS_URL", "redis://:xyzzy@one/first", "the number of a database"),
        ("REDIS_URL", "redis://:xyzzy@one/0?socket_timeout=long", "option after `[?]`"),
        ("REDIS_URL", "redis://:xyzzy@one/0?sockettimeout=1", "option after `[?]`"),
        ("REDIS_URL", "redis+cluster://", "names no host"),
        ("REDIS_URL", "redis+cluster://:xyzzy@one:1,", "names no host"),
        ("REDIS_URL", "redis+cluster://:xyzzy@one:1,two:b", "is not a URL"),
        ("REDIS_URL", "redis+cluster://:xy/zzy@one:1,two:2", "names no host|is not a URL"),
        ("REDIS_URL", "redis+cluster://:xyzzy@one:1,two:0", _PORT),
        ("REDIS_URL", "redis+cluster://:xyzzy@one:1,two:2/3", "remove the number"),
        ("REDIS_URL", "redis+cluster://:xyzzy@one:1,redis://two:2", "number of a database"),
        ("RABBITMQ_URL", "localhost:5672", "must begin with amqp:// or amqps://"),
        ("RABBITMQ_URL", "http://:xyzzy@one:15672", "must begin with amqp:// or amqps://"),
        ("RABBITMQ_URL", "amqp://a:1?xyzzy@one", f"names no host; {_ENCODE}"),
        ("RABBITMQ_URL", "amqp://:xyzzy@one:0", _PORT),
        ("ELASTICSEARCH_URL", "one:9200", "must begin with http:// or https://"),
        ("ELASTICSEARCH_URL", "https://:xyzzy@one", "must name a port"),
        ("ELASTICSEARCH_URL", "http://:xyzzy/7@one:1", "is not a URL"),
        ("EMAIL_URL", "mail.example.com:25", "must begin with smtp:// or smtp[+]tls:// or smtps"),
        ("EMAIL_URL", "smtps://me:xy/zzy@one", "is not a URL|names no host"),
        ("USERS_GRPC", "one", _TARGET),
        ("USERS_GRPC", "http://one:50051", _TARGET),
        ("TWEETS_GRPC", "one:fifty", _TARGET),
        ("TWEETS_GRPC", "dns:///one", _TARGET),
        ("TWEETS_GRPC", "ipv4:127.0.0.1:1,127.0.0.1", _TARGET),
        ("TWEETS_GRPC", "one:0", _TARGET),
        ("DATABASE_URL", "postgres://:xyzzy@one:1,two:2,three/b?port=1,2", "3 hosts and 2 ports"),
        ("DATABASE_URL", "postgres://:xyzzy@one:first/b", _PORT),
        ("FEED_DATABASE_URL", "postgres://:xyzzy@one:70000/b", _PORT),
        ("FEED_DATABASE_URL", "mysql://:xyzzy@one/b", "libpq can read"),
        ("FEED_DATABASE_URL", "postgres://:xyzzy@one%zz/b", "libpq can read"),
        ("FEED_DATABASE_URL", "postgres://:xyzzy@one/b?sslmod=require", "libpq can read"),
        ("ADDRESS_RATE", "5/fortnight", "is not a rate: write 30/min"),
        ("GUESS_ACCOUNT_RATE", "0/min", "is not a rate: write 30/min"),
    ],
)
def test_a_malformed_value_is_refused_and_its_password_is_not_shown(
    name: str, value: str, reason: str
) -> None:
    with pytest.raises(ImproperlyConfigured, match=f"^{name}: .*({reason})") as refused:
        read_settings({name: value})

    assert "xyzzy" not in "".join(traceback.format_exception(refused.value))


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("REDIS_URL", "redis://one"),
        ("REDIS_URL", "rediss://:b%2Fc@one:6379/15?ssl_cert_reqs=none"),
        ("REDIS_URL", "redis+cluster://one:1,[::1]:2,three"),
        ("RABBITMQ_URL", "amqps://:b@one:5671/%2F?heartbeat=5"),
        ("ELASTICSEARCH_URL", "https://:b@one:9200/es"),
        ("USERS_GRPC", "one.example:50051"),
        ("USERS_GRPC", "[::1]:50051"),
        ("TWEETS_GRPC", "dns:///one:50051"),
        ("TWEETS_GRPC", "dns://8.8.8.8/one:50051"),
        ("TWEETS_GRPC", "ipv4:10.0.0.1:50051,10.0.0.2:50051"),
        ("TWEETS_GRPC", "unix:/run/tweets.sock"),
        ("DATABASE_URL", "postgres://:b@one:5432,two/c"),
        ("DATABASE_URL", "postgres:///c"),
        ("ADDRESS_RATE", "5/s"),
        ("ADDRESS_RATE", ""),
    ],
)
def test_a_valid_value_is_accepted(name: str, value: str) -> None:
    read_settings({name: value})


def test_a_cluster_has_a_url_for_each_node() -> None:
    found = read_settings({"REDIS_URL": "rediss+cluster://:b%40c@one:1,two/0?ssl_cert_reqs=none"})

    assert found["REDIS_IS_CLUSTER"]
    assert found["REDIS_NODES"] == [
        "rediss://:b%40c@one:1/0?ssl_cert_reqs=none&ssl_exclude_verify_flags=VERIFY_X509_STRICT",
        "rediss://:b%40c@two/0?ssl_cert_reqs=none&ssl_exclude_verify_flags=VERIFY_X509_STRICT",
    ]


@pytest.mark.parametrize(
    ("scheme", "port", "has_starttls", "has_tls"),
    [("smtp", 25, False, False), ("smtp+tls", 587, True, False), ("smtps", 465, False, True)],
)
def test_the_scheme_of_a_mail_server_says_how_it_encrypts(
    scheme: str, port: int, has_starttls: bool, has_tls: bool
) -> None:
    found = read_settings({"EMAIL_URL": f"{scheme}://{_CREDENTIALS}@one"})

    options = found["MAILERS"]["default"]["OPTIONS"]
    assert (options["host"], options["port"]) == ("one", port)
    assert (options["username"], options["password"]) == ("me@one", "b/c")
    assert (options["use_tls"], options["use_ssl"]) == (has_starttls, has_tls)
