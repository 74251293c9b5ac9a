/** Combinations of causes that affect one another, or that recover late. */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { run } from '../../engine/cluster/run.ts'
import type { World } from '../../engine/cluster/world.ts'
import { settleAndGrade } from '../../engine/grading/settle.ts'
import { minutes, seconds } from '../../engine/std/time.ts'
import { exerciseOf } from '../../exercises/drills/grading.ts'
import { checkHealth } from '../../exercises/drills/health.ts'
import { isCompatible, type Plan, planOfCode } from '../../exercises/drills/plan.ts'
import { proveDrill, runCommand } from '../../exercises/drills/proof.ts'
import { buildWorld } from '../../exercises/drills/world.ts'

const TIMEOUT = 120_000

test.each([
  ['a Pod with required anti-affinity is scheduled first', '161-2ku1-lg7b'],
  ['the last replica recovers just after the Service does', '19d-af0w-irwb'],
  ['an init container delays the pull of a wrong image', '1cz-9m5t-avf0-ctsn'],
])('a drill is fair when %s', (_, code) => expect(proveDrill(planOfCode(code))).toEqual([]), TIMEOUT)

/**
 * Enters the fix at the first moment after which the application stays unhealthy for six minutes. That is about a minute
 * before a restart, if the container still reads the old file and then waits for a whole back-off.
 */
function fixAtWorstMoment(plan: Plan, crashing: World, fix: string): World {
  const deadline = crashing.now + minutes(30)
  for (let world = crashing; world.now < deadline; world = run(world, world.now + seconds(5))) {
    const [fixed] = runCommand(world, fix)
    if (checkHealth(run(fixed, fixed.now + minutes(6)), plan.app)?.says === 'workload-unhealthy') return fixed
  }
  throw new Error('the application recovers within six minutes, whenever the fix is entered')
}

test(
  'grading waits for the update of a ConfigMap volume and for the longest back-off after it',
  () => {
    const plan = planOfCode('19d-af0w-irwb')
    const [disk, config] = plan.incidents
    const { world: initial } = buildWorld(plan)
    const [freed] = runCommand(initial, disk.fix[0])
    const fixed = fixAtWorstMoment(plan, run(freed, freed.now + minutes(17)), config.fix[0])
    const exercise = exerciseOf(plan)
    expect(settleAndGrade(exercise, initial, fixed).done).toBe(true)
    // Exercises other than drills have no extra time to settle.
    expect(settleAndGrade({ ...exercise, settlingMinutes: 0 }, initial, fixed).done).toBe(true)
  },
  TIMEOUT,
)

test.each([
  ['a spread constraint, a restart and a crash loop', '16b-3tt9-e3r5-97m7', '16b-jtvu-lblc'],
  ['an init container, a wrong image and broken DNS', '1cz-9m5t-avf0-xskp', '1cz-py6h-0mrv'],
])('%s are not chosen together, although two of them are', (_, three, two) =>
  expect([three, two].map((code) => isCompatible(planOfCode(code)))).toEqual([false, true]),
)
