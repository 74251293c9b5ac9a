import { expect, test } from 'vitest'
import { indexManifests } from '../../model/objects/inventory.ts'
import { manifest, podSpec, readsConfigMaps } from '../fixtures.ts'
import { generatedObjects } from './generated-objects.ts'
import { forgottenObjects } from './undeclared-objects.ts'

const namesUpTo = (count) => Array.from({ length: count }, (_, index) => `declared${index}`)
const forgottenIn = (manifests) => [...forgottenObjects(indexManifests(manifests), generatedObjects(manifests))]

test.each([
  [4, ['db'], ['db']],
  [3, ['db'], []],
  [8, ['vault-a', 'vault-b'], ['vault-a', 'vault-b']],
  [4, ['vault-a', 'vault-b', 'vault-c', 'db'], ['db']],
])('with %i declared ConfigMaps and %j missing, %j were forgotten', (count, missing, expected) => {
  const declared = namesUpTo(count)
  expect(
    forgottenIn([
      manifest('Pod', readsConfigMaps(...declared, ...missing)),
      ...declared.map((name) => manifest(`ConfigMap ${name}`)),
    ]),
  ).toEqual(expected.map((name) => `ConfigMap default/${name}`))
})

test.each([
  ['ServiceAccount', 'default', (name) => podSpec('', `serviceAccountName: ${name}`)],
  ['PriorityClass', 'system-node-critical', (name) => podSpec('', `priorityClassName: ${name}`)],
  ['Secret', 'registry', (name) => podSpec('', `imagePullSecrets: [{name: ${name}}]`)],
  ['Secret', 'issued', (name) => podSpec(`envFrom: [{secretRef: {name: ${name}}}]`)],
  ['Namespace', 'shop', (name) => `metadata: {namespace: ${name}}, ${podSpec()}`],
])('the %s %s need not be declared', (kind, missing, using) => {
  const declared = namesUpTo(4).flatMap((name) => [manifest(`${kind} ${name}`), manifest(`Pod ${name}`, using(name))])
  expect(
    forgottenIn([
      ...declared,
      manifest('Pod', using(missing)),
      manifest('Certificate.cert-manager.io', 'spec: {secretName: issued}'),
    ]),
  ).toEqual([])
})
