import { ledgerLua } from './stored-lua.ts';

/**
 * Ends a run. If this is repeated late, its 48 bits may belong to another run, which then keeps them. Nor does
 * a repeat renew their reservation. KEYS: head,
 * slots, kept, outbox, registry, the key that names the ended run of these 48 bits. ARGV: uid, its 48 bits, seconds
 * that its keys stay, the prefix of ledger keys.
 */
export const endScript = `
${ledgerLua}
local owner = redis.call('HGET', KEYS[5], ARGV[2])
if owner == ARGV[1] then redis.call('HDEL', KEYS[5], ARGV[2]) end
local hasEndedBefore = not owner and redis.call('TTL', KEYS[1]) >= 0
if not hasEndedBefore and (not owner or owner == ARGV[1]) then redis.call('SET', KEYS[6], ARGV[1], 'EX', ARGV[3]) end
for i = 1, 4 do redis.call('EXPIRE', KEYS[i], ARGV[3]) end
leaveLedger(KEYS[1], ARGV[4], ARGV[1])
return {'Ended'}
`;
