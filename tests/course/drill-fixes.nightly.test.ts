/**
 * Runs each fix that `why --fix` prints for a drill. The drill judges it, and not the diagnosis.
 * `FIXES_SEED` is the first seed of the sample, and `FIXES_RUNS` its size.
 */
import { expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { run } from '../../engine/cluster/run.ts'
import { checkNow } from '../../engine/grading/grade.ts'
import { gradeWhenSettled } from '../../engine/grading/settle.ts'
import { clusterFrom } from '../../engine/index.ts'
import { minutes } from '../../engine/std/time.ts'
import { planForRequest } from '../../exercises/drills/choice.ts'
import { exerciseOf } from '../../exercises/drills/grading.ts'
import { LEVELS } from '../../exercises/drills/topics.ts'
import { buildWorld, typeCommand } from '../../exercises/drills/world.ts'
import { fixesIn } from '../diagnosis/printed-fixes.ts'

const FIRST_SEED = Number(process.env.FIXES_SEED ?? 1)
const RUNS = Number(process.env.FIXES_RUNS ?? 6)

const presentIncidents = (plan, initial, world) =>
  plan.incidents.filter(({ present }) => checkNow(world, initial, present) === undefined)

/** Some oddities of a drill are broken, and its grader ignores them. */
const SIGNS_OF_HEALTH = {
  Deployment: 'condition=Available',
  Job: 'condition=Complete',
  PersistentVolumeClaim: 'jsonpath={.status.phase}=Bound',
}

function healthCheckOfOddity({ oddities }, [command]) {
  const refOf = ({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name} -n ${metadata.namespace}`
  const oddity = oddities.map(({ object }) => object).find((object) => command.includes(refOf(object)))
  if (oddity?.kind === 'Service')
    return `kubectl get endpoints ${oddity.metadata.name} -n ${oddity.metadata.namespace} -o yaml | grep ' ip:'`
  return oddity && `kubectl wait ${refOf(oddity)} --for=${SIGNS_OF_HEALTH[oddity.kind]} --timeout=5m`
}

const afterMinute = (world) => run(world, world.now + minutes(1))

function unmetTaskAfter(plan, initial, world, incidents) {
  const session = { world, problems: [] }
  for (const { fix } of incidents) {
    for (const line of fix) typeCommand(session, line)
    session.world = afterMinute(session.world)
  }
  const [{ tasks }] = gradeWhenSettled(exerciseOf(plan), initial, session.world)
  return tasks.find(({ state }) => state !== 'met')
}

/** A fix must take the place of one of the drill's own fixes: with those for the other causes, the drill is solved. */
function failureOf(plan, initial, commands) {
  const session = { world: initial, problems: [] }
  const ofOddity = healthCheckOfOddity(plan, commands)
  for (const line of [...commands, ...(ofOddity ? ['sleep 10', ofOddity] : [])]) typeCommand(session, line)
  if (ofOddity || session.problems.length > 0) return session.problems[0]
  const world = afterMinute(session.world)
  const present = presentIncidents(plan, initial, world)
  // `present` may look only at the field that the drill has changed, and a fix may change another.
  const choices =
    present.length < plan.incidents.length ? [present] : present.map((_, cured) => present.toSpliced(cured, 1))
  let unmet: unknown
  for (const others of choices) {
    unmet = unmetTaskAfter(plan, initial, world, others)
    if (!unmet) return undefined
  }
  return JSON.stringify(unmet)
}

test(
  `in a sample of ${RUNS} drills, each fix that is printed cures its cause`,
  () => {
    const counts = { drills: 0, fixes: 0 }
    const failures = []
    for (let seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
      const plan = planForRequest({ seed, level: LEVELS[seed % LEVELS.length], recent: [] })
      const { world } = buildWorld(plan)
      const { out } = clusterFrom(world).run('why --fix')
      const fixes = fixesIn(out)
      expect(fixes, out).toHaveLength(out.match(/^ *Fix: /gm)?.length ?? 0)
      counts.drills += Number(fixes.length > 0)
      counts.fixes += fixes.length
      for (const { commands } of fixes) {
        const failure = failureOf(plan, world, commands)
        if (failure) failures.push(`seed ${seed}, ${plan.code}: ${failure} after ${commands.join('; ')}`)
      }
    }
    const cured = counts.fixes - failures.length
    console.info(`${counts.drills} of ${RUNS} drills got a fix, and ${cured} of their ${counts.fixes} fixes cured.`)
    expect(failures, failures.join('\n')).toEqual([])
    expect(counts.drills).toBeGreaterThanOrEqual(RUNS / 3)
  },
  60_000 * RUNS,
)

test('a fix is shown although it lets a program reach a fault in its Secret', () => {
  // A RoleBinding names the wrong namespace, and the password in a Secret ends with a newline.
  const { world } = buildWorld(planForRequest({ seed: 15, level: LEVELS[1], recent: [] }))
  expect(fixesIn(clusterFrom(world).run('why --fix').out)).toMatchObject([
    { claimsCure: false, commands: [expect.stringContaining('kubectl patch rolebinding/')] },
  ])
}, 60_000)
