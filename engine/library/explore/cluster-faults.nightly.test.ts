import { expect, test } from 'vitest'
import { defineController, defineImage, type ExploreOptions, explore, faults, sometimes } from '../../index.ts'

const worker = defineImage({ match: 'ghcr.io/acme/worker', onStart: () => ({ listen: [80] }) })

/** Runs one Pod for each Secret. Without `owns`, it does not notice when that Pod is deleted. */
const scenario = (owns: readonly string[]): ExploreOptions => ({
  cluster: { nodes: 2, images: [worker] },
  controllers: [
    defineController({
      name: 'runner',
      for: 'secrets',
      owns,
      reconcile(request, { client, apiReader }) {
        const secret = client.get('secrets', request)
        if (!secret || apiReader.get('pods', request)) return
        const { name, uid } = secret.metadata
        const ownerReferences = [{ apiVersion: 'v1', kind: 'Secret', name, uid, controller: true }]
        const spec = { containers: [{ name, image: 'ghcr.io/acme/worker:1' }] }
        client.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name, ownerReferences }, spec })
      },
    }),
  ],
  steps: { create: ({ run }) => run('kubectl create secret generic a') },
  invariants: [sometimes('a Pod is deleted', { of: 'pods', happens: (pod) => pod.metadata.deletionTimestamp })],
  faults: faults(),
  faultTypes: ['crash'],
  randomRuns: 40,
})

test('random runs inject generated faults, and a failure shrinks to one of them', () => {
  const options = { ...scenario([]), faultTypes: [] }
  const { failures, text } = explore(options)
  expect(failures[0]?.problems).toEqual(['Pod default/a is missing, but exists in the fault-free run'])
  expect(failures[0]?.plan).toMatchObject({ faults: [], clusterFaults: [{ step: 'create' }] })
  expect(text).toMatch(/Failure 1, with (PodDeletion|NodeDrain):.*FAULT +(PodDeletion|NodeDrain) of/s)
  expect(explore({ ...options, replay: JSON.stringify(failures[0]?.plan) }).failures).toEqual([failures[0]])
})

test('a controller that repairs the damage passes', () => {
  const report = explore(scenario(['pods']))
  expect(report.ok, report.text).toBe(true)
  expect(report.invariants[0]?.exercised).toBeGreaterThan(0)
})

test('faults need random runs', () =>
  expect(() => explore({ ...scenario([]), randomRuns: undefined })).toThrow(/Set "randomRuns"/))
