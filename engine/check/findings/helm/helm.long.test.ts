/** The rules about rendering a chart, from its files to causes. */
import {
  chart,
  chartFiles,
  documentsOf,
  fluxCluster,
  fluxRelease,
  simulating,
  testRule,
  validating,
  withFiles,
  withFlags,
} from '../../../../tests/helpers/rule-cases.ts'
import { annotated, binding, configMap, job, named, pod } from '../../rules/fixtures.ts'

const settings = (data) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  ${data}\n`
const ACCOUNT = 'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n'

testRule('glued-separator', [
  ['a separator on its own line', chart(`${settings('a: {{ "b" }}')}---\n${ACCOUNT}`)],
  ['a value that ends with dashes', chart(settings('a: b---'))],
  [
    'an action that trims the line break after it',
    chart(`---\n{{- if true -}}\n${ACCOUNT}{{ end }}`),
    'warning glued-to-next at if',
  ],
  [
    'an action that trims the line break between two objects',
    chart(`${settings('a: {{ "b" -}}')}---\n${settings('c: d')}`),
    'warning merges-objects at apiVersion',
  ],
  [
    'an action that trims the line break after the last object',
    chart(`${settings('a: {{ "b" -}}')}---\n`),
    'warning extends-last-value at web/templates/all.yaml',
  ],
])

const NEEDS_HOST = settings('host: {{ required "host is needed" .Values.host }}')
const dependingOn = (repository) =>
  chart(ACCOUNT, '', `dependencies: [{name: db, version: 1.0.0, repository: "${repository}"}]`)
const SCHEMA = { 'web/values.schema.json': '{"properties": {"port": {"type": "integer"}}}' }
const FAILING_HELPER = { 'web/templates/_helpers.tpl': '{{ define "host" }}{{ .Values.db.host }}{{ end }}' }

testRule('helm-render', [
  ['a required value that is given', withFlags(chart(NEEDS_HOST), '--set', 'host=db')],
  [
    'a required value among other values',
    withFlags(chart(NEEDS_HOST), '--set', 'port=80'),
    'error helm-error at required',
  ],
  ['a required value without any values', chart(NEEDS_HOST), 'inconclusive warning needs-values at required'],
  [
    'a required value of a chart that was only found',
    validating({ ...chartFiles(NEEDS_HOST), 'app.yaml': ACCOUNT }),
    'gap note defaults-need-values at required',
  ],
  [
    'values of a HelmRelease that the schema rejects',
    fluxCluster({ ...chartFiles(ACCOUNT), ...SCHEMA }, fluxRelease({ values: { port: 'http' } })),
    'error helm-error at port',
  ],
  ['an unknown function', chart(settings('a: {{ shout 1 }}')), 'error helm-error at a'],
  [
    'a helper that fails',
    withFiles(chart(settings('a: {{ include "host" . }}')), FAILING_HELPER),
    'error helm-error at db.host',
  ],
  [
    'a kubeVersion that excludes the cluster',
    withFlags(chart(ACCOUNT, '', 'kubeVersion: "<1.30.0"'), '--kubernetes-version', '1.33'),
    'error helm-error at apiVersion',
  ],
  [
    'a kubeVersion that excludes only the simulation',
    chart(ACCOUNT, '', 'kubeVersion: "<1.30.0"'),
    'inconclusive warning unknown-kube-version at apiVersion',
  ],
  ['a dependency that charts/ lacks', dependingOn(''), 'error missing-dependency at dependencies'],
  ['a dependency in a missing folder', dependingOn('file://./db'), 'error missing-dependency at dependencies'],
  [
    'a dependency in a repository with an alias',
    dependingOn('@stable'),
    'inconclusive gap warning repository-alias at dependencies',
  ],
])

const VERSION = '{{ .Chart.Version }}'
const installed = (...objects) => simulating(chart(documentsOf(...objects)))

testRule('not-upgradable', [
  ['the version in a mutable ConfigMap', installed(configMap({ version: VERSION }))],
  [
    'the version in an immutable ConfigMap',
    installed({ ...configMap({ 'app.version': VERSION }), immutable: true }),
    'warning field-depends-on-version at app.version',
  ],
  [
    'the version in the image of a Job',
    installed(job({ main: { image: `example.com/web:${VERSION}` } })),
    'warning field-depends-on-version at image',
  ],
  [
    'the version in a roleRef',
    installed(binding({ roleName: `reader-${VERSION}` })),
    'warning field-depends-on-version at name',
  ],
])

const invalidHook = (event) => installed(configMap(), annotated({ 'helm.sh/hook': event }, named('Hook', pod())))

testRule('invalid-manifest', [
  ['an invalid hook of upgrades', invalidHook('pre-upgrade'), 'error rejected at name'],
  ['an invalid hook of rollbacks', invalidHook('pre-rollback'), 'warning rejected at name'],
  ['an invalid hook of the uninstallation', invalidHook('post-delete'), 'warning rejected at name'],
])
