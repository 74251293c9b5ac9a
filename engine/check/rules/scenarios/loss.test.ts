import { expect, test } from 'vitest'
import { applyValid, factsOfEach, manifestsOf, object } from '../fixtures.ts'
import { stallOf, zonedNode } from './fixtures.ts'
import { nodeLoss, reportMissingReplicas, zoneLoss } from './loss.ts'
import '../../../parts/index.ts'

const PENDING = {
  conditions: [{ type: 'PodScheduled', status: 'False', message: '0/3 nodes are available: 3 Insufficient cpu.' }],
}

function reportOn(situation) {
  const { baseline, world, track } = stallOf(situation)
  const { problems } = reportMissingReplicas(
    { baseline, monitor: { world, startedAt: world.now }, trigger: 'node-1 fails' },
    track,
  )
  return factsOfEach(problems, 'type', 'isOnlyDegraded')
}

test.each([
  ['no room on inferred nodes', { status: PENDING }, []],
  [
    'no room on described nodes',
    { status: PENDING, hasInferredNodes: false },
    [{ type: 'unschedulable-pod', isOnlyDegraded: true }],
  ],
  ['replacements that are not ready', {}, [{ type: 'replacements-not-ready', isOnlyDegraded: true }]],
])('the problems after a node failure with %s', (_title, input, expected) => {
  expect(reportOn(input)).toEqual(expected)
})

function skipReasons(nodes) {
  const baseline = { world: applyValid(manifestsOf(nodes)).history.world, subjects: [] }
  return [nodeLoss(baseline, () => {}), zoneLoss(baseline, () => {})].flatMap(({ gap }) => gap?.reason ?? [])
}

test.each([
  ['one node', [zonedNode('node-1', 'a')], ['the cluster has only one node', 'the cluster has only one zone']],
  [
    'a second node without a zone',
    [zonedNode('node-1', 'a'), object('v1', 'Node', 'node-2')],
    ['the cluster has only one zone'],
  ],
  ['two zones', [zonedNode('node-1', 'a'), zonedNode('node-2', 'b')], []],
])('why the loss of a node or zone is skipped with %s', (_title, input, expected) => {
  expect(skipReasons(input)).toEqual(expected)
})
