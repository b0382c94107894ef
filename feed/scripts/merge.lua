-- Adds entries to a timeline that exists, or removes them.
-- KEYS: the timeline, the cached entries below its floor; optional: the follow relation of its owner to the
--       entries' author, to add them only if the owner has not unfollowed the author.
-- ARGV: '1' to add, '0' to remove, the maximum length, then the entries.
if is_unfollowed(KEYS[3]) then return 0 end
change_entries(KEYS[1], KEYS[2], {unpack(ARGV, 3)}, ARGV[1] == '1', tonumber(ARGV[2]))
return 1
