/**
 * For each drill whose cause lies in manifests, `check` on those manifests names the cause, the object and the field that `why` names in
 * the drill's cluster. To read the rate for another seed, run `AGREEMENT_SEED=7 npx vitest run tests/agreement/drills`.
 */
import { expect, test } from 'vitest'
import { listObjects } from '../../engine/etcd/store.ts'
import { BLUEPRINTS } from '../../exercises/drills/applications/index.ts'
import { applicationsOf } from '../../exercises/drills/cause.ts'
import { CAUSES } from '../../exercises/drills/causes/index.ts'
import { choosePlan } from '../../exercises/drills/choice.ts'
import { buildWorld } from '../../exercises/drills/world.ts'
import { accusationsIn, causesIn, causesOfWhy, findingsOfCheck } from './commands.ts'

const DEFAULT_SEED = 1
const SEED = Number(process.env.AGREEMENT_SEED ?? DEFAULT_SEED)
const REQUIRED_SHARE = 0.85

/**
 * Why the commands differ with the default seed. Each counts as a miss. With other seeds, `secret-trailing-newline` may change the user name.
 * A new database is then created with that same name, so only the lint `stray-whitespace` reports it.
 */
const DIFFERENCES = {
  'configuration/shifted-cron-fields': 'The schedule is valid, so neither command finds a fault.',
  'storage/unknown-storage-class': 'Even a new cluster comes with StorageClasses, so the checker assumes this one.',
  'storage/wrong-data-directory': 'Only the data that is already on the volume shows that the directory is wrong.',
  'network-policy/replication-blocked': 'Only the data on their volumes makes the replicas connect to the primary.',
}

const DRILLS = CAUSES.map((cause) =>
  choosePlan({ seed: SEED, level: 1, application: applicationsOf(cause)[0] }, [cause]),
)
  .filter(({ incidents: [{ commands }] }) => !commands)
  .map((plan) => [plan.incidents[0].cause.id, { ...plan, oddities: [] }])

const documentsOf = (objects) => objects.map((one) => JSON.stringify(one, null, 1)).join('\n---\n')

/** The checker gets the drill's nodes as a Config describes them, because it would otherwise infer nodes on which everything fits. */
function configOf(world) {
  const nodes = listObjects(world.server.store, 'nodes').map(({ metadata, spec, status }) => {
    const { name, labels } = metadata
    const { capacity, allocatable } = status
    return {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels },
      spec: { taints: spec.taints },
      status: { capacity, allocatable },
    }
  })
  return {
    'cluster.yaml': documentsOf(nodes),
    'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\ncluster: {assume: [{path: cluster.yaml}]}',
  }
}

async function answersFor(plan) {
  const { manifestsOf, listManifests } = BLUEPRINTS[plan.app.name]
  const manifests = manifestsOf(plan.app)
  for (const { before, after } of plan.incidents) {
    before?.(manifests)
    after?.(manifests)
  }
  const { world } = buildWorld(plan)
  const files = {
    'app.yaml': documentsOf(listManifests(manifests).filter(({ kind }) => kind !== 'Node')),
    ...configOf(world),
  }
  const findings = await findingsOfCheck(files, 'app.yaml')
  return { ofWhy: causesOfWhy(world), findings }
}

const misses = []

test.each(DRILLS)('%s', async (id, plan) => {
  const { ofWhy, findings } = await answersFor(plan)
  const agrees = causesIn(findings).includes(ofWhy[0])
  const answers = `${id}: why names ${ofWhy[0] ?? 'nothing'}, and check ${causesIn(findings).join(', ') || 'nothing'}`
  if (!agrees) misses.push(answers)
  if (SEED === DEFAULT_SEED) expect(agrees, answers).toBe(!(id in DIFFERENCES))
})

test('the commands agree on most drills', () => {
  const agreed = DRILLS.length - misses.length
  process.stdout.write(
    [`Seed ${SEED}: check and why agree on ${agreed} of ${DRILLS.length} drills.`, ...misses, ''].join('\n'),
  )
  expect(agreed / DRILLS.length).toBeGreaterThanOrEqual(REQUIRED_SHARE)
  expect(DRILLS.map(([id]) => id)).toEqual(expect.arrayContaining(Object.keys(DIFFERENCES)))
})

const TWINS = new Map(DRILLS.map(([, plan]) => [[plan.app.name, ...plan.app.features].join(' '), plan]))

test.each([...TWINS])('no command reports a fault in the healthy application %s', async (_name, plan) => {
  const { ofWhy, findings } = await answersFor({ ...plan, incidents: [] })
  expect([...ofWhy, ...accusationsIn(findings)]).toEqual([])
})
