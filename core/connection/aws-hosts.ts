// Builds the endpoint URL of S3 or STS for an AWS region.

export const defaultAwsDomain = 'amazonaws.com';

/** The AWS partitions that have their own domain, by the prefix of their region names. */
export const awsDomains: Readonly<Record<string, string>> = {
  'cn-': 'amazonaws.com.cn',
  'eusc-': 'amazonaws.eu',
  'eu-isoe-': 'cloud.adc-e.uk',
  'us-iso-': 'c2s.ic.gov',
  'us-isob-': 'sc2s.sgov.gov',
  'us-isof-': 'csp.hci.ic.gov',
};

export function awsUrlOf(service: 's3' | 'sts', region: string): string {
  const [, domain = defaultAwsDomain] = Object.entries(awsDomains).find(([prefix]) => region.startsWith(prefix)) ?? [];
  return `https://${service}.${region}.${domain}`;
}
