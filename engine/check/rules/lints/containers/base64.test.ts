/** The lint for a value that a container receives still encoded. */

import { env, FROM_LOGIN, withContainer } from '../../../../../tests/helpers/container-cases.ts'
import { manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { configMap, mounting, object, pod, secret } from '../../fixtures.ts'

const SCRIPT = btoa('#!/bin/sh\necho hello\n')

function mounted(data, main = {}) {
  const { main: mounts, podSpec } = mounting({ configMap: { name: 'settings' } })
  return manifests(pod({ ...mounts, ...main }, podSpec), configMap(data))
}

testRule('undecoded-base64', [
  ['a script', mounted({ 'start.sh': SCRIPT }), 'warning at start.sh'],
  ['a script without an extension', mounted({ start: SCRIPT }), 'warning at start'],
  [
    'a file that nothing here mounts',
    manifests(configMap({ 'a.json': btoa('{"title": "Shop"}') })),
    'warning at a.json',
  ],
  ['a binary file', mounted({ 'trust.jks': btoa('\xfe\xed\xfe\xed\0\0\0\x02\0\0\0\x01') }), 'warning at trust.jks'],
  ['binaryData', manifests(object('v1', 'ConfigMap', 'settings', { binaryData: { 'start.sh': SCRIPT } }))],
  ['a key that says so', mounted({ 'start.b64': SCRIPT })],
  [
    'a container that decodes it',
    mounted({ 'start.sh': SCRIPT }, { command: ['sh', '-c', 'base64 -d /data/start.sh | sh'] }),
  ],
  [
    'a file in a variable',
    withContainer(
      env({ CA: { configMapKeyRef: { name: 'settings', key: 'ca.crt' } } }),
      configMap({ 'ca.crt': btoa('-----BEGIN CERTIFICATE-----\n') }),
    ),
  ],
  ['a host', manifests(configMap({ DB_HOST: btoa('db.example.com') })), 'warning at DB_HOST'],
  ['words that are base64 by chance', manifests(configMap({ DB_HOST: 'postgres', DB_USER: 'root' }))],
  ['stringData', withContainer(FROM_LOGIN, secret({ DB_USER: btoa('clerk') })), 'warning at DB_USER'],
  [
    'data that is encoded twice',
    manifests(object('v1', 'Secret', 'login', { data: { password: btoa(btoa('correct-horse')) } })),
    'warning at password',
  ],
  ['a generated password', manifests(secret({ password: btoa('x7Kq2LmP9vRt4WzB') }))],
  ['a key that a program wants in base64', manifests(secret({ COOKIE_SECRET: btoa('correct-horse-battery') }))],
])
