-- Runs after site.sql, and adds nine remote people for each user, and nine remote entries for each local one.
-- Person 1, dora@far.example, writes 2 % of them. A tenth of the people are at far.example.
-- Half of the entries are newer than every local one, and the others lie between the local ones.
-- The actors' URLs are on a loopback address, and nothing requests them.
CREATE FUNCTION rid(n bigint) RETURNS bigint IMMUTABLE RETURN uid(n / 9) + 100 + n % 9;
CREATE FUNCTION pid(i bigint) RETURNS bigint IMMUTABLE RETURN tid(least(i * 2 / 9, $T)) + (1 << 22) + i;
CREATE FUNCTION server_of(n int) RETURNS int IMMUTABLE RETURN CASE WHEN n % 10 = 1 THEN 0 ELSE 1 + n % ($N / 5) END;
CREATE FUNCTION host_of(n int) RETURNS text IMMUTABLE RETURN '127.0.0.21:' || (10000 + server_of(n))::text;
CREATE FUNCTION uri_of(n int) RETURNS text IMMUTABLE RETURN 'https://' || host_of(n) || '/users/' || n::text;

CREATE TEMP TABLE person AS SELECT n, CASE n WHEN 1 THEN 'dora' ELSE name_of(n + 10) END AS name,
  CASE server_of(n) WHEN 0 THEN 'far' ELSE 'host' || server_of(n) END || '.example' AS domain
FROM generate_series(1, 9 * $N) n;
CREATE TEMP TABLE post AS SELECT i, CASE WHEN i % 50 = 0 THEN 1 ELSE 2 + i / 7 % (9 * $N - 1) END AS n,
  i % 10 IN (1, 2) AS is_reply, i % 10 = 3 AS is_repost, i / 10 * 10 AS about
FROM generate_series(10, 9 * $T) i;
-- Pairs of a local user and a remote person.
CREATE TEMP TABLE outward AS SELECT pid(row_number() OVER ()) id, u, n FROM (
  SELECT somebody(1) u, 1 + floor(9 * $N * random())::int n FROM generate_series(1, 9 * $N)
  UNION SELECT u, n FROM unnest(ARRAY[1, 5]) u, generate_series(1, 100) n) f;
CREATE TEMP TABLE inward AS SELECT pid(10 * $N + row_number() OVER ()) id, u, n FROM (
  SELECT somebody(3) u, 1 + floor(9 * $N * random())::int n FROM generate_series(1, 9 * $N)
  UNION SELECT 1, generate_series(1, $N)) f;
ANALYZE person, post, outward, inward;

UPDATE accounts_user SET federates_from = 1;
INSERT INTO accounts_user (id, username, email, handle, url, display_name, folded_name, created_at,
  hides_from_search, num_tweets, num_followers, num_following)
SELECT rid(n), '~' || rid(n), n || '@remote.invalid', name || '@' || domain, uri_of(n), initcap(name),
  name, at(rid(n)), true, $T, coalesce(o.c, 0), coalesce(i.c, 0) FROM person
LEFT JOIN (SELECT n, count(*) c FROM outward GROUP BY 1) o USING (n)
LEFT JOIN (SELECT n, count(*) c FROM inward GROUP BY 1) i USING (n) ORDER BY n;
INSERT INTO accounts_persondomain (user_id, domain) SELECT rid(n), domain FROM person;
INSERT INTO accounts_domainblock (id, user_id, domain)
SELECT tid(g), uid(1 + g % 2 * g), 'spam' || g || '.example' FROM generate_series(1, $N / 2) g;
ANALYZE accounts_user;
INSERT INTO accounts_follow (id, follower_id, following_id, created_at)
SELECT id, uid(u), rid(n), at(id) FROM outward UNION ALL SELECT id, rid(n), uid(u), at(id) FROM inward;
UPDATE accounts_user SET num_following = num_following + c FROM (SELECT u, count(*) c FROM outward GROUP BY 1) f
WHERE id = uid(u);
UPDATE accounts_user SET num_followers = num_followers + c FROM (SELECT u, count(*) c FROM inward GROUP BY 1) f
WHERE id = uid(u);

INSERT INTO federation_actor (id, uri, host, inbox, name, profile, fetched_at, next_check_at, handle,
  registered_domain, admitted_at)
SELECT rid(n), uri_of(n), host_of(n), 'https://' || host_of(n) || '/inbox', name, '{}', now(), now(),
  name || '@' || domain, domain, at(rid(n)) FROM person;
-- The newcomer may move to dora, however long the seeding takes.
UPDATE federation_actor SET local_aliases = 'https://our.example/ap/users/' || uid(6)::text,
  fetched_at = now() + interval '1 day' WHERE id = rid(1);
ANALYZE federation_actor;
INSERT INTO federation_actorkey (uri, actor_id, pem) SELECT uri || '#main-key', id, '$PEM' FROM federation_actor;
INSERT INTO federation_host (name) SELECT DISTINCT host FROM federation_actor;
INSERT INTO federation_refusal (host, reason, count, last_at) SELECT name, 'unwanted', 1, now() FROM federation_host;
INSERT INTO federation_domainrule (domain, severity) SELECT 'bad' || g || '.example', 'suspend'
FROM generate_series(1, $N / 5) g;
INSERT INTO federation_sentfollow (id, user_id, actor_id, is_accepted) SELECT id, uid(u), rid(n), true FROM outward;
INSERT INTO federation_follower (id, user_id, actor_id, inbox, follow_uri, is_accepted)
SELECT id, uid(u), rid(n), 'https://' || host_of(n) || '/inbox', uri_of(n) || '/' || id, true FROM inward;
INSERT INTO federation_holder (user_id, inbox, host)
SELECT DISTINCT user_id, inbox, split_part(inbox, '/', 3) FROM federation_follower;
INSERT INTO federation_receivedactivity (actor_id, uri, type, target_id)
SELECT actor_id, follow_uri, 'Follow', user_id FROM federation_follower
UNION ALL SELECT rid(n), uri_of(n) || '/' || i, 'Announce', pid(about) FROM post WHERE is_repost;
INSERT INTO federation_withdrawal (actor_id, host, uri, version, created_at)
SELECT rid(n), host_of(n), uri_of(n) || '/deleted', 1, now() FROM person WHERE n % 3 = 0;

INSERT INTO tweets_tweet (id, user_id, created_at, content, url, uri, parent_id, root_id, parent_user_id, repost_of_id,
  num_replies, num_reposts)
SELECT pid(p.i), rid(p.n), at(pid(p.i)), CASE WHEN p.is_repost THEN '' ELSE 'the coffee' END, uri, uri,
  parent_id, parent_id, CASE WHEN p.is_reply THEN rid(other.n) END, CASE WHEN p.is_repost THEN pid(p.about) END,
  2 * (p.i = p.about)::int, (p.i = p.about)::int
FROM post p JOIN (SELECT * FROM post WHERE i % 10 = 0) other ON other.i = p.about, LATERAL (
  SELECT CASE WHEN p.is_repost THEN '' ELSE uri_of(p.n) || '/' || p.i END AS uri,
    CASE WHEN p.is_reply THEN pid(p.about) END AS parent_id) columns;
-- Pruning finds several batches of posts and of people due at every size.
INSERT INTO tweets_remotetweet (id, uri, user_id, check_at)
SELECT id, uri, user_id, CASE WHEN id < pid(1000) THEN at(id) ELSE now() + '30 days' END FROM tweets_tweet WHERE uri <> '';
UPDATE federation_actor SET kept_at = at(id), fetched_at = at(id) WHERE id BETWEEN rid(200) AND rid(600);
-- Only remote posts have #faraway, and only local tweets have #oldevent.
INSERT INTO tweets_tweettag (tag, tweet_id, is_remote)
SELECT CASE i % 10 WHEN 4 THEN 'faraway' ELSE 'topic' || floor(($N * .4) ^ random()) END, pid(i), true FROM post
WHERE i % 10 IN (4, 5);
