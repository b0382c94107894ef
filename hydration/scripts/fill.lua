-- Stores a value if the caller still holds the lease. A concurrent change deletes the lease.
-- KEYS: the key. ARGV: the lease, the TTL in seconds, the value.
if redis.pcall('GET', KEYS[1]) == ARGV[1] then
  redis.call('SET', KEYS[1], ARGV[3], 'EX', ARGV[2])
end
return 1
