/** `node scripts/course-replay/main.ts` runs the lessons and the solutions of the exercises on a real cluster. README.md explains it. */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ADD_ON_NAMES } from '../../engine/cluster/presets/add-ons.ts'
import { readCourseFiles } from '../../exercises/versions/disk.ts'
import { type Procedure, proceduresIn } from '../../lessons/site/build/real-cluster/procedures.ts'
import { RESULTS_FILE, type Results, readResults } from '../../lessons/site/build/real-cluster/results.ts'
import { commandOf } from '../../lessons/transcript.ts'
import { assertNoDefaultRoute } from './confined-shell.ts'
import { obstacleTo, planOf } from './plan.ts'
import { connect, type RealCluster } from './real-cluster.ts'
import { readRecording, resultOf, saveRecording, versionOf, writeAtOnce } from './recordings.ts'
import { replay } from './replay.ts'
import { detailsOf, totalsOf } from './report.ts'
import { checkpoint } from './reset.ts'

const ROOT = join(import.meta.dirname, '../..')

const { values: options, positionals: patterns } = parseArgs({
  allowPositionals: true,
  options: {
    kubeconfig: { type: 'string' },
    network: { type: 'string' },
    'add-on': { type: 'string', multiple: true, default: [] },
    recordings: { type: 'string', default: join(ROOT, 'dist/course-replay') },
    again: { type: 'boolean', default: false },
  },
})

const all = proceduresIn(readCourseFiles(ROOT))
const chosen = all.filter(({ name }) => patterns.length === 0 || patterns.some((pattern) => name.match(pattern)))
const committed = readResults(ROOT)

const isDue = (procedure: Procedure): boolean =>
  options.again ||
  (committed[procedure.name]?.version !== versionOf(procedure) && !readRecording(options.recordings, procedure))

async function replayOn(cluster: RealCluster): Promise<void> {
  if ((await cluster.list('/api/v1/namespaces/default/pods')).length > 0)
    throw new Error('the namespace default has Pods. Use a new cluster that you can throw away')
  const { length: nodes } = await cluster.list('/api/v1/nodes')
  const restore = await checkpoint(cluster)
  for (const procedure of chosen) {
    if (!isDue(procedure) || procedure.exercise.nodes !== nodes || obstacleTo(procedure, options['add-on'])) continue
    console.error(`${new Date().toISOString()} ${procedure.name}`)
    const plan = planOf(procedure, options['add-on'])
    saveRecording(options.recordings, procedure, await replay(cluster, procedure, plan))
    await restore()
  }
}

/** It takes no cluster to tell what cannot run at all. */
function recordObstacles(): void {
  for (const procedure of chosen.filter(isDue)) {
    const reason = obstacleTo(procedure, options.kubeconfig ? options['add-on'] : ADD_ON_NAMES)
    if (!reason) continue
    const commands = procedure.steps.flatMap((step) => commandOf(step) ?? []).map((command) => ({ command, reason }))
    saveRecording(options.recordings, procedure, { commands })
  }
}

/** Each procedure takes one line. */
function updateResults(): Results {
  const entries = all.flatMap((procedure) => {
    const recording = readRecording(options.recordings, procedure)
    const result = recording ? resultOf(procedure, recording) : committed[procedure.name]
    return result ? [[procedure.name, result] as const] : []
  })
  const lines = entries.map(([name, result]) => `"${name}": ${JSON.stringify(result)}`)
  writeAtOnce(join(ROOT, RESULTS_FILE), `{\n${lines.join(',\n')}\n}\n`)
  return Object.fromEntries(entries)
}

if (chosen.length === 0) throw new Error(`no name matches ${patterns.join(' or ')}. Try lesson:pods/probes`)
recordObstacles()
if (options.kubeconfig) {
  if (!options.network) throw new Error('--kubeconfig needs --network, the path of a network namespace')
  assertNoDefaultRoute(options.network)
  const cluster = await connect(options.kubeconfig, options.network)
  await replayOn(cluster).finally(cluster.close)
}
const results = updateResults()
for (const procedure of chosen)
  for (const line of detailsOf(procedure, results, readRecording(options.recordings, procedure))) console.log(line)
for (const { name, exercise } of chosen.filter((one) => results[one.name]?.version !== versionOf(one)))
  console.log(`To replay on a ${exercise.nodes}-node cluster: ${name}`)
console.log(`\n${totalsOf(chosen, results)}`)
