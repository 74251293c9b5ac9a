/** From two revisions to the causes and the text of `upgrade-rejected`. */
import { test } from 'vitest'
import { documentsText, expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import {
  annotated,
  claim,
  configMap,
  database,
  deployment,
  job,
  object,
  service,
  statefulSet,
  volume,
} from '../../rules/fixtures.ts'

const table = (name) => ({
  rules: ['upgrade-rejected'],
  wording: `wording/upgrade-rejected-${name}.txt`,
  common: { tool: 'Helm', flags: ['--static'] },
})

const update = (old, updated, more?) => ({ before: [old], objects: [updated], ...more })
const sized = (storage) => claim('data', { resources: { requests: { storage } } })

const selectingBy = (workload, labels) =>
  workload({ selector: { matchLabels: labels }, template: { ...workload().spec.template, metadata: { labels } } })

test('the fix for an immutable field depends on the kind and the field', () =>
  expectFindings(table('immutable'), [
    [
      'the path of a volume',
      update(volume(), volume({ nfs: { server: 'nas', path: '/b' } })),
      'error immutable-field at spec:',
    ],
    ['a smaller claim', update(sized('2Gi'), sized('1Gi')), 'error decreased-storage at storage: 1Gi'],
    [
      'the image of a Job',
      update(job(), job({ main: { image: 'example.com/web:2' } })),
      'error immutable-field at image: example.com/web:2',
    ],
    [
      'a cluster IP',
      update(service(), service({}, { clusterIP: 'None' }), { tool: 'kubectl' }),
      'error immutable-field at spec:',
    ],
    [
      'a version in the selector of a StatefulSet',
      update(selectingBy(statefulSet, { version: 'a' }), selectingBy(statefulSet, { version: 'b' })),
      'error immutable-field at version: b',
    ],
    [
      'many labels of a selector',
      update(selectingBy(deployment, { a: 'x', b: 'x' }), selectingBy(deployment, { a: 'z', c: 'x', d: 'x', e: 'x' })),
      'error immutable-field at a: z',
    ],
    [
      'a serviceName',
      update(statefulSet({ serviceName: 'a' }), statefulSet({ serviceName: 'b' })),
      'error immutable-field at serviceName: b',
    ],
    [
      'the size in a claim template',
      update(database(), database({ volumeClaimTemplates: [sized('2Gi')] })),
      'error immutable-field at storage: 2Gi',
    ],
    [
      'a label of a claim template',
      update(
        database(),
        database({ volumeClaimTemplates: [{ ...claim(), metadata: { name: 'data', labels: { a: 'x' } } }] }),
      ),
      'error immutable-field at a: x',
    ],
    [
      'the data of an immutable ConfigMap',
      update({ ...configMap({ level: 'a' }), immutable: true }, { ...configMap({ level: 'b' }), immutable: true }),
      'error immutable-field at level: b',
    ],
    ['the replicas of a StatefulSet', update(database(), database({ replicas: 2 }))],
  ]))

const CRD = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.com', {
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
})
const WIDGET = object('example.com/v1', 'Widget', 'knob')
const ACCOUNT = object('v1', 'ServiceAccount', 'web')
const adding = (...added) => ({ before: [ACCOUNT], objects: [ACCOUNT, ...added] })

test('a refusal of Helm is only a warning if it depends on what else the cluster holds', () => {
  const existing = (found) => ({
    ...adding(configMap()),
    config: { cluster: { existing: ['cluster.yaml'] } },
    files: { 'old/cluster.yaml': documentsText([found]), 'new/cluster.yaml': documentsText([found]) },
  })
  const failsOnUpgrade = '{{ if .Release.IsUpgrade }}{{ fail "set the password" }}{{ end }}'
  const needsSecret =
    '{{ if and .Release.IsUpgrade (not (lookup "v1" "Secret" "default" "db")) }}{{ fail "no" }}{{ end }}'
  return expectFindings(table('helm'), [
    ['an object of no release', existing(configMap()), 'error not-adopted at name: settings'],
    [
      'an object of another release',
      existing(annotated({ 'meta.helm.sh/release-name': 'db' }, configMap())),
      'error not-adopted at name: settings',
    ],
    ['a template that fails in an upgrade', adding(failsOnUpgrade), `error upgrade-not-rendered at ${failsOnUpgrade}`],
    ['a template that needs a Secret', adding(needsSecret), `warning upgrade-not-rendered at ${needsSecret}`],
    ['a new CRD in templates/', adding(CRD, WIDGET), 'warning new-kind at kind: Widget'],
    [
      'a new CRD in crds/',
      { ...adding(WIDGET), files: { 'new/app/crds/widgets.yaml': documentsText([CRD]) } },
      'warning new-kind at kind: Widget',
    ],
    ['a CRD that the base has', { before: [CRD], objects: [CRD, WIDGET] }],
  ])
})

test('an update can fail although its manifest is valid', () => {
  const recreated = deployment({ strategy: { type: 'Recreate' } })
  const guarded = (finalizers, level) => ({
    ...configMap({ level }),
    metadata: { name: 'settings', finalizers },
    immutable: true,
  })
  const forced = { tool: 'Flux', toolSpec: { force: true } }
  return expectFindings(table('updates'), [
    [
      'Recreate with server-side apply',
      update(deployment(), recreated, { tool: 'Flux' }),
      'error rejected at strategy:',
    ],
    ['Recreate with client-side apply', update(deployment(), recreated, { tool: 'kubectl' })],
    [
      'a finalizer on an object that Flux recreates',
      update(guarded(['example.com/backup'], 'a'), guarded(['example.com/backup'], 'b'), forced),
      'error stays-terminating at name: settings',
    ],
    ['no finalizer on it', update(guarded(undefined, 'a'), guarded(undefined, 'b'), forced)],
    [
      'another type of Service',
      update(service({}, { clusterIP: 'None' }), service({}, { type: 'NodePort' })),
      'error rejected at spec:',
    ],
  ])
})
