import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { configureImages } from '../../../cluster/configure-images.ts'
import { allPods } from '../../../cluster/world.ts'
import { checkOptionsFor, workload } from '../exhaustive-fixtures.ts'
import { runCheck } from '../run-check.ts'
import { possibleCalleesOf } from './possible-callees.ts'

function worldWith(container: object) {
  const objects = [...workload('web', { container }), ...workload('db', { replicas: 1 })]
  const options = checkOptionsFor({ runs: 1, duration: '1s', expect: [{ always: 'true' }] }, objects)
  const worlds = []
  runCheck({ ...options, keepsPlainStandIns: true, onFirstRunState: (world) => worlds.push(world) })
  return worlds[0]
}

test.each([
  ['a word of a script', { args: ['until nc -z db 5432; do sleep 1; done'] }, 'other', ['db']],
  ['a call that the run assumes', {}, 'web', ['db']],
  ['a call that it assumes for another workload', {}, 'other', []],
])('with %s, web may call the right Pods', (_title, container, caller, callees) => {
  const deployed = worldWith(container)
  const pods = allPods(deployed).filter(({ metadata }) => metadata.labels.app === 'web')
  const { name } = pods[0].spec.containers[0]
  const assumed = [{ workload: `Deployment default/${caller}`, container: name, needs: ['db:5432'] }]
  const world = configureImages(deployed, { unknownImages: 'stand-in', rules: [], assumed })
  const found = possibleCalleesOf({ world, applied: [] }, pods)
  expect(found.map(({ metadata }) => metadata.labels.app)).toEqual(callees)
})
