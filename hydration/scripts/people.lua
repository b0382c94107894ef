-- Returns the cached values of users and of a viewer's relations. It does not work in a cluster.
-- KEYS: the viewer's relations, then the users. ARGV: the ids of the related users.
local relations = redis.pcall('HMGET', KEYS[1], unpack(ARGV))
return {redis.call('MGET', unpack(KEYS, 2)), not relations.err and relations}
