import { expect, test } from 'vitest'
import { parseFlags } from '../../../../cli/arguments/command.ts'
import { optionsOf } from '../../../../cli/check/run-options.ts'
import { check } from '../../../../cli/subcommands/check.ts'
import { revisionOptionsOf } from '../../options.ts'
import { chartAt, tree, yaml } from '../fixtures.ts'
import { secretsOfInput } from '../input-secrets.ts'
import { loadRevision } from '../revision.ts'

const HOST = 'shop.example.com'
const SECRET = yaml(
  'Secret default/site',
  `stringData: {HOST: ${HOST}, URL: 'https://${HOST}', HOOK: 'https://${HOST}/hidden'}`,
)
const ingress = (host: string): string => yaml('Ingress', `spec: {rules: [{host: '${host}'}]}`)
const REPLACEMENT = `resources: [app.yaml]
replacements:
- source: {kind: Secret, fieldPath: stringData.HOST}
  targets: [{select: {kind: Ingress}, fieldPaths: [spec.rules.0.host]}]
`
const FLUX = yaml(
  'Kustomization.kustomize.toolkit.fluxcd.io default/web',
  'spec: {path: ./app, sourceRef: {kind: GitRepository, name: flux-system}, postBuild: {substituteFrom: [{kind: Secret, name: site}]}}',
)

test.each<[string, Record<string, string>, boolean]>([
  ['an Ingress', { 'app.yaml': SECRET + ingress(HOST) }, true],
  [
    'an HTTPRoute',
    { 'app.yaml': SECRET + yaml('HTTPRoute.gateway.networking.k8s.io', `spec: {hostnames: [${HOST}]}`) },
    true,
  ],
  [
    'the values of a chart',
    {
      ...chartAt('web', `${SECRET + yaml('Ingress').replace('---', 'spec:')}  rules:\n  - host: {{ .Values.host }}\n`),
      'web/values.yaml': `host: ${HOST}`,
    },
    true,
  ],
  ['a replacement', { 'app.yaml': SECRET + ingress('none'), 'kustomization.yaml': REPLACEMENT }, false],
  ['a variable of Flux', { 'cluster/web.yaml': SECRET + FLUX, 'app/web.yaml': ingress(`\${HOST}`) }, false],
])('a host that is in a Secret and in %s', async (_, contents, isPublic) => {
  const options = await optionsOf(parseFlags(check, ['.']), { files: tree(contents), findConfig: () => undefined })
  const revision = loadRevision(options.files, revisionOptionsOf(options))
  const specs = revision.applications.flatMap(({ manifests }) => manifests.map(({ object }) => object.spec))
  expect(JSON.stringify(specs)).toContain(HOST)
  const { mask } = secretsOfInput([revision], undefined)
  for (const text of [HOST, `requests to https://${HOST}/ fail`]) expect(mask(text).includes(HOST)).toBe(isPublic)
  expect(mask(`https://${HOST}/hidden`)).toBe('***')
})
