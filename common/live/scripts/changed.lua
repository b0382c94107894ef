-- Reads the tweets that changed since a time. Skips the current millisecond, in which more may change.
-- KEYS: the changed tweets. ARGV: the time in milliseconds. Returns the present time and the tweets.
local time = redis.call('TIME')
local now = string.format('%.0f', time[1] * 1000 + math.floor(time[2] / 1000))
return {now, redis.call('ZRANGEBYSCORE', KEYS[1], ARGV[1], '(' .. now)}
