-- Stores each field of a hash on which the caller still holds the lease.
-- KEYS: the hash. ARGV: the lease, the maximum number of fields, then pairs of a field and its value.
for i = 3, #ARGV, 2 do
  if redis.pcall('HGET', KEYS[1], ARGV[i]) == ARGV[1] then
    redis.call('HSET', KEYS[1], ARGV[i], ARGV[i + 1])
  end
end
if redis.call('HLEN', KEYS[1]) > tonumber(ARGV[2]) then redis.call('DEL', KEYS[1]) end
return 1
