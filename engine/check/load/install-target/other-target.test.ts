import { expect, test } from 'vitest'
import { readManifests } from '../files/read-manifests.ts'
import { applicationAt } from './other-target.ts'

test('an application that is no chart keeps its delivery, which renders into the other namespace', () => {
  const { manifests } = readManifests('{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}', 'app.yaml')
  const delivery = { tool: 'kubectl', render: () => ({ manifests }) }
  const moved = applicationAt({ manifests, delivery, isNamespaceGuessed: true }, { namespace: 'shop' })
  expect(moved.delivery.tool).toBe('kubectl')
  expect(moved.delivery.render('upgrade').manifests.map(({ object }) => object.metadata.namespace)).toEqual(['shop'])
})
