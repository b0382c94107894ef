-- Applies a follow relation to the follower's timeline, unless a newer version of it was applied.
-- KEYS: the timeline, the relation applied last, the cached entries below the timeline's floor.
-- ARGV: '1' if following else '0', the relation's version (0 if unknown), the seconds for which it is
--       remembered, the maximum length, then the author's entries, newest first.
-- Returns 1 if the relation was applied, else 0.
local following, version = ARGV[1] == '1', tonumber(ARGV[2])
local applied = tonumber(string.match(redis.call('GET', KEYS[2]) or '', '^%d+') or '0')
if version > 0 and applied > version then return 0 end
redis.call('SET', KEYS[2], math.max(applied, version) .. ':' .. ARGV[1], 'EX', ARGV[3])
change_entries(KEYS[1], KEYS[3], {unpack(ARGV, 5)}, following, tonumber(ARGV[4]))
return 1
