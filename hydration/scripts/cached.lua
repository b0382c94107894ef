-- Defines `cached(entries, viewer)`: the cached values behind `entries`, an array of entry ids, for the
-- viewer's id or ''. Returns a flat array: for each entry the fields of `CachedEntry` in
-- hydration/codec.py, in their order. false is a value that is not cached. An array per entry would cost
-- Redis 8 µs a page.
local function cached(entries, viewer)
  local find, match = string.find, string.match
  local TWEET, REPOST = '^T(%d+)|(%d*)|([^|]*)|', '^R(%d+)|(%d+)'

  local function fetch(prefix, ids)
    if #ids == 0 then return {} end
    local keys, start = {}, prefix .. VERSION
    for i = 1, #ids do keys[i] = start .. ids[i] end
    return redis.call('MGET', unpack(keys))
  end

  local function fetch_by_id(prefix, ids)
    local values, by_id = fetch(prefix, ids), {}
    for i = 1, #ids do by_id[ids[i]] = values[i] end
    return by_id
  end

  -- Returns the viewer's values of these fields in a hash, without those that are not cached.
  local function fetch_of_viewer(name, fields)
    if viewer == '' or #fields == 0 then return {} end
    local values = redis.pcall('HMGET', name .. VERSION .. '{feed:' .. viewer .. '}', unpack(fields))
    return values.err and {} or values -- an error means that the key has another type
  end

  local function add_once(ids, seen, id)
    if id and not seen[id] then
      seen[id] = true
      ids[#ids + 1] = id
    end
  end

  -- These tables are indexed like `entries`.
  local values = fetch('tweet', entries)
  local tweet_ids, author_ids, reposter_ids, quoted_ids, is_restricted = {}, {}, {}, {}, {}
  local lacks_mentioned = {}
  -- These lists have no duplicates.
  local original_ids, quotes, user_ids = {}, {}, {}
  local seen_originals, seen_quotes, seen_users = {}, {}, {}

  -- Returns whether each user whom a tweet mentions has a cached account: see hydration/mentions.py.
  local function are_mentioned_present(value)
    local first, last = find(value, '[{"user_id":"', 1, true)
    if not first then return true end
    local ids = {}
    while last do
      ids[#ids + 1] = match(value, '^%d*', last + 1)
      first, last = find(value, '{"user_id":"', last, true)
    end
    for _, user in ipairs(fetch('user', ids)) do
      if not (user and find(user, '^U')) then return false end
    end
    return true
  end

  local function read_tweet(i, value)
    local author, quoted, audience = match(value, TWEET)
    if not author then return end
    author_ids[i] = author
    add_once(user_ids, seen_users, author)
    if audience ~= '' then is_restricted[i] = true end
    if not are_mentioned_present(value) then lacks_mentioned[i] = true end
    if quoted ~= '' then
      quoted_ids[i] = quoted
      add_once(quotes, seen_quotes, quoted)
    end
  end

  for i = 1, #entries do
    local value = values[i]
    tweet_ids[i] = entries[i]
    if value then read_tweet(i, value) end
    if value and not author_ids[i] then
      local original, reposter = match(value, REPOST)
      tweet_ids[i], reposter_ids[i] = original or entries[i], reposter
      add_once(original_ids, seen_originals, original)
      add_once(user_ids, seen_users, reposter)
    end
  end
  local originals = fetch_by_id('tweet', original_ids)
  for i, _ in pairs(reposter_ids) do
    if originals[tweet_ids[i]] then read_tweet(i, originals[tweet_ids[i]]) end
  end

  local quoted, quoted_authors, quoted_marks = {}, {}, {}
  if #quotes > 0 then
    quoted = fetch_by_id('tweet', quotes)
    for i, mark in ipairs(fetch_of_viewer('marks', quotes)) do quoted_marks[quotes[i]] = mark end
    for i, id in pairs(quoted_ids) do
      local author, _, audience = match(quoted[id] or '', TWEET)
      quoted_authors[i] = author
      add_once(user_ids, seen_users, author)
      if author and audience ~= '' then is_restricted[i] = true end
      if author and not are_mentioned_present(quoted[id]) then lacks_mentioned[i] = true end
    end
  end

  local users, marks = fetch_by_id('user', user_ids), fetch_of_viewer('marks', tweet_ids)
  local relations, codes = {}, fetch_of_viewer('relations', user_ids)
  for i = 1, #codes do relations[user_ids[i]] = codes[i] end
  relations[viewer] = '-'

  local function add_relation(all, id)
    return all and relations[id] and all .. '|' .. relations[id]
  end

  local function relations_of(i)
    local all = relations[author_ids[i]]
    if reposter_ids[i] then all = add_relation(all, reposter_ids[i]) end
    if quoted_authors[i] then all = add_relation(all, quoted_authors[i]) end
    return all and is_restricted[i] and all .. '/' .. viewer or all
  end

  local flat, n = {}, 0
  for i = 1, #entries do
    local author, reposter = author_ids[i], reposter_ids[i]
    flat[n + 1] = values[i]
    flat[n + 2] = reposter and originals[tweet_ids[i]] or false
    flat[n + 3] = reposter and users[reposter] or false
    flat[n + 4] = author and not lacks_mentioned[i] and users[author] or false
    flat[n + 5] = quoted_ids[i] and quoted[quoted_ids[i]] or false
    flat[n + 6] = quoted_authors[i] and users[quoted_authors[i]] or false
    if viewer == '' then
      flat[n + 7], flat[n + 8] = ANONYMOUS, ''
    else
      local mark, quoted_mark = marks[i] or false, quoted_marks[quoted_ids[i]]
      flat[n + 7] = mark and quoted_mark and mark .. '|' .. quoted_mark or mark
      flat[n + 8] = author and relations_of(i) or false
    end
    n = n + 8
  end
  return flat
end
