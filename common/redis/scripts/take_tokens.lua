-- Takes tokens from a bucket, or returns them to it. A bucket is stored as the time at which it is
-- full again (the generic cell rate algorithm): one number, and no key for a full bucket.
--
-- KEYS: the bucket
-- ARGV: the maximum to take (negative: tokens given back), the bucket's size in tokens, and
--       the microseconds in which it fills up
-- Returns the tokens taken, the microseconds until the next token if none was taken, the tokens
-- left, and the microseconds until the bucket is full. All processes share Redis' clock.

local TOKEN_EPSILON = 0.001  -- a tolerance, because times are rounded to microseconds

local time = redis.call('TIME')
local now = time[1] * 1000000 + time[2]
local max_tokens, size, period = tonumber(ARGV[1]), tonumber(ARGV[2]), tonumber(ARGV[3])

local function tokens_left(full_in)
    return math.floor((period - full_in) * size / period + TOKEN_EPSILON)
end

local full_at = tonumber(redis.call('GET', KEYS[1]) or now) or now
-- at most one period ahead, in case the clock was set back
local full_in = full_at > now and math.min(full_at - now, period) or 0
local taken = math.min(max_tokens, tokens_left(full_in))
local wait = taken == 0 and math.ceil(math.max(full_in + period / size - period, 0)) or 0
full_in = math.max(full_in + taken * period / size, 0)
if taken < 0 and full_in == 0 then
    redis.call('DEL', KEYS[1])
elseif taken ~= 0 then
    local value = string.format('%.0f', now + full_in)
    redis.call('SET', KEYS[1], value, 'PX', math.ceil(full_in / 1000))
end
return { taken, wait, tokens_left(full_in), math.ceil(full_in) }
