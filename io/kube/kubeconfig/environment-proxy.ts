import { BlockList, isIP } from 'node:net';
import { withoutBrackets } from '../connector.ts';

/**
 * Returns the proxy that `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` select for a server, by the rules of Go and thus of
 * kubectl. Node and undici differ: they support no CIDR ranges, prefer the lower-case names, and also proxy loopback
 * addresses.
 */
export function environmentProxy(server: URL, env: NodeJS.ProcessEnv): string | undefined {
  const setting = (name: string): string => [env[name], env[name.toLowerCase()]].find(Boolean) ?? '';
  const isTls = server.protocol === 'https:';
  const proxy = setting(isTls ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  const host = withoutBrackets(server.hostname);
  const port = server.port || (isTls ? '443' : '80');
  const direct = ['127.0.0.0/8', '::1', ...setting('NO_PROXY').toLowerCase().split(',')];
  if (proxy === '' || host === 'localhost' || direct.some((rule) => matches(rule.trim(), host, port))) return undefined;
  return proxy.includes('://') ? proxy : `http://${proxy}`;
}

function matches(rule: string, host: string, port: string): boolean {
  if (rule === '*') return true;
  const [, network, bits] = /^(.+)\/(\d+)$/.exec(rule) ?? [];
  if (network !== undefined) return isInSubnet(host, network, Number(bits));
  const [, named = rule, onlyPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(rule) ?? [];
  return onlyPort === port && matchesHost(host, withoutBrackets(named));
}

/** `example.com` matches that host and its subdomains. `.example.com` and `*.example.com` match only the subdomains. */
function matchesHost(host: string, named: string): boolean {
  if (named === '') return false;
  if (isIP(host) !== 0) return isInSubnet(host, named);
  const domain = named.replace(/^\*\./, '.');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

function isInSubnet(host: string, network: string, bits?: number): boolean {
  const version = isIP(network);
  const [family, allBits] = version === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  if (version === 0 || isIP(host) !== version || (bits ?? 0) > allBits) return false;
  const range = new BlockList();
  range.addSubnet(network, bits ?? allBits, family);
  return range.check(host, family);
}
