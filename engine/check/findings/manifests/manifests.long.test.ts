/** The rules about reading manifests and the API server's verdict on them, from manifests to causes. */
import { expect, test } from 'vitest'
import {
  argoApplication,
  argoCd,
  chart,
  documentsOf,
  manifests,
  testRule,
  validating,
  withFiles,
  withFlags,
} from '../../../../tests/helpers/rule-cases.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { configMap, deployment, labelled, object, pod, service } from '../../rules/fixtures.ts'

const settings = (...lines) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n${lines.join('\n')}\n`

testRule('invalid-yaml', [
  ['a tab', manifests(settings('data:', '\ta: b')), 'error syntax-error at a'],
  ['a no-break space', manifests(settings('data:', '\u00a0\u00a0a: b')), 'error unusual-space at a'],
  ['an em space', manifests(settings('data:', '\u2003\u2003a: b')), 'error unusual-space at a'],
  ['a no-break space in a value', manifests(settings('data:', '  a: b\u00a0c'))],
])

testRule('not-an-object', [['a list', manifests(configMap(), '- a'), 'error not-a-mapping at a']])

test('JSON of another program is only a note', () => {
  expect(readManifests('{"name": "web"}', 'package.json').findings).toMatchObject([
    { severity: 'note', cause: { type: 'unrelated-json' } },
  ])
})

testRule('duplicate-key', [
  ['another value', manifests(settings('data:', '  a: b', '  a: c')), 'warning in-file at a'],
  ['the same value', manifests(settings('data:', '  a: b', '  a: b')), 'advice warning in-file at a'],
  ['the same apiVersion', manifests(settings('apiVersion: v1')), 'warning in-file at apiVersion'],
  ['the same kind', manifests(settings('kind: ConfigMap')), 'warning in-file at kind'],
  ['another value in a chart', chart(settings('data:', '  a: b', '  a: c')), 'warning in-rendered-object at a'],
  [
    'the same value at the top of a rendered object',
    chart(settings('data: {}', 'data: {}')),
    'advice warning in-rendered-object at data',
  ],
  ['two rendered objects without a separator', chart(settings() + settings()), 'warning missing-separator at kind'],
])

const namespace = (team) => labelled({ team }, object('v1', 'Namespace', 'shop'))

const definition = (properties = {}, name = 'widgets.example.com') =>
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', name, {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties } } },
      ],
    },
  })

const repeatedIn = (folder, one) =>
  withFiles(chart(settings()), { [`web/${folder}/twice.yaml`]: documentsOf(one, labelled({ team: 'b' }, one)) })

testRule('duplicate-object', [
  ['a ConfigMap with other data', manifests(configMap({ a: 'b' }), configMap()), 'error defined-twice at name'],
  ['an identical ConfigMap', manifests(configMap(), configMap()), 'advice error defined-twice at name'],
  [
    'an identical ConfigMap in another file',
    withFiles(manifests(configMap()), { 'more.yaml': documentsOf(configMap()) }),
  ],
  ['a Namespace', manifests(namespace('a'), namespace('b')), 'warning defined-twice at name'],
  ['a CRD in crds/', repeatedIn('crds', definition()), 'warning defined-twice at name'],
  ['a CRD in templates/crds/', repeatedIn('templates/crds', definition()), 'error defined-twice at name'],
  [
    'a CRD in another folder',
    manifests(definition(), labelled({ team: 'b' }, definition())),
    'error defined-twice at name',
  ],
  [
    'a ConfigMap in crds/',
    validating({ 'crds/app.yaml': documentsOf(configMap({ a: 'b' }), configMap()) }),
    'error defined-twice at name',
  ],
  [
    'a ConfigMap of an Application',
    argoCd({ 'web/app.yaml': documentsOf(configMap({ a: 'b' }), configMap()) }, argoApplication('web')),
    'warning repeated-in-argocd-source at name',
  ],
])

const widget = (fields, apiVersion = 'example.com/v1', kind = 'Widget') => object(apiVersion, kind, 'web', fields)
const certificate = (spec, apiVersion = 'cert-manager.io/v1') =>
  object(apiVersion, 'Certificate', 'web', { spec: { secretName: 'tls', issuerRef: { name: 'acme' }, ...spec } })

testRule('invalid-manifest', [
  ['a text for a list', manifests(pod({ args: 'serve' })), 'error undecodable at args'],
  ['a text for a variable', manifests(pod({ env: ['A'] })), 'error undecodable at A'],
  ['a list for a map', manifests(pod({}, { nodeSelector: ['ssd'] })), 'error undecodable at nodeSelector'],
  ['a text for an object', manifests(pod({ resources: 'small' })), 'error undecodable at resources'],
  ['a number for a text', manifests(configMap({ port: 80 })), 'error undecodable at port'],
  ['a list for a text', manifests(pod({ workingDir: ['/app'] })), 'error undecodable at workingDir'],
  ['a text for a boolean', manifests(pod({ tty: 'true' })), 'error undecodable at tty'],
  [
    'a number for a label under a bundled schema',
    manifests(labelled({ version: 1 }, certificate())),
    'error wrong-type at metadata',
  ],
  [
    'a boolean for a label under a bundled schema',
    manifests(labelled({ canary: true }, certificate())),
    'error wrong-type at metadata',
  ],
  [
    'a list for a label under a bundled schema',
    manifests(labelled({ teams: [] }, certificate())),
    'error wrong-type at metadata',
  ],
  [
    'a number for the labels under a bundled schema',
    manifests(labelled(1, certificate())),
    'error wrong-type at metadata',
  ],
  ['a long value, which is cut', manifests(pod({ args: 'x'.repeat(59) })), 'error undecodable at args'],
  ['the longest value that is shown whole', manifests(pod({ args: 'x'.repeat(58) })), 'error undecodable at args'],
  ['an invalid port', manifests(service({ port: 0, targetPort: 80 })), 'error rejected at port'],
  ['a field at the wrong depth', manifests({ ...deployment(), replicas: 2 }), 'error rejected at replicas'],
  [
    'a mistake that causes several errors',
    manifests({ ...definition(), spec: { ...definition().spec, names: {} } }),
    'error rejected at names',
  ],
])

const gitRepository = (version) =>
  object(`source.toolkit.fluxcd.io/${version}`, 'GitRepository', 'web', {
    spec: { interval: '1m', url: 'https://git.example.com/web' },
  })
const withFlux = (version, one) => withFiles(manifests(one), { 'kubefold.yaml': `gitops: {fluxVersion: ${version}}` })
const OCI_REPOSITORY = object('source.toolkit.fluxcd.io/v1', 'OCIRepository', 'web', {
  spec: { interval: '1m', url: 'oci://example.com/web' },
})
const ARTIFACT = object('source.toolkit.fluxcd.io/v1', 'ExternalArtifact', 'web', { spec: {} })

testRule('unknown-kind', [
  ['a misspelt kind', manifests({ ...pod(), kind: 'Pood' }), 'error no-such-kind at kind'],
  ['a kind that resembles none', manifests(object('v1', 'Spaceship', 'web')), 'error no-such-kind at kind'],
  [
    'a kind that was removed',
    manifests(object('policy/v1beta1', 'PodSecurityPolicy', 'web')),
    'error no-such-kind at kind',
  ],
  [
    'the configuration of a program in a chart',
    chart(documentsOf(configMap(), object('kubelet.config.k8s.io/v1beta1', 'KubeletConfiguration', 'web'))),
    'warning configuration-file at kind',
  ],
  [
    'a version that the CRD lacks',
    manifests(definition(), widget({}, 'example.com/v2')),
    'error wrong-api-version at apiVersion',
  ],
  ['another kind in the group of a CRD', manifests(definition(), widget({}, 'example.com/v1', 'Queue'))],
  [
    'a version that the CRD lacks, with a target version',
    withFlags(manifests(definition(), widget({}, 'example.com/v2')), '--kubernetes-version', '1.33'),
    'error wrong-api-version at apiVersion',
  ],
  [
    'a version that a bundled schema lacks',
    manifests(certificate({}, 'cert-manager.io/v2')),
    'warning unknown-custom-version at apiVersion',
  ],
  [
    'a version that the installed Flux lacks',
    withFlux('v2.6', gitRepository('v2')),
    'error unknown-custom-version at apiVersion',
  ],
  [
    'a version that the installed Flux has removed',
    withFlux('v2.7', gitRepository('v1beta1')),
    'error not-in-tool-version at apiVersion',
  ],
  [
    'a version that the newest Flux has removed',
    manifests(gitRepository('v1beta1')),
    'unconfirmed warning not-in-tool-version at apiVersion',
  ],
  [
    'a removed version in the folder of a cluster',
    validating({ 'clusters/prod/source.yaml': documentsOf(gitRepository('v1beta1')) }),
    'error not-in-tool-version at apiVersion',
  ],
  ['a version that a later Flux adds', withFlux('v2.5', OCI_REPOSITORY), 'error not-in-tool-version at apiVersion'],
  ['a kind that a later Flux adds', withFlux('v2.5', ARTIFACT), 'error not-in-tool-version at apiVersion'],
])

testRule('unknown-field', [
  ['a misspelt field of a bundled schema', manifests(certificate({ dnsName: [] })), 'warning not-in-schema at dnsName'],
  [
    'a field that a newer operator may have',
    manifests(certificate({ quantumSafe: true })),
    'unconfirmed warning not-in-schema at quantumSafe',
  ],
  [
    'a field of the metadata that Argo CD drops',
    argoCd(
      { 'web/app.yaml': documentsOf({ ...certificate(), metadata: { name: 'web', colour: 'red' } }) },
      argoApplication('web'),
    ),
    'warning not-in-schema at colour',
  ],
])

const EXTERNAL_IP = manifests(service({}, { externalIPs: ['192.0.2.1'] }))
const inVersion = (version, input) => withFlags(input, '--kubernetes-version', version)

testRule('api-warning', [
  ['a deprecation without a target version', EXTERNAL_IP, 'warning warning at apiVersion'],
  ['a deprecation that names no version', inVersion('1.36', EXTERNAL_IP), 'warning warning at apiVersion'],
  ['a deprecation after the target version', inVersion('1.35', EXTERNAL_IP)],
  [
    'a deprecation that names its version',
    inVersion('1.36', manifests(object('v1', 'Endpoints', 'web'))),
    'warning warning at apiVersion',
  ],
  [
    'a repeated variable',
    inVersion('1.36', manifests(pod({ env: [{ name: 'A' }, { name: 'A' }] }))),
    'warning warning at name',
  ],
])

const rules = (rule) => ({ groups: [{ name: 'web', rules: [{ expr: 'up >', ...rule }] }] })
const dashboard = (panel) => JSON.stringify({ panels: [{ targets: [{ expr: '(' }], ...panel }] })

testRule('invalid-promql', [
  [
    'a recording rule',
    manifests(object('monitoring.coreos.com/v1', 'PrometheusRule', 'web', { spec: rules({ record: 'up:sum' }) })),
    'warning unexpected-end at expr',
  ],
  [
    'an alert in a ConfigMap',
    manifests(configMap({ alerts: JSON.stringify(rules({ alert: 'Down' })) })),
    'warning unexpected-end at alerts',
  ],
  [
    'a panel with a title',
    manifests(configMap({ board: dashboard({ title: 'Load' }) })),
    'warning unclosed-bracket at board',
  ],
  ['a panel without a title', manifests(configMap({ board: dashboard() })), 'warning unclosed-bracket at board'],
  ['a panel of another data source', manifests(configMap({ board: dashboard({ datasource: { type: 'loki' } }) }))],
])
