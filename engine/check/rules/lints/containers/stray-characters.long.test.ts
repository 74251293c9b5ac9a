/** The lints for blanks, line breaks and quotes around a value. */
import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../../tests/helpers/check-files.ts'
import {
  env,
  FROM_LOGIN,
  FROM_SETTINGS,
  FROM_UNKNOWN,
  running,
  withContainer,
} from '../../../../../tests/helpers/container-cases.ts'
import { documentsOf, manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { configMap, mounting, named, object, pod, secret } from '../../fixtures.ts'

const encoded = (key, text) => object('v1', 'Secret', 'login', { data: { [key]: btoa(text) } })
const BROKEN = encoded('DB_PASSWORD', 'correct-horse\n')
const VOLUME = mounting({ secret: { secretName: 'login' } })

testRule('stray-whitespace', [
  ['a password from echo', withContainer(FROM_LOGIN, BROKEN), 'warning at DB_PASSWORD'],
  ['a password without a line break', withContainer(FROM_LOGIN, encoded('DB_PASSWORD', 'correct-horse'))],
  [
    'a key that only the variable names',
    withContainer(
      env({ API_TOKEN: { secretKeyRef: { name: 'login', key: 'value' } } }),
      secret({ value: 'correct-horse\r\n' }),
    ),
    'warning at value',
  ],
  [
    'a blank in a ConfigMap',
    withContainer(FROM_SETTINGS, configMap({ DB_HOST: 'db.example.com ' })),
    'warning at DB_HOST',
  ],
  ['a block scalar in env', withContainer(env({ API_URL: 'https://api.example.com\n' })), 'warning at value'],
  [
    'a key that two Pods receive',
    withContainer(FROM_LOGIN, named('other', pod(FROM_LOGIN)), BROKEN),
    'warning at DB_PASSWORD',
  ],
  ['a key that env replaces', withContainer({ ...FROM_LOGIN, ...env({ DB_PASSWORD: 'other' }) }, BROKEN)],
  [
    'a key that an unknown Secret may replace',
    withContainer({ envFrom: [...FROM_LOGIN.envFrom, ...FROM_UNKNOWN.envFrom] }, BROKEN),
  ],
  ['a file, which programs trim', manifests(pod(VOLUME.main, VOLUME.podSpec), BROKEN)],
  ['a value of several lines', withContainer(FROM_LOGIN, secret({ API_KEY: 'one\ntwo\n' }))],
  ['a key for signing, which may be any text', withContainer(FROM_LOGIN, secret({ SECRET_KEY: 'correct-horse\n' }))],
])

testRule('literal-quotes', [
  ['a path', running('shop', '--config="/etc/shop.yaml"'), 'warning at config'],
  ['a number', running('shop', "--port='8080'"), 'warning at port'],
  ['an expression', running('shop', '--filter="a"')],
  ['an argument of a shell', running('sh', '-c', 'eval shop "$@"', '-', '--config="/etc/shop.yaml"')],
  [
    'a line of an env file',
    withContainer(FROM_LOGIN, secret({ DB_PASSWORD: '"correct-horse"' })),
    'warning at DB_PASSWORD',
  ],
  ['a variable that may be JSON', withContainer(env({ GREETING: '"hello"' }))],
])

test('--base reports a line break that a change to the Secret alone adds', async () => {
  const revision = (folder, login) => ({
    [`${folder}/web.yaml`]: documentsOf(pod(FROM_LOGIN)),
    [`${folder}/login.yaml`]: documentsOf(login),
  })
  const files = { ...revision('old', encoded('DB_PASSWORD', 'correct-horse')), ...revision('new', BROKEN) }
  const text = findingsText(await checkFiles(files, 'new', '--base', 'old', '--static'), 'stray-whitespace')
  expect(text).toMatch(/^new\/login.yaml:\d+:\d+: warning: .* ends with a line break/)
  expect(text).not.toContain('correct-horse')
})
