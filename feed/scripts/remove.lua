-- Removes entries from a list that exists.
-- KEYS: the list. ARGV: entries shown, then the entries. Returns 1 if the list changed, else 0.
-- A list is dropped only when a tenth of it is gone, so one build serves many deletions.
local shown = tonumber(ARGV[1])
if #ARGV <= 5 then -- a few searches take less time than a copy of the list
  local last = redis.pcall('LINDEX', KEYS[1], -1)
  if type(last) ~= 'string' then return 0 end
  local length, gone = redis.call('LLEN', KEYS[1]), 0
  for i = 2, #ARGV do gone = gone + redis.call('LREM', KEYS[1], 0, ARGV[i]) end
  if ends_early(last, length, length - gone, shown, shown * 0.9) then redis.call('DEL', KEYS[1]) end
  return math.min(gone, 1)
end
local list = redis.pcall('LRANGE', KEYS[1], 0, -1)
if list.err or #list == 0 then return 0 end
local removed = {}
for i = 2, #ARGV do removed[ARGV[i]] = true end
local left = without(list, removed)
if #left == #list then return 0 end
shorten(KEYS[1], list, left, shown, shown * 0.9)
return 1
