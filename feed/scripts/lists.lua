-- Functions for lists of entry ids, for all scripts in this directory. `feed/storage/reads.py` describes a list.

-- Ids are compared as text, because a Lua number holds 16 digits and an id has up to 19.
local function is_newer(a, b)
  if #a == #b then return a > b end
  return #a > #b
end

local function is_building(last) return string.find(last, '^-%d') ~= nil end

-- Returns whether a timeline's owner recently unfollowed the author. apply_follow.lua writes the key.
local function is_unfollowed(follow_key)
  return follow_key and string.find(redis.call('GET', follow_key) or '', ':0$') ~= nil
end

local function is_in_order(list)
  for i = 2, #list do
    if not is_newer(list[i - 1], list[i]) then return false end
  end
  return true
end

-- Inserts an entry in order into a list that exists and lacks it.
-- Returns the list's new length, or nil if the list stays as it is.
local function insert(key, entry)
  local head = redis.pcall('LINDEX', key, 0)
  if type(head) ~= 'string' or head == entry then return nil end
  if is_building(head) or is_newer(entry, head) then -- common: a backlog arrives in order
    return redis.call('LPUSHX', key, entry)
  end
  if redis.call('LPOS', key, entry) then return nil end -- common for a redelivered event
  local list = redis.call('LRANGE', key, 0, -1)
  local marker = is_building(list[#list]) and list[#list]
  for _, id in ipairs(list) do
    if id == marker or is_newer(entry, id) then
      return redis.call('LINSERT', key, 'BEFORE', id, entry)
    end
  end
  return nil -- below the floor, where readers continue in the database
end

-- Replaces a list's elements by the first `count` items. The list keeps its expiry.
local function rewrite(key, items, count)
  local ttl = redis.call('PTTL', key)
  redis.call('DEL', key)
  if #items > 0 then
    redis.call('RPUSH', key, unpack(items, 1, math.min(#items, count)))
    if ttl > 0 then redis.call('PEXPIRE', key, ttl) end
  end
end

-- Cuts a list that has grown too long to `max_length` entries.
-- The entries around the cut are sorted first: no dropped entry may be newer than the new floor.
-- A list that is being built is dropped. Without its marker it would seem complete down to its last
-- entry, while its builder has yet to add entries above that.
local function trim(key, max_length)
  if is_building(redis.call('LINDEX', key, -1)) then
    redis.call('DEL', key)
    return
  end
  local first = math.max(max_length - SLACK, 0)
  local tail = redis.call('LRANGE', key, first, -1)
  if is_in_order(tail) then
    redis.call('LTRIM', key, 0, max_length - 1)
  else
    table.sort(tail, is_newer)
    if first == 0 then
      rewrite(key, tail, max_length)
    else
      redis.call('LTRIM', key, 0, first - 1)
      redis.call('RPUSH', key, unpack(tail, 1, max_length - first))
    end
  end
end

-- Returns whether a list must be dropped after a removal, so that its next reader builds it. That is so if
-- the database has older entries and fewer than `min_length` remain, because pages by offset must not end
-- early. A list that was short before the removal was filled by another program and is never dropped.
local function ends_early(last, length, new_length, max_length, min_length)
  return last ~= '0' and not is_building(last) and length >= max_length * 0.9 and new_length < min_length
end

-- Replaces `list` by `remainder`, the part of it that remains after a removal.
local function shorten(key, list, remainder, max_length, min_length)
  if ends_early(list[#list], #list, #remainder, max_length, min_length) then
    redis.call('DEL', key)
  else
    rewrite(key, remainder, #remainder)
  end
end

local function without(list, excluded)
  local rest = {}
  for _, id in ipairs(list) do
    if not excluded[id] then rest[#rest + 1] = id end
  end
  return rest
end

-- Adds an author's entries to a timeline that exists, down to its floor, or removes them.
-- A timeline that is being built is dropped, because its builder may have read the database before the
-- change. The cached entries below its floor (`feed/older_entries.py`) are dropped in any case.
local function change_entries(key, older_key, entries, is_added, max_length)
  redis.call('DEL', older_key)
  local floor = redis.pcall('LINDEX', key, -1)
  if type(floor) ~= 'string' then return end -- missing, or a value of another type
  if is_building(floor) then
    redis.call('DEL', key)
    return
  end
  if #entries == 0 then return end
  local list = redis.call('LRANGE', key, 0, -1)
  local sentinel = floor == '0' and table.remove(list) or nil
  local entry_set = {}
  for _, id in ipairs(entries) do entry_set[id] = true end
  local new_list = without(list, entry_set)
  if is_added then
    for _, id in ipairs(entries) do
      if sentinel or not is_newer(floor, id) then new_list[#new_list + 1] = id end
    end
    table.sort(new_list, is_newer)
  elseif not sentinel then
    if #new_list < #list then shorten(key, list, new_list, max_length, max_length) end
    return
  end
  while #new_list > max_length do table.remove(new_list) end
  if #new_list < max_length then new_list[#new_list + 1] = sentinel end
  rewrite(key, new_list, #new_list)
end
