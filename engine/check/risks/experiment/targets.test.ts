import { expect, test } from 'vitest'
import { manifestsOf, workload } from '../../fixes/remedies/fixtures.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { workloadsOf } from './targets.ts'

test('only a workload with a container in the model can be a target', () => {
  const index = indexManifests(manifestsOf(['web', 'empty', 'absent'].map((name) => workload({ name }))))
  const workloads = [
    { workload: 'Deployment default/web', containers: [{}] },
    { workload: 'Deployment default/empty', containers: [] },
  ]
  expect(workloadsOf({ index, model: { workloads } }).map(({ name }) => name)).toEqual(['web'])
})
