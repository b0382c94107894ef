-- Registers a connection of a user, or extends its registration.
-- KEYS: the connected users, the topics with subscribers, the user's connections. ARGV: the connection, the
-- maximum per user, the connection's lifetime in seconds, the lifetime of the user and the topics, the user,
-- the connection's topics. Returns 0 if the user has too many connections, else 1.
local users, topics, connections = KEYS[1], KEYS[2], KEYS[3]
local now, lifetime = tonumber(redis.call('TIME')[1]), tonumber(ARGV[4])
redis.call('ZREMRANGEBYSCORE', connections, '-inf', now)
if not redis.call('ZSCORE', connections, ARGV[1]) and redis.call('ZCARD', connections) >= tonumber(ARGV[2]) then
  return 0
end
redis.call('ZADD', connections, now + ARGV[3], ARGV[1])
redis.call('EXPIRE', connections, ARGV[3])
redis.call('ZADD', users, now + lifetime, ARGV[5])
for i = 6, #ARGV do redis.call('ZADD', topics, now + lifetime, ARGV[i]) end
for _, name in ipairs({users, topics}) do
  redis.call('ZREMRANGEBYSCORE', name, '-inf', now)
  redis.call('EXPIRE', name, lifetime)
end
return 1
