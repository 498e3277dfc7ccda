// The schema of a TaskQueue's `status.claim`.
import { z } from 'zod';

const locationSchema = z
  .strictObject({
    server: z.string().max(1_024).describe('The full DNS name and the port of the server.'),
    id: z.string().max(64).describe('The run_id of the server. Empty if it has none.'),
    db: z.number().int().min(0).describe('The number of the database.'),
    prefix: z.string().max(256).describe('The key prefix.'),
  })
  .describe('A database and key prefix of a Redis server.');

// Every field is always written, because a merge patch would keep one that is left out.
export const queueClaimSchema = z.strictObject({
  locations: z.array(locationSchema).max(2).describe('What the connection has claimed, first for the broker.'),
  queueName: z
    .string()
    .max(253)
    .describe('The name that the queue uses in the first location. Empty if it was refused, or is in RabbitMQ.'),
  isRefused: z.boolean().describe('Whether the name was refused, because it reaches the keys of another namespace.'),
  virtualHost: z
    .string()
    .max(64)
    .exactOptional()
    .describe("A digest of RabbitMQ's address and virtual host. Empty if the broker is a Redis."),
});

export type KeyLocation = z.output<typeof locationSchema>;
export type QueueClaim = z.output<typeof queueClaimSchema>;
