// Serves the dashboard's static files (HTML, JavaScript, CSS) from memory, with gzip and ETags.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

interface StaticFile {
  readonly type: string;
  readonly tag: string;
  readonly body: Buffer;
  readonly zipped: Buffer;
}

export type StaticFiles = ReadonlyMap<string, StaticFile>;

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8',
};

/** Loads the built files into memory. Files of other types, such as source maps, are omitted. */
export function loadStaticFiles(folder: string): StaticFiles {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = names.flatMap((name) => {
    const type = contentTypes[extname(name)];
    if (type === undefined) return [];
    const body = readFileSync(join(folder, name));
    const tag = `"${createHash('sha256').update(body).digest('base64url').slice(0, 20)}"`;
    return [[`/${name}`, { type, tag, body, zipped: gzipSync(body) }] as const];
  });
  return new Map(files);
}

/** Sends the static file at this path. Returns false if there is none. */
export function sendStaticFile(
  files: StaticFiles,
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
): boolean {
  const file = files.get(path === '/' ? '/index.html' : path);
  if (file === undefined) return false;
  // The browser revalidates on every load, so an upgrade takes effect immediately.
  response.setHeader('cache-control', 'no-cache');
  response.setHeader('etag', file.tag);
  response.setHeader('vary', 'accept-encoding');
  if (request.headers['if-none-match'] === file.tag) {
    response.writeHead(304).end();
    return true;
  }
  const isZipped = /\bgzip\b/.test(request.headers['accept-encoding']?.toString() ?? '');
  const body = isZipped ? file.zipped : file.body;
  response.writeHead(200, {
    'content-type': file.type,
    'content-length': body.length,
    ...(isZipped ? { 'content-encoding': 'gzip' } : {}),
  });
  response.end(request.method === 'HEAD' ? undefined : body);
  return true;
}
