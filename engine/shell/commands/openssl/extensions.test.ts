import { X509Certificate } from 'node:crypto'
import { expect, test } from 'vitest'
import { cluster } from '../../../index.ts'

const base = cluster({ nodes: 1 })
base.run('openssl req -new -newkey rsa:2048 -nodes -subj /CN=ann -keyout u.key -out u.csr')
base.run('openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=ca -keyout ca.key -out ca.crt')

const sign = (setting, rest = '') =>
  base.fork().run(`echo '${setting}' > ext; openssl x509 -req -in u.csr -CA ca.crt -CAkey ca.key -extfile ext ${rest}`)

test.each([
  ['extendedKeyUsage=serverAuth', 'Extended Key Usage: ', 'TLS Web Server Authentication'],
  ['extendedKeyUsage = clientAuth, codeSigning', 'Extended Key Usage: ', 'TLS Web Client Authentication, Code Signing'],
  ['keyUsage=critical,cRLSign,digitalSignature', 'Key Usage: critical', 'Digital Signature, CRL Sign'],
  ['basicConstraints=CA:FALSE', 'Basic Constraints: ', 'CA:FALSE'],
  ['basicConstraints=critical,CA:TRUE,pathlen:0', 'Basic Constraints: critical', 'CA:TRUE, pathlen:0'],
  [
    'subjectAltName=URI:spiffe://a/b,email:a@b.example',
    'Subject Alternative Name: ',
    'URI:spiffe://a/b, email:a@b.example',
  ],
])('a certificate gets %s', (setting, heading, value) => {
  expect(sign(setting, '| openssl x509 -noout -text').out).toContain(`X509v3 ${heading}\n${' '.repeat(16)}${value}\n`)
})

test('the real OpenSSL reads the extensions', () => {
  expect(new X509Certificate(sign('extendedKeyUsage=clientAuth').out).keyUsage).toEqual(['1.3.6.1.5.5.7.3.2'])
})

test('a CSR gets every -addext', () => {
  const added = '-addext subjectAltName=DNS:a -addext extendedKeyUsage=clientAuth'
  const { out } = base.fork().run(`openssl req -new -key u.key -subj /CN=a ${added} | openssl req -noout -text`)
  expect(out).toMatch(/DNS:a\n.*Extended Key Usage: \n +TLS Web Client Authentication/)
})

test.each([
  ['-x509 -extensions names', 'x509'],
  ['-new -reqexts names', 'req'],
])('req %s takes that section of the configuration', (options, reader) => {
  const it = base.fork()
  it.run("printf '[names]\\nsubjectAltName=DNS:shop\\n' > conf")
  const line = `openssl req ${options} -config conf -key u.key -subj /CN=a | openssl ${reader} -noout -text`
  expect(it.run(line)).toMatchObject({ out: expect.stringContaining('DNS:shop'), err: '' })
})

test.each([
  ['foo=bar', ''],
  ['keyUsage=everything', ''],
  ['subjectAltName=shop', ''],
  ['keyUsage=cRLSign', '-extensions missing'],
])('signing fails with %s %s', (setting, options) => {
  expect(sign(setting, `${options} 2>&1`)).toMatchObject({ code: 1, out: expect.stringContaining('Error checking') })
})

test.each([
  ['-subj /CN=a -key u.key -addext nameConstraints=permitted', 'the extension nameConstraints'],
  ['-subj /CN=a/emailAddress=a@b.example -key u.key', 'the subject attribute emailAddress'],
  ['-subj /CN=a -newkey rsa:4096 -nodes', 'the size of keys'],
  ['-subj /CN=a -key u.key -extensions v3_ca', 'the option -extensions'],
  ['-subj /CN=a -key u.key -sha512', 'the option -sha512'],
])('%s raises a notice', (options, subject) => {
  expect(JSON.stringify(base.fork().run(`openssl req -x509 ${options} -out a.crt`))).toContain(subject)
})

test('an expired certificate fails verification', () => {
  const it = base.fork()
  it.run('openssl x509 -req -in u.csr -CA ca.crt -CAkey ca.key -days 0 -out u.crt; sleep 5')
  expect(it.run('openssl verify -CAfile ca.crt u.crt 2>&1').out).toContain('certificate has expired')
})
