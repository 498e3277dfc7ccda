import { describe, expect, test } from 'vitest';
import { isSpecialAddress } from '#core/connection/special-address.ts';

describe('the check for IP addresses that the operator must not connect to by default', () => {
  test.each([
    '127.0.0.1',
    '127.255.0.9',
    '0.0.0.0',
    '0.1.2.3',
    '169.254.169.254',
    '100.100.100.200',
    '168.63.129.16',
    '::',
    '::1',
    '0:0:0:0:0:0:0:1',
    'fe80::1',
    'fe80::1%eth0',
    'febf::',
    'fd00:ec2::254',
    '::ffff:127.0.0.1',
    '::ffff:7f00:1',
    '::ffff:169.254.1.1',
    '::ffff:0:127.0.0.1',
    '::127.0.0.1',
    '64:ff9b::127.0.0.1',
    '64:ff9b::a9fe:a9fe',
    '2002:7f00:1::',
    '127.1',
    '0x7f.0.0.1',
    '2130706433',
    '012.0.0.1',
    '0xa.0.0.1',
    '10.1',
    '::ffff:0177.0.0.1',
    '::ffff:0xa.0.0.1',
    '2002:a9fe:a9fe::1',
    '',
    'redis',
    ':::',
    '1:2:3',
  ])('matches loopback, link-local, unspecified and cloud metadata addresses: %s', (address) => {
    expect(isSpecialAddress(address)).toBe(true);
  });

  test.each([
    '10.0.0.1',
    '192.168.1.1',
    '1.0.0.127',
    '169.253.0.1',
    '100.100.100.100',
    'fd00::1',
    'fd00::1%br-1',
    '::10.0.0.1',
    'fd00:ec2::1',
    'fec0::1',
    '2001:db8::7f00:1',
    '::ffff:10.0.0.1',
    '64:ff9b::10.0.0.1',
    '2002:a00:1::',
  ])('does not match the address of an ordinary host: %s', (address) => {
    expect(isSpecialAddress(address)).toBe(false);
  });
});
