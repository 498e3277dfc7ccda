import { readRunLua } from './shared-lua.ts';

/** The Lua script that reads the stored state of a run from Redis atomically. KEYS: head, slots, kept, outbox. */
export const readScript = `
local head, slots, kept, outbox = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
${readRunLua}
return stored()
`;
