-- Prepares the log for a reader. KEYS: the log, its state. ARGV: Redis's run_id, a new epoch, the
-- seconds until an unused log expires. The epoch changes if Redis has restarted: it may have restored an
-- older log, or be a replica that lacks the last records.
local log, state = KEYS[1], KEYS[2]
local run = redis.call('HGET', state, 'run')
if run and run ~= ARGV[1] then redis.call('DEL', state) end
redis.call('HSETNX', state, 'epoch', ARGV[2])
redis.call('HSET', state, 'run', ARGV[1])
if redis.call('EXISTS', log) == 0 then -- clients need a recent position
  redis.call('XADD', log, '*', 'event', 'tick', 'subject', 0, 'topics', '', 'users', '')
end
redis.call('EXPIRE', log, ARGV[3])
redis.call('EXPIRE', state, ARGV[3])
return 1
