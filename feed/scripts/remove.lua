-- Removes entries from a list that exists.
-- KEYS: the list. ARGV: the maximum length, then the entries. Returns 1 if the list changed, else 0.
-- A list is dropped only after a tenth of it has been removed, so that rebuilds are rare.
local max_length = tonumber(ARGV[1])
if #ARGV <= 5 then -- a few searches take less time than a copy of the list
  local last = redis.pcall('LINDEX', KEYS[1], -1)
  if type(last) ~= 'string' then return 0 end
  local length, num_removed = redis.call('LLEN', KEYS[1]), 0
  for i = 2, #ARGV do num_removed = num_removed + redis.call('LREM', KEYS[1], 0, ARGV[i]) end
  if ends_early(last, length, length - num_removed, max_length, max_length * 0.9) then redis.call('DEL', KEYS[1]) end
  return math.min(num_removed, 1)
end
local list = redis.pcall('LRANGE', KEYS[1], 0, -1)
if list.err or #list == 0 then return 0 end
local removed = {}
for i = 2, #ARGV do removed[ARGV[i]] = true end
local remainder = without(list, removed)
if #remainder == #list then return 0 end
shorten(KEYS[1], list, remainder, max_length, max_length * 0.9)
return 1
