/**
 * The Redis image of the tests and of the chart, without the chart's digest. If it cannot be pulled, a substitute with
 * this name is assembled from this machine's redis-server, which is older but has the same commands.
 */
export const REDIS_IMAGE = 'docker.io/valkey/valkey:9.1.4';
