// Generates the TLS serving certificate of the data API, signed by a single-use CA.
import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';

/** A certificate for one host, and the CA that signed it. All fields are PEM. */
export interface GeneratedCertificate {
  readonly certificate: string;
  readonly key: string;
  readonly authority: string;
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const;
const signingAlgorithm = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** Certificates are backdated by this much, because the clocks of other machines may be behind. */
const BACKDATE_MS = 3_600_000;

/**
 * Generates a certificate and a new CA for it. The CA's key is discarded immediately, so nobody can ever sign another
 * certificate with it.
 */
export async function makeCertificate(host: string, lifeMs: number, nowMs = Date.now()): Promise<GeneratedCertificate> {
  const [authority, serverKeys] = await Promise.all([makeKeys(), makeKeys()]);
  const issuer = `CN=Arpeggio data API ${new Date(nowMs).toISOString()}`;
  const shared = {
    issuer,
    notBefore: new Date(nowMs - BACKDATE_MS),
    notAfter: new Date(nowMs + lifeMs),
    signingKey: authority.privateKey,
    signingAlgorithm,
  };
  const signer = await X509CertificateGenerator.create({
    ...shared,
    subject: issuer,
    publicKey: authority.publicKey,
    extensions: [
      new BasicConstraintsExtension(true, 0, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign, true),
      await SubjectKeyIdentifierExtension.create(authority.publicKey),
    ],
  });
  const signed = await X509CertificateGenerator.create({
    ...shared,
    // A common name is limited to 64 characters. Host names may be longer, and clients no longer read them from there.
    subject: 'CN=arpeggio-data-api',
    publicKey: serverKeys.publicKey,
    extensions: [
      new BasicConstraintsExtension(false, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
      new ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth]),
      new SubjectAlternativeNameExtension([{ type: 'dns', value: host }]),
      await AuthorityKeyIdentifierExtension.create(authority.publicKey),
    ],
  });
  return {
    certificate: signed.toString('pem'),
    key: await pemOf(serverKeys.privateKey),
    authority: signer.toString('pem'),
  };
}

function makeKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);
}

async function pemOf(key: webcrypto.CryptoKey): Promise<string> {
  const bytes = Buffer.from(await webcrypto.subtle.exportKey('pkcs8', key)).toString('base64');
  return `-----BEGIN PRIVATE KEY-----\n${bytes.replace(/.{64}/g, '$&\n')}\n-----END PRIVATE KEY-----\n`;
}
