-- Reads the window of a timeline's list that a page shows entries from.

local function are_ids(list)
  for i = 1, #list do
    if not string.find(list[i], '^[1-9]%d*$') then return false end
  end
  return true
end

-- Returns the position of the first entry below `before`, which is exact if the list is in order.
-- The search doubles its steps before it bisects, because most pages are near the head.
local function find_position(key, length, before)
  local low, high = 0, 0
  while high < length and not is_newer(before, redis.call('LINDEX', key, high)) do
    low, high = high + 1, 2 * high + 1
  end
  high = math.min(high, length)
  while low < high do
    local middle = math.floor((low + high) / 2)
    if is_newer(before, redis.call('LINDEX', key, middle)) then
      high = middle
    else
      low = middle + 1
    end
  end
  return low
end

-- Sorts a list in Redis and removes duplicates, which occur if fan-out and a build add the same entry.
-- Returns false, without changing the list, if it holds an element that is not an id.
-- If more than a tenth of it were duplicates, it drops the list and returns false, because pages that are
-- read by offset must not end early.
local function sort_list(key, sentinel, max_length)
  local list = redis.call('LRANGE', key, 0, sentinel and -2 or -1)
  if not are_ids(list) then return false end
  table.sort(list, is_newer)
  local unique_ids = {}
  for i, id in ipairs(list) do
    if id ~= list[i - 1] then unique_ids[#unique_ids + 1] = id end
  end
  if not sentinel and #list >= max_length * 0.9 and #unique_ids < max_length * 0.9 then
    redis.call('DEL', key)
    return false
  end
  unique_ids[#unique_ids + 1] = sentinel
  rewrite(key, unique_ids, #unique_ids)
  return true
end

-- Returns the entries around the page, in order, and whether the window reaches the feed's oldest entry.
-- The window exceeds the page by SLACK entries on both sides, because entries may be that far out of order.
-- Returns nil if the list is missing, being built or of another type, or holds elements that are not ids.
local function read_window(key, before, offset, limit, max_length)
  local last = redis.pcall('LINDEX', key, -1)
  if type(last) ~= 'string' or is_building(last) then return nil end
  local sentinel = last == '0' and last or nil
  local length = redis.call('LLEN', key) - (sentinel and 1 or 0)
  local first, count = 0, offset + limit + SLACK
  if before ~= '' then
    first = math.max(find_position(key, math.min(length, max_length), before) - SLACK, 0)
    count = limit + 2 * SLACK
  end
  local stop = math.min(first + count, length)
  local window = {}
  if first < stop then window = redis.call('LRANGE', key, first, stop - 1) end
  if first > 0 and is_newer(before, window[1]) then return nil end -- an element that is not an id misled the search
  if not is_in_order(window) then
    if not sort_list(key, sentinel, max_length) then return nil end
    return read_window(key, before, offset, limit, max_length)
  end
  -- cut after sorting: an entry past `max_length` may have been newer than one before it
  for i = #window, max_length - first + 1, -1 do window[i] = nil end
  return window, sentinel ~= nil and first + #window == length
end
