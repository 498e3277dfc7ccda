// Recognizes loopback, link-local and cloud metadata addresses. The operator refuses to connect to them unless an
// administrator lists the host by name (`allowed-hosts.ts`).
import ipaddr from 'ipaddr.js';

const specialIpv4 = [
  '0.0.0.0/8',
  '127.0.0.0/8',
  '169.254.0.0/16',
  // The metadata service of Alibaba Cloud.
  '100.100.100.200/32',
  // Azure's machines get their settings from this address.
  '168.63.129.16/32',
].map((range) => ipaddr.IPv4.parseCIDR(range));

/** `::` and `::1` are missing here because they contain 0.0.0.0 and 0.0.0.1, which are special. */
const specialIpv6 = [
  'fe80::/10',
  // The metadata service of AWS.
  'fd00:ec2::254/128',
].map((range) => ipaddr.IPv6.parseCIDR(range));

/** In these ranges the prefix is followed by an IPv4 address: mapped, translated, compatible, NAT64 and 6to4. */
const rangesWithIpv4 = ['::ffff:0:0/96', '::ffff:0:0:0/96', '::/96', '64:ff9b::/96', '2002::/16'].map((range) =>
  ipaddr.IPv6.parseCIDR(range),
);

/**
 * Whether an IP address belongs to the machine itself or is reachable only from it: loopback, unspecified and
 * link-local addresses, and the metadata services of clouds that use other addresses. Accepts `address` in the notation
 * of resolvers and sockets, including every form that contains an IPv4 address. Text that is not an address counts as
 * special, because nobody knows where it leads. So does IPv4 in octal, hexadecimal or short form, because programs
 * disagree on its meaning.
 */
export function isSpecialAddress(address: string): boolean {
  if (ipaddr.IPv4.isValidFourPartDecimal(address)) return isSpecialIpv4(ipaddr.IPv4.parse(address));
  const six = ipv6Of(address);
  if (six === undefined || specialIpv6.some((range) => six.match(range))) return true;
  const [, prefixBits] = rangesWithIpv4.find((range) => six.match(range)) ?? [];
  if (prefixBits === undefined) return false;
  return isSpecialIpv4(new ipaddr.IPv4(six.toByteArray().slice(prefixBits / 8, prefixBits / 8 + 4)));
}

function isSpecialIpv4(address: ipaddr.IPv4): boolean {
  return specialIpv4.some((range) => address.match(range));
}

function ipv6Of(address: string): ipaddr.IPv6 | undefined {
  // The library refuses zones such as `br-1`, and the zone does not matter here.
  const [text = ''] = address.split('%');
  // The library reads `::ffff:0177.0.0.1` as decimal. A program that reads it as octal reaches 127.0.0.1.
  const end = text.slice(text.lastIndexOf(':') + 1);
  if (end.includes('.') && !ipaddr.IPv4.isValidFourPartDecimal(end)) return undefined;
  return ipaddr.IPv6.isValid(text) ? ipaddr.IPv6.parse(text) : undefined;
}
