import { expect, test } from 'vitest'
import { coverageGapLines } from './caveats.ts'

test('a field that the simulation lacks is listed as not tested, unlike other assumptions', () => {
  const assumptions = [
    { type: 'inferred-nodes', subject: '3 nodes' },
    { type: 'left-out', subject: 'spec.scheduling of Deployment default/web' },
  ]
  expect(coverageGapLines({ untriedExperiments: 0, model: { notes: [] }, assumptions }, 3)).toEqual([
    'Not tested: spec.scheduling of Deployment default/web, because the simulation lacks it.',
  ])
})
