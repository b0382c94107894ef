-- Records that the counts of tweets changed, and wakes the live processes.
-- KEYS: the changed tweets, the wake-ups. ARGV: their retention in seconds, then the tweets' ids.
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
for i = 2, #ARGV do redis.call('ZADD', KEYS[1], string.format('%.0f', now), ARGV[i]) end
redis.call('ZREMRANGEBYSCORE', KEYS[1], '-inf', string.format('%.0f', now - ARGV[1] * 1000))
redis.call('EXPIRE', KEYS[1], ARGV[1])
redis.call('XADD', KEYS[2], 'MAXLEN', 1, '*', 'cause', 'counts')
redis.call('EXPIRE', KEYS[2], ARGV[1])
return 1
