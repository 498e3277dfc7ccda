// The HTTP server for the kubelet's liveness and readiness probes.
import { openHttpServer, type RunningServer } from './http-server.ts';

/** Serves the paths that begin with `prefix`. `respond` gets the rest of the path, and must not reject. */
export interface OtherPaths {
  readonly prefix: string;
  readonly respond: (rest: string) => Promise<string>;
}

export interface HealthOptions {
  readonly port: number;
  /** Whether the process can work at all. If not, the kubelet restarts it. */
  readonly isHealthy: () => boolean;
  /** Whether the process has read enough of the cluster to lead, or to take over. */
  readonly isReady: () => boolean;
  readonly other?: OtherPaths;
}

/** Responds to `/healthz` and `/readyz` with 200 or 503, and to unknown paths with 404. */
export function openHealthServer(options: HealthOptions): Promise<RunningServer> {
  const checks: Readonly<Record<string, () => boolean>> = { '/healthz': options.isHealthy, '/readyz': options.isReady };
  return openHttpServer(options.port, (request, response) => {
    const { other } = options;
    if (other !== undefined && request.url?.startsWith(other.prefix) === true) {
      void other.respond(request.url.slice(other.prefix.length)).then((text) => response.end(text));
      return;
    }
    const check = checks[request.url ?? ''];
    response.statusCode = check === undefined ? 404 : check() ? 200 : 503;
    response.setHeader('content-type', 'text/plain');
    response.end(response.statusCode === 200 ? 'ok\n' : 'no\n');
  });
}
