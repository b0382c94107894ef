-- Sets hash fields to a lease marker, before the caller loads their real values from the source.
-- KEYS: the hash. ARGV: the lease, the seconds until a new hash expires, then the fields.
if redis.call('TYPE', KEYS[1]).ok ~= 'hash' then redis.call('DEL', KEYS[1]) end
for i = 3, #ARGV do
  -- This replaces any existing lease, because fields do not expire and its holder may have died.
  redis.call('HSET', KEYS[1], ARGV[i], ARGV[1])
end
-- Set the TTL only once. Otherwise a busy hash could keep a stale field for ever.
if redis.call('TTL', KEYS[1]) < 0 then redis.call('EXPIRE', KEYS[1], ARGV[2]) end
return 1
