import { expect, test } from 'vitest'
import { deploy } from '../../deploy/cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { autoscaler, deployment, factsOfEach, manifestsOf, statefulSet } from '../fixtures.ts'
import { runScenarios } from './run.ts'
import '../../../parts/index.ts'

const withoutNodeNames = (facts) => ({
  ...facts,
  events: facts.events.map((text) => text.replace(/node-\d/, 'a node')),
})

function reApplied(objects) {
  const deployed = deploy(manifestsOf(objects), { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1 })
  const { findings, assumptions } = runScenarios(deployed, ['re-apply'])
  return {
    resets: factsOfEach(findings, 'from', 'to', 'events').map(withoutNodeNames),
    assumptions: assumptions.map(({ subject }) => subject),
  }
}

test.each([
  [
    'a scale-up',
    [statefulSet({ replicas: 1 }), autoscaler({ maxReplicas: 2 }, 'web', 'StatefulSet'), deployment()],
    {
      resets: [
        {
          from: 2,
          to: 1,
          events: [
            'the unchanged manifests are applied again: spec.replicas goes back to 1',
            'Pod web-1 on a node starts terminating',
          ],
        },
      ],
      assumptions: ['StatefulSet default/web'],
    },
  ],
  [
    'a scale-down from maxReplicas',
    [statefulSet({ replicas: 2 }), autoscaler({ maxReplicas: 2 }, 'web', 'StatefulSet')],
    {
      resets: [
        {
          from: 1,
          to: 2,
          events: [
            'the unchanged manifests are applied again: spec.replicas goes back to 2',
            'Pod web-1 is scheduled to a node',
            'Pod web-1 becomes Ready',
          ],
        },
      ],
      assumptions: ['StatefulSet default/web'],
    },
  ],
])('applying spec.replicas again undoes %s', (_title, input, expected) => {
  expect(reApplied(input)).toEqual(expected)
})
