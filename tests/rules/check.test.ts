/** Rules of `kubefold check`. */
import { expect, test } from 'vitest'
import { check } from '../../engine/index.ts'
import { object, pod } from './fixtures.ts'

const lint = (name, objects) =>
  check(objects, { static: true, lints: { all: false, [name]: true } }).findings.map(({ message }) => message)

test.each([
  [{ port: 53, protocol: 'UDP' }, true],
  [{ port: 53, protocol: 'TCP' }, false],
  [{ port: 53 }, false],
  [{ protocol: 'UDP' }, true],
  [{ port: 54, protocol: 'UDP' }, false],
  [{ port: 50, endPort: 53, protocol: 'UDP' }, true],
  [{ port: 50, endPort: 52, protocol: 'UDP' }, false],
  [{ port: 5353, protocol: 'UDP' }, true],
  [{ port: 'dns', protocol: 'UDP' }, true],
  [{ port: 'ntp', protocol: 'UDP' }, false],
])('only an egress rule for the DNS port over UDP allows DNS: %j', (port, allowsDns) => {
  const spec = { podSelector: {}, policyTypes: ['Egress'], egress: [{ ports: [port] }] }
  const messages = lint('blocked-dns', [pod('p'), object('networking.k8s.io/v1', 'NetworkPolicy', 'egress', { spec })])
  expect(messages).toEqual(allowsDns ? [] : [expect.stringContaining('blocks egress to DNS')])
})
