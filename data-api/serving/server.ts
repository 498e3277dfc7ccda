// The HTTPS server of the data API. It requests a client certificate, so that only the Kubernetes API server is served,
// and its certificates can be replaced while it runs.
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { FrontProxy } from '../callers/front-proxy.ts';
import type { ServingCertificate } from '../certificates/serving-certificate.ts';
import { respond, type RespondOptions } from './respond.ts';

export interface ApiServerOptions extends RespondOptions {
  /** 0 for any free port. */
  readonly port: number;
  /** Default: all addresses. */
  readonly host?: string | undefined;
  readonly certificate: ServingCertificate;
}

export interface ApiServer {
  readonly port: number;
  /** Takes effect for new connections. */
  setCertificate(certificate: ServingCertificate): void;
  setFrontProxy(frontProxy: FrontProxy | undefined): void;
  close(): Promise<void>;
}

/** Resolves when the server is listening. */
export async function openApiServer(options: ApiServerOptions): Promise<ApiServer> {
  let { certificate, frontProxy } = options;
  const context = () => ({
    cert: certificate.certificate,
    key: certificate.key,
    // Without a CA, Node would trust the public CAs of the web.
    ca: frontProxy?.ca ?? certificate.authorities,
    minVersion: 'TLSv1.2' as const,
  });
  const server = createServer({ ...context(), requestCert: true, rejectUnauthorized: false }, (request, response) => {
    void respond(request, response, { ...options, frontProxy });
  });
  // Longer than the API server keeps an idle connection. Otherwise it might send a request just as this server closes
  // the connection.
  server.keepAliveTimeout = 120_000;
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(options.port, options.host, () => {
      server.off('error', reject);
      resolve();
    });
  });
  return {
    port: (server.address() as AddressInfo).port,
    setCertificate: (next) => {
      certificate = next;
      server.setSecureContext(context());
    },
    setFrontProxy: (next) => {
      frontProxy = next;
      server.setSecureContext(context());
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeIdleConnections();
      }),
  };
}
