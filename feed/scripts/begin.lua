-- Creates a list that is being built, unless the list exists. It replaces a value of another type.
-- KEYS: the list. ARGV: the marker of this build, the seconds after which an idle list expires.
-- Returns the list's last element: the marker of the build in progress, unless the list is complete.
local kind = redis.call('TYPE', KEYS[1]).ok
if kind ~= 'list' then
  -- Avoid a needless DEL: once a script has written, Redis stops enforcing its memory limit on it.
  if kind ~= 'none' then redis.call('DEL', KEYS[1]) end
  redis.call('RPUSH', KEYS[1], ARGV[1])
  redis.call('EXPIRE', KEYS[1], ARGV[2])
end
return redis.call('LINDEX', KEYS[1], -1)
