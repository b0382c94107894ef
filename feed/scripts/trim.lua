-- Cuts a list that has grown too long. KEYS: the list. ARGV: the maximum length. Returns 0.
local max_length = tonumber(ARGV[1])
if redis.call('LLEN', KEYS[1]) > max_length + SLACK then trim(KEYS[1], max_length) end
return 0
