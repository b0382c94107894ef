-- Drops a timeline that holds an entry of an author whom its owner has unfollowed. A hashtag that the owner
-- follows may have brought the entry, so only a rebuild can tell whether it belongs there.
-- KEYS: the timeline, the follow relation of its owner to the author. ARGV: the author's entries.
-- Returns 1 if the timeline was dropped, else 0.
if not is_unfollowed(KEYS[2]) then return 0 end
for _, entry in ipairs(ARGV) do
  if type(redis.pcall('LPOS', KEYS[1], entry)) == 'number' then return redis.call('DEL', KEYS[1]) end
end
return 0
