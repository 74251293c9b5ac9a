import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { deployedCheckOf, manifest } from '../exhaustive-fixtures.ts'
import { continueRun, runOnce } from './run.ts'

/** The number of facts in a minute after the end of a run. */
function factsOfLoop(body: string): number {
  const container = { name: 'a', image: 'busybox:1.37', command: ['sh', '-c', `while sleep 1; do ${body}; done`] }
  const pod = manifest('v1', 'Pod', 'a', { spec: { containers: [container] } })
  const { check, initial } = deployedCheckOf({ cluster: 'one-node', duration: '3s' }, [pod])
  const run = runOnce(check, initial, [])
  const { factCount, now } = run.world
  continueRun(run, 60_000, () => false)
  expect(run.world.now).toBe(now + 60_000)
  return run.world.factCount - factCount
}

test('a loop that repeats itself is skipped', () => {
  expect(factsOfLoop('test -f /done && break')).toBeLessThan(20)
})

test.each(['i=$((i+1))', '[ $RANDOM = 7 ] && break', '[ $((SECONDS)) = 7 ] && break', 'date', 'echo >> /tmp/a'])(
  'a loop with `%s` runs every round',
  (body) => expect(factsOfLoop(body)).toBeGreaterThan(55),
)
