-- Inserts a late entry in order into a list that exists and lacks it.
-- KEYS: the list, the follow relation of the list's owner to the author (unless a hashtag brings the entry).
-- ARGV: the entry, the maximum length. Returns 1 if the entry was inserted, else 0.
if is_unfollowed(KEYS[2]) then return 0 end
local length = insert(KEYS[1], ARGV[1])
if not length then return 0 end
local max_length = tonumber(ARGV[2])
if length > max_length + SLACK then trim(KEYS[1], max_length) end
return 1
