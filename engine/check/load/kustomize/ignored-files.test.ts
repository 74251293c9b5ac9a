/** A kustomization is checked although git ignores a file of one of its generators. */
import { expect, test } from 'vitest'
import { checkFiles, findingsText } from '../../../../tests/helpers/check-files.ts'
import { allAssumptions } from '../../report/results/findings.ts'
import { deployment, mounting, yamlOf } from '../../rules/fixtures.ts'

const reading = (kind, key) => ({ main: { env: [{ name: 'URL', valueFrom: { [kind]: { name: 'app', key } } }] } })
const FROM_SECRET = reading('secretKeyRef', 'URL')
const check = (generators, shape, more = {}) =>
  checkFiles(
    {
      '.gitignore': '*.env\nprivate/\n',
      'kustomization.yaml': `resources: [web.yaml]\n${generators}`,
      'web.yaml': yamlOf([deployment(shape)]),
      ...more,
    },
    '.',
  )

test.each([
  ['a Secret', 'secretGenerator: [{name: app, envs: [.env]}]', FROM_SECRET],
  ['two files and a literal', 'secretGenerator: [{name: app, envs: [a.env, b.env], literals: [URI=x]}]', FROM_SECRET],
  [
    'a ConfigMap',
    'configMapGenerator: [{name: app, envs: [.env], literals: [A=b]}]',
    reading('configMapKeyRef', 'URL'),
  ],
  [
    'a subPath',
    'configMapGenerator: [{name: app, envs: [.env], literals: [A=b]}]',
    mounting({ configMap: { name: 'app' } }, { subPath: 'other' }),
  ],
  ['a file in an ignored folder', 'configMapGenerator: [{name: app, files: [private/app.json]}]', {}],
  [
    'a pull Secret',
    'secretGenerator: [{name: app, type: kubernetes.io/dockerconfigjson, files: [.dockerconfigjson=private/auth]}]',
    { podSpec: { imagePullSecrets: [{ name: 'app' }] } },
  ],
  ['a Secret with required keys', 'secretGenerator: [{name: app, type: kubernetes.io/tls, envs: [.env]}]', {}],
  [
    'the password of a database',
    'configMapGenerator: [{name: app, envs: [.env], literals: [A=b]}]',
    { main: { image: 'postgres:17', envFrom: [{ configMapRef: { name: 'app' } }] } },
  ],
])('%s gets a dummy value, which is listed and causes no finding', async (_title, generators, shape) => {
  const report = await check(generators, shape)
  expect(findingsText(report)).toBe('')
  expect(allAssumptions(report).map(({ type }) => type)).toContain('ignored-file')
})

test('another generator still has only its own keys', async () => {
  const report = await check(
    'secretGenerator: [{name: other, envs: [.env]}, {name: app, literals: [A=b]}]',
    FROM_SECRET,
  )
  expect(findingsText(report)).toContain('has no key "URL"')
})

test('a file that git does not ignore is missing', async () => {
  expect(findingsText(await check('secretGenerator: [{name: app, envs: [app.txt]}]', {}))).toMatch(
    /error: .*"app.txt" does not exist/,
  )
})

test.each([
  ['a key', 'envs: [.env]'],
  ['a whole file', 'files: [IMAGE=private/image]'],
])('a replacement that copies %s leaves the kustomization unchecked', async (_title, source) => {
  const replacement =
    '{source: {kind: ConfigMap, fieldPath: data.IMAGE}, targets: [{select: {kind: Deployment}, fieldPaths: [spec.template.spec.containers.0.image]}]}'
  const report = await check(`configMapGenerator: [{name: app, ${source}}]\nreplacements: [${replacement}]`, {})
  expect(findingsText(report)).toMatch(/is ignored by git, so . was not checked/)
})
