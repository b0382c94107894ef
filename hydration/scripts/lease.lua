-- Stores a lease under a key, before its value is read. An existing lease is not replaced.
-- KEYS: the key. ARGV: the lease, its TTL in seconds.
local value = redis.pcall('GET', KEYS[1]) -- an error table if the value is of another type
if type(value) ~= 'string' or string.sub(value, 1, 1) ~= 'L' then
  redis.call('SET', KEYS[1], ARGV[1], 'EX', ARGV[2])
end
return 1
