import { X509Certificate } from 'node:crypto'
import { expect, it } from 'vitest'
import { certificateText, readCertificate } from './certificate.ts'
import { hours } from './time.ts'

const text = certificateText({
  commonName: 'shop.example',
  names: ['shop.example', '*.shop.example'],
  from: hours(1),
  days: 90,
  key: Array.from({ length: 32 }, (_, at) => (at * 37) % 256),
})

it('node:crypto parses a generated certificate', () => {
  const { subject, issuer, subjectAltName, validFrom, validTo } = new X509Certificate(text)
  expect({ subject, issuer, subjectAltName }).toEqual({
    subject: 'CN=shop.example',
    issuer: 'CN=shop.example',
    subjectAltName: 'DNS:shop.example, DNS:*.shop.example',
  })
  expect([validFrom, validTo]).toEqual(['Jan  5 10:00:00 2026 GMT', 'Apr  5 10:00:00 2026 GMT'])
})

it('a generated certificate round-trips', () => {
  expect(readCertificate(`a remark\n${text}`)).toEqual({
    commonName: 'shop.example',
    organizations: [],
    subject: [['CN', 'shop.example']],
    issuer: 'shop.example',
    isAuthority: true,
    names: ['shop.example', '*.shop.example'],
    from: '2026-01-05T10:00:00Z',
    until: '2026-04-05T10:00:00Z',
  })
  expect(readCertificate('-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----')).toBeUndefined()
})
