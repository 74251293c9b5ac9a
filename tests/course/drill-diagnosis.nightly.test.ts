/**
 * Drills are the ground truth of the diagnosis: its first chain must name the cause that is fixed first.
 * `DIAGNOSIS_SEED` is the first seed of the sample, and `DIAGNOSIS_RUNS` its size.
 */

import { expect, test } from 'vitest'
import { expectSoundDumps } from '../diagnosis/dumps.ts'
import '../../engine/parts/index.ts'
import { run } from '../../engine/cluster/run.ts'
import { diagnose } from '../../engine/diagnosis/diagnose.ts'
import { rootOf } from '../../engine/diagnosis/model/chain.ts'
import { gradeWhenSettled } from '../../engine/grading/settle.ts'
import { minutes } from '../../engine/std/time.ts'
import { FEATURES } from '../../exercises/drills/application.ts'
import { BLUEPRINTS } from '../../exercises/drills/applications/index.ts'
import { applicationsOf } from '../../exercises/drills/cause.ts'
import { CAUSES } from '../../exercises/drills/causes/index.ts'
import { choosePlan, planForRequest } from '../../exercises/drills/choice.ts'
import { exerciseOf } from '../../exercises/drills/grading.ts'
import { APPLICATIONS, LEVELS } from '../../exercises/drills/topics.ts'
import { buildWorld, typeCommand } from '../../exercises/drills/world.ts'
import { breachesOfAdviceLaws } from '../diagnosis/advice-laws.ts'
import { describeRoot, hasExpectedRoot, isInjectedRoot, UNKNOWABLE } from '../diagnosis/drill-roots.ts'
import { expectEvidenceToShow } from '../diagnosis/evidence.ts'
import { faultsIn } from '../diagnosis/faults.ts'

const FIRST_SEED = Number(process.env.DIAGNOSIS_SEED ?? 1)
const RUNS = Number(process.env.DIAGNOSIS_RUNS ?? 6)

/** These oddities do not affect the application, but are really broken. To hide them would be false. */
const isBrokenOddity = ({ kind, metadata: { name } }) =>
  (kind === 'Job' && name === 'import-legacy') ||
  (kind === 'Deployment' && ['reporter', 'trainer'].includes(name)) ||
  (kind === 'Service' && name.endsWith('-preview')) ||
  kind === 'PersistentVolumeClaim'

function faultsBesideOddities({ oddities }, world) {
  const broken = oddities.map(({ object }) => object).filter(isBrokenOddity)
  const isInOddity = ({ object }) =>
    broken.some(({ kind, metadata }) => kind === object?.kind && metadata.name === object.name)
  return faultsIn(world)
    .map(rootOf)
    .filter((root) => !isInOddity(root))
    .map(describeRoot)
}

/** The root of the first chain, after a check of the evidence of all. */
function firstRoot(world) {
  const chains = diagnose(world, { type: 'cluster' })
  for (const chain of chains) expectEvidenceToShow(world, chain)
  return chains[0] && rootOf(chains[0])
}

function fixedWorld(plan, initial) {
  const session = { world: initial, problems: [] }
  for (const { fix } of plan.incidents) {
    for (const line of fix) typeCommand(session, line)
    session.world = run(session.world, session.world.now + minutes(1))
  }
  const [{ done }, world] = gradeWhenSettled(exerciseOf(plan), initial, session.world)
  expect({ done, problems: session.problems }, plan.code).toEqual({ done: true, problems: [] })
  return world
}

test('every cause has an expected root, or a reason why it has none', () =>
  expect(CAUSES.map(({ id }) => id).filter((id) => !hasExpectedRoot(id))).toEqual(Object.keys(UNKNOWABLE)))

test.each(CAUSES.filter(({ id }) => hasExpectedRoot(id)))(
  '$id is named, its advice obeys the laws, nothing remains after its fix, and no partial dump misleads',
  (cause) => {
    const plan = choosePlan({ seed: FIRST_SEED, level: 1, application: applicationsOf(cause)[0] }, [cause])
    const { world } = buildWorld(plan)
    const root = firstRoot(world)
    expect(isInjectedRoot(plan, root), `${plan.code}: ${root && describeRoot(root)}`).toBe(true)
    expect(breachesOfAdviceLaws(world), plan.code).toEqual([])
    expect(faultsBesideOddities(plan, fixedWorld(plan, world)), plan.code).toEqual([])
    expectSoundDumps(world, FIRST_SEED, 2 * RUNS)
  },
)

test.each(APPLICATIONS)('%s has no fault with all of its features and oddities', (name) => {
  const { draw, features, oddities } = BLUEPRINTS[name]
  const app = draw(
    FIRST_SEED,
    FEATURES.filter((feature) => features.includes(feature)),
  )
  const plan = { code: '', level: 1, app, incidents: [], oddities: oddities(app) }
  expect(faultsBesideOddities(plan, buildWorld(plan).world)).toEqual([])
})

const REQUIRED_SHARE = 0.95

/** In a smaller sample, the share says mainly how often a cause was drawn that the cluster does not show. */
const FULL_SAMPLE = 300

test(
  `a sample of ${RUNS} drills: the first chain names the cause, and a healthy or fixed application has no fault`,
  () => {
    const misses = []
    let unknowable = 0
    for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
      // As a learner gets them: any topic and any application.
      const plan = planForRequest({ seed, level: LEVELS[seed % LEVELS.length], recent: [] })
      const { world } = buildWorld(plan)
      const root = firstRoot(world)
      if (plan.incidents[0].cause.id in UNKNOWABLE) unknowable++
      if (!isInjectedRoot(plan, root))
        misses.push(`${plan.code}: ${plan.incidents[0].cause.id}, but ${root ? describeRoot(root) : 'nothing'}`)
      const healthy = buildWorld({ ...plan, incidents: [] }).world
      expect.soft(faultsBesideOddities(plan, healthy), `${plan.code} without its causes`).toEqual([])
      expect.soft(faultsBesideOddities(plan, fixedWorld(plan, world)), `${plan.code} after its fix`).toEqual([])
    }
    console.info(
      [`${RUNS - misses.length} of ${RUNS} drills from seed ${FIRST_SEED} are named first.`, ...misses].join('\n'),
    )
    const counted = RUNS >= FULL_SAMPLE ? RUNS : RUNS - unknowable
    expect(RUNS - misses.length).toBeGreaterThanOrEqual(REQUIRED_SHARE * counted)
  },
  60_000 * RUNS,
)
