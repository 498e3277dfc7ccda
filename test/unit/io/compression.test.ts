import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { unbzip2 } from '#io/compression/decompress.ts';
import { unxz } from '#io/compression/unxz.ts';

/** Prints one text for each case, and each of them as Python compresses it, all in base64. */
const python = `
import base64, bz2, json, lzma, random
random.seed(7)
def text(size):
    made = bytearray()
    while len(made) < size:
        kind = random.random()
        if kind < 0.3: made += random.randbytes(random.randint(1, 400))
        elif kind < 0.7 and len(made) > 9:
            start = random.randrange(len(made) - 5)
            made += made[start:start + random.randint(2, 900)]
        else: made += json.dumps({"task": "demo.add", "args": [random.random()]}).encode()
    return bytes(made[:size])
def filters(lc, lp, pb): return [{"id": lzma.FILTER_LZMA2, "lc": lc, "lp": lp, "pb": pb}]
cases = {
    "empty": (b"", lzma.compress(b"")),
    "short": (b"[[1, 2], {}, {}]", lzma.compress(b"[[1, 2], {}, {}]")),
    "one byte many times": (b"x" * 99999, lzma.compress(b"x" * 99999)),
    "random": (random.randbytes(70000), None),
    "mixed": (text(200000), None),
    "mixed, other properties": (text(9000), filters(0, 4, 0)),
    "mixed, a checksum of 32 bytes": (text(9000), lzma.CHECK_SHA256),
}
def xz(raw, how):
    if isinstance(how, bytes): return how
    if isinstance(how, list): return lzma.compress(raw, filters=how)
    return lzma.compress(raw) if how is None else lzma.compress(raw, check=how, preset=0)
plain = lambda data: base64.b64encode(data).decode()
print(json.dumps([[name, plain(raw), plain(xz(raw, how)), plain(bz2.compress(raw))] for name, (raw, how) in cases.items()]))
`;

type Case = readonly [name: string, raw: string, xz: string, bzip2: string];
const cases = JSON.parse(
  execFileSync('python3', ['-c', python], { encoding: 'utf8', maxBuffer: 2 ** 26 }),
) as readonly Case[];
const enough = { maxOutputLength: 2 ** 20 };
const bytesOf = (text: string): Buffer => Buffer.from(text, 'base64');

describe.each([
  { how: 'lzma', expand: unxz, column: 2 },
  { how: 'bzip2', expand: unbzip2, column: 3 },
] as const)('data that Python compresses with $how', ({ expand, column }) => {
  test.each(cases)('is decompressed: %s', (...row) => {
    expect(expand(bytesOf(row[column]), enough).toString('base64')).toBe(row[1]);
  });

  test('is refused if it expands beyond the size limit', () => {
    const [, raw, ...packed] = cases[2]!;
    const size = bytesOf(raw).length;
    const bytes = bytesOf(packed[column - 2]!);
    expect(expand(bytes, { maxOutputLength: size })).toHaveLength(size);
    expect(() => expand(bytes, { maxOutputLength: size - 1 })).toThrow('larger than');
  });

  test('is refused when its end is missing, or a part of it is broken', () => {
    const bytes = bytesOf(cases[4]![column]);
    for (const length of [0, 5, 13, 30, 400, bytes.length >> 1]) {
      expect(() => expand(bytes.subarray(0, length), enough)).toThrow();
    }
  });
});
