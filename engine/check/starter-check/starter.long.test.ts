import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { manifest, workload } from '../checks/exhaustive-fixtures.ts'
import { starterFor } from './fixtures.ts'
import { starterNotes } from './starter-check.ts'

test('a DaemonSet is not drained, and without a workload there are no faults', () => {
  const [daemonSet] = workload('agent', { kind: 'DaemonSet', spec: { replicas: undefined } })
  expect(starterFor([daemonSet]).check).toMatchObject({ faults: ['PodDeletion'], hasBudget: false })
  expect(starterFor([manifest('v1', 'ConfigMap', 'a')]).text).toMatch(
    /^ {2}- app.yaml\n {2}expect:.*\n {2}- eventually: ready\n$/m,
  )
})

test('a Check that is undecided whatever it leaves out stays whole', () => {
  const starter = starterFor(workload('web', { container: { image: 'A:' } }))
  expect(starter).toMatchObject({ isDecided: false, check: { faults: ['PodDeletion', 'NodeDrain'] } })
  expect(starterNotes(starter)).toEqual([expect.stringContaining('cannot be decided')])
})
