/**
 * Whether an IP address belongs to the machine itself or is reachable only from it: loopback, unspecified and
 * link-local addresses, and the metadata services of clouds that use other addresses. Accepts `address` in the notation
 * of resolvers and sockets, including every form that contains an IPv4 address. Text that is not an address counts as
 * special, because nobody knows where it leads.
 */
export function isSpecialAddress(address: string): boolean {
  const four = ipv4Of(address);
  if (four !== undefined) return isSpecialIpv4(four);
  const groups = groupsOf(address);
  if (groups === undefined) return true;
  const [first = 0] = groups;
  if ((first & 0xffc0) === 0xfe80 || groups.map((group) => group.toString(16)).join(':') === metadataIpv6) return true;
  const embedded = embeddedIpv4(groups);
  // `::` and `::1` count as 0.0.0.0 and 0.0.0.1, which are special.
  return embedded !== undefined && isSpecialIpv4(embedded);
}

/** The metadata service of AWS. */
const metadataIpv6 = 'fd00:ec2:0:0:0:0:0:254';
/** The metadata service of Alibaba Cloud, and the address from which Azure's machines get their settings. */
const metadataIpv4: ReadonlySet<string> = new Set(['100.100.100.200', '168.63.129.16']);

type Ipv4 = readonly number[];

function isSpecialIpv4(bytes: Ipv4): boolean {
  const [a, b] = bytes;
  return a === 0 || a === 127 || (a === 169 && b === 254) || metadataIpv4.has(bytes.join('.'));
}

function ipv4Of(text: string): Ipv4 | undefined {
  if (!/^((0|[1-9][0-9]{0,2})\.){3}(0|[1-9][0-9]{0,2})$/.test(text)) return undefined;
  const bytes = text.split('.').map(Number);
  return bytes.every((byte) => byte <= 255) ? bytes : undefined;
}

/** The eight groups of an IPv6 address. Ignores its zone. */
function groupsOf(address: string): readonly number[] | undefined {
  const [zoneless = ''] = address.split('%');
  const text = withoutDots(zoneless);
  const halves = text.split('::');
  if (halves.length > 2 || !/^[0-9a-f:]+$/i.test(text)) return undefined;
  const [before = [], after = []] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const missing = 8 - before.length - after.length;
  if (missing < 0 || missing > 0 !== (halves.length === 2)) return undefined;
  const zeros = Array.from({ length: missing }, () => '0');
  const groups = [...before, ...zeros, ...after].map((group) => parseInt(group, 16));
  return groups.every((group) => group >= 0 && group <= 0xffff) ? groups : undefined;
}

/** Converts the last two groups to hexadecimal when they are written as an IPv4 address. */
function withoutDots(text: string): string {
  const last = text.slice(text.lastIndexOf(':') + 1);
  const four = ipv4Of(last);
  if (four === undefined) return text;
  const [a = 0, b = 0, c = 0, d = 0] = four;
  return `${text.slice(0, -last.length)}${hex(a, b)}:${hex(c, d)}`;
}

function hex(high: number, low: number): string {
  return (high * 256 + low).toString(16);
}

/**
 * Extracts the IPv4 address from an IPv6 address that contains one: mapped (`::ffff:a.b.c.d`), compatible
 * (`::a.b.c.d`), NAT64 (`64:ff9b::`) or 6to4 (`2002:`).
 */
function embeddedIpv4(groups: readonly number[]): Ipv4 | undefined {
  const startsWith = (...start: readonly number[]): boolean => start.every((group, at) => groups[at] === group);
  const ends =
    startsWith(0, 0, 0, 0, 0, 0xffff) || startsWith(0, 0, 0, 0, 0, 0) || startsWith(0x64, 0xff9b, 0, 0, 0, 0);
  const at = ends || startsWith(0, 0, 0, 0, 0xffff, 0) ? 6 : startsWith(0x2002) ? 1 : undefined;
  if (at === undefined) return undefined;
  const [high = 0, low = 0] = groups.slice(at, at + 2);
  return [high >> 8, high & 255, low >> 8, low & 255];
}
