-- Reads the stored state of a run atomically.
--
-- KEYS: head, state slots, retained texts, outbox.
-- Returns the stored run (`stored-run.lua`).

local head, slots, retained, outbox = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
--include stored-run.lua
return stored()
