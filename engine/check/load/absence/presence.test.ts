import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { manifest } from '../fixtures.ts'
import {
  describesCluster,
  isKnownToExist,
  isListedAsAbsent,
  knownPresenceIn,
  proofOfAbsence,
  statesClasses,
} from './presence.ts'

const SECRET = { kind: 'Secret', namespace: 'shop', name: 'db' }
const CLASS = { kind: 'StorageClass', name: 'fast' }
const SELF_CONTAINED = { isSelfContained: true, isClosed: true }
const IN_KUBE_SYSTEM = { ...SELF_CONTAINED, installNamespaces: ['kube-system'] }

const live = (answers: object) => ({
  listing: { source: 'prod', completeLists: [], present: [], absent: [], ...answers },
})

test.each([
  ['nothing is known', {}, SECRET, false],
  ['cluster.existing describes the cluster', { isClosed: true, isDescribed: true }, CLASS, true],
  ['the files are self-contained', SELF_CONTAINED, SECRET, true],
  ['a new cluster may come with a class', SELF_CONTAINED, CLASS, false],
  ['a new cluster may come with an IngressClass', SELF_CONTAINED, { kind: 'IngressClass', name: 'nginx' }, false],
  ['a described cluster has no other class', { ...SELF_CONTAINED, isDescribed: true }, CLASS, true],
  ['a distribution fills kube-system', SELF_CONTAINED, { ...SECRET, namespace: 'kube-system' }, false],
  ['the files are installed into kube-system', IN_KUBE_SYSTEM, { ...SECRET, namespace: 'kube-system' }, true],
  ['it belongs to Kubernetes', IN_KUBE_SYSTEM, { ...SECRET, namespace: 'kube-system', name: 'coredns' }, false],
  [
    'the installation creates the Namespace',
    { ...SELF_CONTAINED, installNamespaces: ['db'] },
    { kind: 'Namespace', name: 'db' },
    false,
  ],
  ['only a Namespace is created so', { ...SELF_CONTAINED, installNamespaces: ['db'] }, SECRET, true],
  ['its list was read', live({ completeLists: [{ kind: 'Secret', namespace: 'shop' }] }), SECRET, true],
  ['the list of the whole cluster was read', live({ completeLists: [{ kind: 'Secret' }] }), SECRET, true],
  [
    'the list of another namespace was read',
    live({ completeLists: [{ kind: 'Secret', namespace: 'db' }] }),
    SECRET,
    false,
  ],
  ['the list of another kind was read', live({ completeLists: [{ kind: 'ConfigMap' }] }), SECRET, false],
  ['it was asked for in vain', live({ absent: [SECRET] }), SECRET, true],
  ['another was asked for in vain', live({ absent: [{ ...SECRET, name: 'web' }] }), SECRET, false],
  ['its Namespace is absent', live({ absent: [{ kind: 'Namespace', name: 'shop' }] }), SECRET, true],
])('whether an object is known to be absent if %s', (_name, presence, object, expected) =>
  expect(isListedAsAbsent(presence, object)).toBe(expected),
)

test.each([
  [undefined, [], 0, false],
  [['live.yaml'], [], 0, true],
  [['live.yaml'], ['Secret a', 'CustomResourceDefinition b'], 0, true],
  [['live.yaml'], ['CustomResourceDefinition b'], 0, false],
  [['live.yaml'], ['Secret a', 'CustomResourceDefinition b'], 1, false],
])(
  'whether cluster.existing %j with %j, of which %i are assumed, describes the cluster',
  (paths, titles, assumedCount, expected) => {
    const existing = titles.map((title) => manifest(title))
    expect(describesCluster({ config: { ...DEFAULT_CONFIG, existing: paths }, existing, assumedCount })).toBe(expected)
  },
)

test('an object that is known to exist proves its Namespace, unless that is a pattern', () => {
  const assumed = [
    { ...SECRET, name: 'db-*' },
    { ...SECRET, namespace: 'team-*' },
  ]
  const { listing } = live({ present: [{ ...SECRET, namespace: 'live' }] })
  const presence = knownPresenceIn({
    config: { ...DEFAULT_CONFIG, assumed },
    existing: [manifest('Secret listed/a')],
    listing,
  })
  const exists = (name: string): boolean => isKnownToExist(presence, { kind: 'Namespace', name })
  expect(['shop', 'live', 'listed', 'team-a', 'other'].filter(exists)).toEqual(['shop', 'live', 'listed'])
  expect(isKnownToExist(presence, { ...SECRET, name: 'db-password' })).toBe(true)
  expect(isKnownToExist(presence, { ...SECRET, namespace: 'live' })).toBe(true)
  expect(presence.isClosed).toBe(false)
})

test.each([
  [{}, CLASS, false],
  [{ assumed: [{ ...CLASS, name: 'slow' }] }, CLASS, true],
  [{ assumed: [{ ...CLASS, name: 'slow' }], isSelfContained: false }, CLASS, false],
  [{ assumed: [SECRET] }, SECRET, false],
  [{ assumed: [SECRET] }, CLASS, false],
  [{ severity: [{ rule: 'missing-object', severity: 'error' }] }, CLASS, true],
  [{ severity: [{ rule: 'missing-object', severity: 'error' }] }, { kind: 'IngressClass', name: 'a' }, false],
  [{ severity: [{ rule: 'missing-object', severity: 'off' }] }, CLASS, false],
  [{ severity: [{ rule: 'latest-tag', severity: 'error' }] }, CLASS, false],
])('whether the self-contained Config %j states the classes like %j', (fields, object, expected) => {
  const presence = knownPresenceIn({ config: { ...DEFAULT_CONFIG, isSelfContained: true, ...fields }, existing: [] })
  expect(statesClasses(presence, object)).toBe(expected)
})

test('a finding cites only the evidence that lacks the object', () => {
  expect(proofOfAbsence(live({ absent: [SECRET] }), SECRET)).toEqual({ absentFrom: 'prod' })
  expect(proofOfAbsence({ ...live({}), ...SELF_CONTAINED }, SECRET)).toEqual({ isSelfContained: true })
  expect(proofOfAbsence(SELF_CONTAINED, CLASS, 'broken')).toEqual({ change: 'broken' })
})

test('self-contained files say what the cluster has', () =>
  expect(knownPresenceIn({ config: { ...DEFAULT_CONFIG, isSelfContained: true }, existing: [] }).isClosed).toBe(true))
