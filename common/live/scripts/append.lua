-- Appends records to the log, and trims the log by age and by length.
-- KEYS: the log, its state, a key unique to this call. ARGV: a new epoch, '1' to begin it in any case,
-- the seconds for which a record is kept, the maximum length, the seconds until an unused log expires, then
-- the fields of each record.
local log, state = KEYS[1], KEYS[2]
if not redis.call('SET', KEYS[3], '', 'NX', 'EX', ARGV[3]) then return 0 end -- a retry of a completed call
if ARGV[2] == '1' then redis.call('HDEL', state, 'epoch', 'floor') end -- keeps 'run' for open.lua
redis.call('HSETNX', state, 'epoch', ARGV[1])
for i = 6, #ARGV, 4 do
  redis.call('XADD', log, '*',
    'event', ARGV[i], 'subject', ARGV[i + 1], 'topics', ARGV[i + 2], 'users', ARGV[i + 3])
end
local oldest = (tonumber(redis.call('TIME')[1]) - tonumber(ARGV[3])) * 1000
local trimmed = redis.call('XTRIM', log, 'MINID', '~', string.format('%.0f', oldest))
  + redis.call('XTRIM', log, 'MAXLEN', '~', ARGV[4])
if trimmed > 0 then
  local first = redis.call('XRANGE', log, '-', '+', 'COUNT', 1)[1]
  if first then redis.call('HSET', state, 'floor', first[1]) end
end
redis.call('EXPIRE', log, ARGV[5])
redis.call('EXPIRE', state, ARGV[5])
return 1
