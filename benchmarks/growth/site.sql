-- A site of three years. seeding.py sets $N (people), $T (entries) and $B (people of the smallest site).
-- People:  1 star     writes 5 % of all entries, is followed by 80 %, follows as many at every size
--          2 locked   writes 0.5 %, for followers, most with a picture
--          3 bot      writes 3 %, and never replies
--          4 retired  writes 3 %, all in the first year
--          5 plain    is the same at every size: 20 tweets, follows 100
--          6 newcomer follows `retired` and two small accounts
--          7 boss     is a superuser
--          8, 9 talker, listener: 1 % of all entries are their messages, after their last tweets
--          0 guarded  has second factors, and two sessions for each person of the site; half of them have ended
--         -1 halfway  has as many sessions and the same factors, and its browser waits at the log-in's second step
-- Entry $ROOT is the star's, 18 months ago. 3 % of all entries react to it, and 60 % of the people like it.
SELECT setseed(0.5);
CREATE FUNCTION uid(n bigint) RETURNS bigint IMMUTABLE RETURN ($START - 100000000 + n * 1000) << 22;
CREATE FUNCTION tid(i bigint) RETURNS bigint IMMUTABLE RETURN ($START + i * $STEP) << 22;
CREATE FUNCTION at(id bigint) RETURNS timestamptz IMMUTABLE RETURN to_timestamp(1577836800 + (id >> 22)::float8 / 1000);
CREATE FUNCTION somebody(skew float8) RETURNS int RETURN 10 + floor(($N - 9) * random() ^ skew);
CREATE FUNCTION name_of(n int) RETURNS text IMMUTABLE RETURN coalesce(
  ('{star,locked,bot,retired,plain,newcomer,boss,talker,listener}'::text[])[n],
  ('{anna,ben,maria,john,li,omar,sara,tom,yuki,mark,eva}'::text[])[1 + n % 11] || n::text);
CREATE FUNCTION picture(id bigint) RETURNS text IMMUTABLE RETURN '[{"id":' || id::text
  || ',"kind":"image","url":"/media/files/' || id::text || '-$SIGNATURE.jpg","preview_url":"/media/files/'
  || id::text || '-$SIGNATURE.jpg","width":640,"height":480}]';

CREATE TEMP TABLE drawn AS
SELECT i, u, CASE
    WHEN i = $ROOT OR u IN (3, 5) OR u = 2 AND (k >= .25 OR is_viral) OR i % 10 = 0 OR i < 1000 THEN 'tweet'
    WHEN u IN (8, 9) THEN 'message'
    WHEN is_viral THEN CASE i % 10 WHEN 8 THEN 'repost' WHEN 9 THEN 'quote' ELSE 'reply' END
    WHEN k < .25 THEN 'reply' WHEN k < .33 THEN 'repost' WHEN k < .35 THEN 'quote'
    WHEN k < .38 THEN 'message' ELSE 'tweet' END AS kind,
  CASE WHEN is_viral THEN $ROOT ELSE (i - 1 - floor(900 * random() ^ 3)::int) / 10 * 10 END AS about
FROM (
  SELECT i, k, i > $ROOT AND i <= $ROOT + $T / 100 * 3 AS is_viral, CASE
    WHEN i = $ROOT THEN 1 WHEN i % ($T / 20) = 77 THEN 5 WHEN i < 60 THEN 8 + i % 2
    WHEN r < .05 THEN 1 WHEN r < .055 AND i % 10 > 0 THEN 2 WHEN r < .085 THEN 3
    WHEN r < .175 AND i < $T / 3 THEN 4 WHEN r > .989 AND i % 10 > 0 THEN 8 + i % 2 ELSE somebody(3) END AS u
  FROM (SELECT i, random() r, random() k FROM generate_series(1, $T) i) draws OFFSET 0
) authors;
DELETE FROM drawn WHERE i IN (SELECT i FROM (
  SELECT i, row_number() OVER (PARTITION BY u, about) n FROM drawn WHERE kind = 'repost') r WHERE n > 1);
ANALYZE drawn;
CREATE TEMP TABLE entry AS
SELECT d.*, other.u AS about_u,
  CASE WHEN d.kind = 'message' THEN 'mentioned' WHEN d.u = 2 THEN 'followers' ELSE 'public' END AS visibility,
  CASE WHEN d.kind <> 'message' THEN NULL WHEN d.u IN (8, 9) THEN 17 - d.u WHEN d.u = 1 THEN somebody(1)
       WHEN random() < .05 THEN 1 ELSE 10 + (d.u + d.i % 3) % ($N - 10) END AS to_u,
  d.kind <> 'repost' AND random() < CASE d.u WHEN 2 THEN .66 WHEN 3 THEN 0 ELSE .1 END AS has_picture,
  CASE WHEN d.kind <> 'tweet' OR d.u = 2 THEN NULL WHEN d.i BETWEEN $T / 5 AND $T / 5 + $T / 50 THEN 'oldevent'
       WHEN random() < .3 THEN 'topic' || floor(($N * .4) ^ random()) END AS tag,
  concat(CASE WHEN random() < .4 THEN 'the ' END, 'w', floor(5000 ^ random()), ' w', floor(5000 ^ random()),
    CASE WHEN d.i % ($T / 200) = 20 THEN ' coffee' END,
    CASE WHEN random() < .2 THEN ' https://example.com/' || d.i END) AS text
FROM drawn d LEFT JOIN (SELECT * FROM drawn WHERE i % 10 = 0) other ON other.i = d.about;
ANALYZE entry;
CREATE TEMP TABLE liked AS SELECT l.*, entry.u AS author FROM (
  SELECT 10 * (1 + floor(random() * ($T / 10 - 1)))::int i, CASE WHEN g % 50 = 0 THEN 1 ELSE somebody(2) END u
  FROM generate_series(1, $T) g
  UNION SELECT $ROOT, 9 + g FROM generate_series(1, $N / 10 * 6) g
  UNION SELECT g * ($T / 50), 5 FROM generate_series(1, 49) g
) l JOIN entry USING (i) WHERE entry.i % 10 = 0 AND l.u <> entry.u;
CREATE TEMP TABLE follow AS SELECT tid(floor(random() * $T)::int) + row_number() OVER () id, a, b FROM (
  SELECT somebody(1.5) a, somebody(3) b FROM generate_series(1, 18 * $N)
  UNION SELECT 9 + g, 1 FROM generate_series(1, $N / 10 * 8) g
  UNION SELECT 1, 9 + g FROM generate_series(1, $B / 10 * 9) g
  UNION SELECT 9 + g, b FROM generate_series(1, $N / 50) g, generate_series(2, 4) b
  UNION SELECT 5, 10 + g * ($N / 101) FROM generate_series(2, 99) g
  UNION VALUES (5, 1), (5, 2), (6, 4), (6, $N / 10 * 6), (6, $N / 10 * 6 + 1)
) f WHERE a <> b;
ANALYZE liked, follow;

INSERT INTO accounts_user (id, username, email, display_name, folded_name, bio, profile_words, password, created_at,
  locked, is_staff, is_superuser, two_factor, avatar, num_tweets, num_followers, num_following)
SELECT uid(n), name_of(n), name_of(n) || '@example.com', shown, lower(shown),
  'Writes about this and that.', ' writes about this and that', '$PASSWORD', at(uid(n)),
  n = 2, n = 7, n = 7, n >= 10 AND n % 5 = 0,
  CASE WHEN n % 2 = 1 THEN picture(uid(n) + 1) ELSE '' END, coalesce(t.c, 0), coalesce(b.c, 0), coalesce(a.c, 0)
FROM generate_series(1, $N) n CROSS JOIN LATERAL
  initcap(rtrim(name_of(n), '0123456789') || ' ' || translate((n * 7919 % 99991)::text, '0123456789', 'aeiolmnrst')) shown
LEFT JOIN (SELECT u, count(*) c FROM entry WHERE kind NOT IN ('repost', 'message') GROUP BY 1) t ON u = n
LEFT JOIN (SELECT b, count(*) c FROM follow GROUP BY 1) b ON b = n
LEFT JOIN (SELECT a, count(*) c FROM follow GROUP BY 1) a ON a = n ORDER BY n;
INSERT INTO accounts_follow (id, follower_id, following_id, created_at) SELECT id, uid(a), uid(b), at(id)
    FROM follow ORDER BY id;
INSERT INTO accounts_block (id, user_id, target_id)
SELECT tid(row_number() OVER ()), uid(a), uid(b) FROM (
  SELECT somebody(2) a, somebody(1) b FROM generate_series(1, $N / 2)
  UNION SELECT 1, $N - g FROM generate_series(1, $N / 25) g) p
WHERE a <> b AND NOT EXISTS (SELECT FROM follow f WHERE (f.a, f.b) = (p.a, p.b))
  AND NOT EXISTS (SELECT FROM follow f WHERE (f.b, f.a) = (p.a, p.b));
INSERT INTO accounts_mute (id, user_id, target_id) SELECT tid(row_number() OVER ()), uid(a), uid(b) FROM (
  SELECT somebody(2) a, somebody(1) b FROM generate_series(1, $N / 2)
  UNION SELECT 1, $N / 2 - g FROM generate_series(1, $N / 10) g) p WHERE a <> b;
INSERT INTO accounts_followrequest (id, user_id, target_id) SELECT tid(g), uid($N - g), uid(2)
    FROM generate_series(1, $N / 10) g;
INSERT INTO accounts_tagfollow (id, user_id, tag) SELECT tid(row_number() OVER ()), uid(u), 'topic' || t FROM (
  SELECT somebody(1) u, floor(200 ^ random()) t FROM generate_series(1, $N / 5) UNION SELECT 1, generate_series(1,
    20)) p;
INSERT INTO accounts_peoplelist (id, user_id, name) VALUES (1, uid(1), 'Many'), (5, uid(5), 'Few');
INSERT INTO accounts_listmember (id, list_id, user_id, target_id)
SELECT tid(g), 1, uid(1), uid(9 + g) FROM generate_series(1, least($B / 10 * 9, 499)) g
UNION ALL SELECT tid(1000 + n), 5, uid(5), uid(n) FROM unnest(ARRAY[4, $N / 10 * 6, $N / 10 * 6 + 1]) n;

INSERT INTO tweets_tweet (id, user_id, created_at, visibility, content, recipients, media, parent_id, root_id,
  parent_user_id, quote_of, quote_user_id, repost_of_id, num_likes, num_replies, num_reposts, num_quotes, last_reply_id)
SELECT tid(e.i), uid(u), at(tid(e.i)), visibility,
  CASE kind WHEN 'repost' THEN '' ELSE concat(text, ' #' || tag) END,
  '["' || uid(to_u) || '"]',
  CASE WHEN has_picture THEN picture(tid(e.i) - 1) ELSE '' END,
  CASE kind WHEN 'reply' THEN tid(e.about) END, CASE kind WHEN 'reply' THEN tid(e.about) END,
    CASE kind WHEN 'reply' THEN uid(about_u) END,
  CASE kind WHEN 'quote' THEN tid(e.about) END, CASE kind WHEN 'quote' THEN uid(about_u) END,
  CASE kind WHEN 'repost' THEN tid(e.about) END,
  coalesce(l.c, 0), coalesce(replies, 0), coalesce(reposts, 0), coalesce(quotes, 0), tid(last)
FROM entry e
LEFT JOIN (SELECT i, count(*) c FROM liked GROUP BY 1) l ON l.i = e.i
LEFT JOIN (SELECT about, count(*) FILTER (WHERE kind = 'reply') replies,
    count(*) FILTER (WHERE kind = 'repost') reposts,
  count(*) FILTER (WHERE kind = 'quote') quotes, max(i) FILTER (WHERE kind = 'reply') AS last
  FROM entry WHERE kind <> 'tweet' GROUP BY 1) c ON c.about = e.i
ORDER BY e.i;
INSERT INTO tweets_like (tweet_id, user_id, created_at) SELECT tid(i), uid(u), at(tid(i))
    FROM liked ORDER BY i + random() * 1000;
INSERT INTO tweets_bookmark (id, tweet_id, user_id, folder)
SELECT tid(i) + u, tid(i), uid(u), CASE WHEN i % 30 = 0 THEN 'folder' || i % 7 ELSE '' END FROM liked
WHERE random() < CASE WHEN u = 5 THEN 1 WHEN u = 1 THEN .5 ELSE .04 END ORDER BY 1;
INSERT INTO tweets_tweettag (tag, tweet_id) SELECT tag, tid(i) FROM entry WHERE tag IS NOT NULL ORDER BY i;
INSERT INTO tweets_tweetmedia (media_id, tweet_id) SELECT tid(i) - 1, tid(i) FROM entry WHERE has_picture ORDER BY i;
INSERT INTO media_media (id, user_id, purpose, holder_id, visibility, state, kind, width, height, secret, file_key,
    preview_key, file_bytes, preview_bytes)
SELECT *, 'ready', 'image', 640, 480, 'same', '$KEY', '$KEY', $BYTES, $BYTES FROM (
  SELECT tid(i) - 1, uid(u), 'tweet', tid(i), visibility FROM entry WHERE has_picture
  UNION ALL SELECT uid(n) + 1, uid(n), 'avatar', uid(n), '' FROM generate_series(1, $N, 2) n) m ORDER BY 1;
INSERT INTO accounts_tweetcount (key, user_id, delta, at)
SELECT 'tweet.created:' || tid(i), uid(u), 1, at(tid(i)) FROM entry WHERE i > $T * .92 AND kind <> 'repost' ORDER BY i;
INSERT INTO messaging_outboxevent (id, routing_key, body, created_at, published_at)
SELECT tid(i) + g, 'tweet.liked', '{}', at(tid(i)), at(tid(i)) FROM generate_series($T - $T / 600, $T) i,
    generate_series(1, 3) g;
INSERT INTO tweets_completion (version, claimed_until, first_id) VALUES ($BACKFILL, at(tid(0)), 0);

-- A chat's id is a hash modulo 2^63 - 1, in which 2^64 is 2.
CREATE TEMP TABLE message AS SELECT i, u, to_u, (1 + (
  SELECT sum(('x' || substr(hash, 1 + 8 * k,
    8))::bit(32)::bigint::numeric * (1::bigint << (32 * (1 - k % 2) + 3 - k / 2)))
  FROM generate_series(0, 7) k) % 9223372036854775807)::bigint AS chat
FROM (SELECT *, encode(sha256((uid(least(u, to_u)) || ',' || uid(greatest(u, to_u)))::bytea), 'hex') hash
  FROM entry WHERE kind = 'message' OFFSET 0) m;
INSERT INTO tweets_chattweet (id, user_id, chat_id) SELECT tid(i), uid(u), chat FROM message ORDER BY i;
INSERT INTO tweets_chatmember (chat_id, user_id, newest_id, written_id, read_up_to)
SELECT chat, uid(member), tid(max(i)), coalesce(tid(max(i) FILTER (WHERE u = member)), 0),
  coalesce(tid(max(i) FILTER (WHERE u = member OR member <> 1)), 0)
FROM message, unnest(ARRAY[u, to_u]) member GROUP BY chat, member ORDER BY 3;

-- Notifications are kept for 180 days.
CREATE TEMP TABLE notice AS SELECT (moment >> 22 << 22) + row_number() OVER () id, uid(u) user_id, kind, subject,
  uid(actor) actor, chat FROM (
  SELECT tid(i) moment, author u, 'like' kind, tid(i) subject, u actor, NULL::bigint chat FROM liked
  UNION ALL SELECT id, b, 'follow', 0, a, NULL FROM follow
  UNION ALL SELECT tid(i), about_u, kind, tid(CASE kind WHEN 'repost' THEN about ELSE i END), u,
    CASE WHEN kind <> 'repost' THEN 0 END FROM entry WHERE kind IN ('reply', 'quote', 'repost')
  UNION ALL SELECT tid(i), to_u, 'mention', tid(i), u, chat FROM message
) n WHERE moment > tid($T / 100 * 84) AND u <> actor;
-- The star's first page has four notifications of each kind at every size.
UPDATE notice SET id = tid($T) + (1 << 21) + newest.position FROM (
  SELECT id, row_number() OVER (ORDER BY place DESC, kind) AS position FROM (
    SELECT id, kind, row_number() OVER (PARTITION BY kind ORDER BY id DESC) place FROM notice WHERE user_id = uid(1)
  ) ranked WHERE place <= 4
) newest WHERE newest.id = notice.id;
-- The star's policy holds a mention in every tenth recent tweet of the others.
ALTER TABLE notice ADD is_held boolean NOT NULL DEFAULT false;
INSERT INTO notice SELECT tid(i) + (1 << 22) - 1, uid(1), 'mention', tid(i), uid(u), 0, true FROM entry
WHERE i > $T / 100 * 84 AND i < $T AND i % 10 = 0 AND u >= 10;
INSERT INTO notifications_request (id, user_id, actor_id)
SELECT min(id), user_id, actor FROM notice WHERE is_held GROUP BY 2, 3;
INSERT INTO notifications_group (user_id, kind, subject_id, num_shown, newest_id)
SELECT user_id, kind, subject, count(*) FILTER (WHERE NOT is_held), max(id) FILTER (WHERE NOT is_held)
FROM notice GROUP BY 1, 2, 3 ORDER BY min(id);
ANALYZE notice, notifications_group;
INSERT INTO notifications_notification (id, group_id, actor_id, user_id, kind, chat_id, state, held_state, app_id)
SELECT n.id, g.id, actor, n.user_id, n.kind, chat, 2 * is_held::int, CASE WHEN is_held THEN 0 END,
  (n.id >> 22 << 12) + row_number() OVER (PARTITION BY n.user_id, n.id >> 22 ORDER BY n.id) FROM notice n
JOIN notifications_group g ON (g.user_id, g.kind, g.subject_id) = (n.user_id, n.kind, n.subject) ORDER BY 1;
INSERT INTO notifications_inbox (user_id, newest_id, read_up_to, num_unread)
SELECT user_id, max(id), least(max(id), tid($T / 100 * 99)),
    count(*) FILTER (WHERE id > tid($T / 100 * 99) AND NOT is_held) FROM notice GROUP BY 1;

-- Every other person has a device, and some pushes wait for a retry.
INSERT INTO notifications_subscription (user_id, family, endpoint, p256dh, auth, is_standard, kinds, policy,
  pushed_groups, renewed_at, check_at)
SELECT uid(n), md5(n::text), 'https://push.invalid/' || n,
  'BB_U04vbnCJVS5CZdYK6HC9X1-CLDfyzUuVOYu4rkZQx9zlqhxGlcaZhGiDVKXD2C4CwPVvWoEG-TeUdjZklmdY', -- pragma: allowlist secret
  repeat('A', 22), true,
  'follow like mention message quote reply repost', 'all', '{}', now(), now() + '1 day'
FROM generate_series(1, $N, 2) n;
INSERT INTO notifications_push (subscription_id, notification_id, user_id, host, due_at, num_failures)
SELECT s.id, newest_id, user_id, 'push.invalid', now() + '1 day', 5
FROM notifications_subscription s JOIN notifications_inbox USING (user_id) WHERE s.id % 10 = 0;

-- Each public tweet with a link has a preview of its own. Preview 0 is fresh, and no tweet uses it yet.
CREATE TEMP TABLE linking AS SELECT i, u, 'https://example.com/' || i AS url FROM entry
WHERE text ~ '://' AND visibility = 'public' AND kind IN ('tweet', 'reply') AND NOT has_picture;
INSERT INTO media_linkpreview (url, key, origin, user_id, asked_at, host, title)
SELECT url, encode(sha256(url::bytea), 'hex'), 'example.com', uid(u), CASE i WHEN 0 THEN now() ELSE at(tid(i)) END,
  'example.com', 'A page' FROM (SELECT * FROM linking UNION ALL VALUES (0, 3, 'https://example.com/0')) l ORDER BY i;
INSERT INTO media_linkuse (id, url, preview_id, user_id)
SELECT tid(i), url, id, uid(u) FROM linking JOIN media_linkpreview USING (url) ORDER BY i;

INSERT INTO moderation_case (id, username, waiting_since, num_reports, reasons)
SELECT uid(n), name_of(n), CASE WHEN n = 1 THEN now() END, CASE WHEN n = 1 THEN $N / 10 ELSE 0 END, 'spam'
    FROM generate_series(1, $N, 25) n;
INSERT INTO moderation_report (id, case_id, reporter_id, reason) SELECT tid($T - g), uid(1), uid(9 + g), 'spam'
    FROM generate_series(1, $N / 10) g;
INSERT INTO moderation_snapshot (report_id, tweet_id, text, pictures) SELECT id, tid($ROOT), 'The reported text',
    '[]' FROM moderation_report;
INSERT INTO moderation_action (id, case_id, moderator, kind, reason, tweet_ids)
SELECT tid(n), uid(n), 'boss', 'warn', 'spam', '[]' FROM generate_series(1, $N, 25) n;
INSERT INTO moderation_logentry (id, moderator, user_id, step) SELECT id, 'boss', case_id, 'warn'
    FROM moderation_action;

-- Every second user has dismissed the announcement.
INSERT INTO accounts_announcement (id, text, starts_at, updated_at) VALUES (1, 'Welcome', at(tid(1)), now());
INSERT INTO accounts_announcementread (user_id, announcement_id) SELECT uid(n), 1 FROM generate_series(10, $N, 2) n;

-- Every fifth user has all kinds of second factors, and a pending log-in.
INSERT INTO accounts_user (id, username, email, display_name, folded_name, password, created_at,
  session_epoch, two_factor)
SELECT uid(n), name, name || '@example.com', name, name, '$PASSWORD', at(uid(n)), 1, true
FROM (VALUES (0, 'guarded'), (-1, 'halfway')) people (n, name);
CREATE TEMP TABLE enrolled AS SELECT id, session_epoch FROM accounts_user WHERE two_factor;
INSERT INTO otp_totp_totpdevice (user_id, name, confirmed, key, step, t0, digits, tolerance, drift, last_t,
  throttling_failure_count)
SELECT id, 'authenticator', true, md5(id::text), 30, 0, 6, 1, 0, -1, 0 FROM enrolled;
INSERT INTO accounts_passkey (id, user_id, name, host, credential_id, public_key)
SELECT id + g, id, 'Phone', 'our.example', md5((id + g)::text), repeat('A', 103) FROM enrolled, generate_series(1, 3) g;
INSERT INTO accounts_recoverycode (digest, user_id)
SELECT encode(sha256((id + g)::text::bytea), 'hex'), id FROM enrolled, generate_series(1, 10) g ORDER BY id;
INSERT INTO accounts_pendinglogin (digest, step, user_id, epoch, expires_at)
SELECT encode(sha256(id::text::bytea), 'hex'), 'second_factor', id, session_epoch, now() + '1 day' FROM enrolled
UNION ALL SELECT encode(sha256(g::text::bytea), 'hex'), 'use_passkey', NULL, NULL, now() + '1 day'
FROM generate_series(1, $N) g;

-- Everybody else has two sessions, and has logged out of a third.
INSERT INTO accounts_login (id, user_id, family, epoch, device, method, started_at, used_at)
SELECT id, uid(n), md5(id::text), epoch, 'Firefox on Linux', 'password', at(id), now() - random() * interval '10 days'
FROM (
  SELECT tid(g) + n, n, (g > $N)::int FROM generate_series(1, 2 * $N) g, generate_series(-1, 0) n
  UNION ALL SELECT tid(g) + 1, 1 + g % $N, 0 FROM generate_series(1, 2 * $N) g
) sessions (id, n, epoch) ORDER BY id;
INSERT INTO accounts_spentrefresh (jti, expires_at)
SELECT 'family:' || md5((-g)::text), now() + '1 day' FROM generate_series(1, $N) g;

-- Most people are linked to the provider, and a quarter of those have expired.
INSERT INTO accounts_identity (user_id, issuer, subject, logged_in_at, is_expired)
SELECT uid(n), '$ISSUER', name_of(n), now() - CASE n % 4 WHEN 0 THEN 40 ELSE n % 29 END * interval '1 day', n % 4 = 0
FROM generate_series(100, $N) n;

-- There are 50 groups, and `plain` leads the first ten. Group 1 has 500 other members, and the others ten.
-- Each has an entry for every tenth person of the site, and half of them are replies. Group 1 has an old pin.
INSERT INTO accounts_membergroup (id, slug, name, is_closed) SELECT g, 'team' || g, 'Team ' || g, g <> 50
FROM generate_series(1, 50) g;
INSERT INTO accounts_membership (id, group_id, user_id, is_leader, notifies, read_up_to)
SELECT tid(row_number() OVER ()), g, uid(n), n = 5, true, tid($T / 2) FROM (
  SELECT g, 5 n FROM generate_series(1, 10) g
  UNION SELECT g, 9 + n FROM generate_series(1, 50) g, generate_series(1, CASE g WHEN 1 THEN 500 ELSE 10 END) n
) p;
INSERT INTO tweets_tweet (id, user_id, created_at, visibility, group_id, content, parent_id, root_id, parent_user_id,
  num_replies, last_reply_id, pinned_in_group_at)
SELECT id, uid(10 + n % 10), at(id), 'group', g, 'Training ' || n, parent, parent,
  CASE WHEN parent > 0 THEN uid(10 + (n - 1) % 10) END, n % 2, CASE WHEN n % 2 = 1 THEN id + step END,
  CASE WHEN g = 1 AND n = 1 THEN at(id) END
FROM generate_series(1, 50) g, generate_series(1, $N / 20 * 2) n,
  LATERAL (SELECT tid($T / ($N / 10)) - tid(0) step) s, LATERAL (SELECT tid(0) + n * step - 100 - g id) i,
  LATERAL (SELECT CASE WHEN n % 2 = 0 THEN id - step END parent) p
ORDER BY id;
