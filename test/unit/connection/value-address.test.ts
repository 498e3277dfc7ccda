import { describe, expect, test } from 'vitest';
import { parseValueAddress } from '#core/connection/value-address.ts';

const account = { valuesAccessKey: 'me', valuesSecretKey: 'top-secret\n' };

describe('the storage for large arguments and results in a connection Secret', () => {
  test.each([
    {
      values: 's3://ml-results',
      want: { url: 's3://ml-results', prefix: '', host: 's3.us-east-1.amazonaws.com', port: 443, tls: true },
    },
    {
      values: 's3://mls/a/b/?region=eu-west-1\n',
      want: { url: 's3://mls/a/b', prefix: 'a/b', host: 's3.eu-west-1.amazonaws.com' },
    },
    {
      values: 's3://results/team?endpoint=http://minio.data.svc:9000',
      want: { url: 's3://results/team', host: 'minio.data.svc', port: 9000, tls: false, region: 'us-east-1' },
    },
  ])('may be an S3 bucket, whose host and prefix are parsed from the URL: $values', ({ values, want }) => {
    const parsed = parseValueAddress({ ...account, values }, undefined);
    expect(parsed).toMatchObject({ ok: true, value: { ...want, accessKey: 'me', secretKey: 'top-secret' } });
  });

  test.each([
    { data: { ...account, values: 'https://host/bucket' }, key: 'values', says: /is not the URL of an object store/ },
    {
      data: { ...account, values: 's3://me:top-secret@bucket' },
      key: 'values',
      says: /credentials belong in valuesAccessKey and valuesSecretKey/,
    },
    {
      data: { ...account, values: 's3://bucket?endpoint=minio:9000' },
      key: 'values',
      says: /endpoint that is not a valid server URL/,
    },
    { data: { ...account, values: 's3://bucket?tls=no' }, key: 'values', says: /option other than/ },
    { data: { ...account, values: 's3://bucket/a b' }, key: 'values', says: /prefix with characters other than/ },
    { data: { ...account, values: 's3://UP_PER' }, key: 'values', says: /has an invalid S3 bucket name/ },
    {
      data: { ...account, values: 's3://bucket?identity=pod' },
      key: 'valuesAccessKey',
      says: /not used when the values key has identity/,
    },
    { data: { values: 's3://bucket?identity=node' }, key: 'values', says: /write identity=pod/ },
    { data: { values: 's3://bucket' }, key: 'valuesAccessKey', says: /is missing/ },
    { data: { values: 's3://bucket', valuesAccessKey: 'me' }, key: 'valuesSecretKey', says: /is missing/ },
    { data: account, key: 'valuesAccessKey', says: /requires the values key/ },
    {
      data: { ...account, values: 'volume://v' },
      key: 'valuesAccessKey',
      says: /not used when the values key is a volume/,
    },
  ])(
    "is rejected if the Secret's key `$key` is invalid, without revealing credentials: $says",
    ({ data, key, says }) => {
      const parsed = parseValueAddress(data, undefined);
      expect(parsed).toEqual({ ok: false, error: [key, expect.stringMatching(says)] });
      expect(JSON.stringify(parsed)).not.toContain('top-secret');
    },
  );

  test.each([
    { values: 'volume://ml-values', want: { url: 'volume://ml-values', claim: 'ml-values', folder: '' } },
    { values: 'volume://v/a/b.c/\n', want: { url: 'volume://v/a/b.c', claim: 'v', folder: 'a/b.c' } },
  ])('may be a PersistentVolumeClaim: $values', ({ values, want }) => {
    expect(parseValueAddress({ values }, { allowedHosts: [] })).toEqual({ ok: true, value: want });
  });

  test.each(['volume://', 'volume:///a', 'volume://Claim', 'volume://v/../w', 'volume://v?a=b', 'volume://v/a b'])(
    'is rejected if its volume:// URL is malformed: %s',
    (values) => {
      const error = ['values', expect.stringMatching(/is not a valid PersistentVolumeClaim URL; write volume:/)];
      expect(parseValueAddress({ values }, undefined)).toEqual({ ok: false, error });
    },
  );

  test("is accepted only if the operator's `allowedHosts` permits its endpoint", () => {
    const values = 's3://bucket?endpoint=http://minio.data.svc:9000';
    expect(parseValueAddress({ ...account, values }, { allowedHosts: ['redis.prod'] })).toMatchObject({ ok: false });
    expect(parseValueAddress({ ...account, values }, { allowedHosts: ['*'] })).toMatchObject({
      ok: true,
      value: { isGuarded: true },
    });
    expect(parseValueAddress({ ...account, values }, { allowedHosts: ['minio.data.svc'] })).toMatchObject({ ok: true });
  });
});
