/** `node scripts/drills.ts`: proves generated drills, shows them, and records their digests. */
import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import '../engine/parts/index.ts'
import { observedDetail } from '../exercises/drills/alert.ts'
import { type AnyCause, applicationsOf } from '../exercises/drills/cause.ts'
import { CAUSES } from '../exercises/drills/causes/index.ts'
import { ACTIVE_CAUSES, choosePlan } from '../exercises/drills/choice.ts'
import { kubectl } from '../exercises/drills/commands.ts'
import { applicationDigest, causeDigest } from '../exercises/drills/digests.ts'
import { type Plan, planOfCode } from '../exercises/drills/plan.ts'
import { proveDrill, proveHealthyTwin, proveLateFixes, runCommand } from '../exercises/drills/proof.ts'
import { textOf } from '../exercises/drills/text.ts'
import { APPLICATIONS, LEVELS, type Level } from '../exercises/drills/topics.ts'
import { buildWorld } from '../exercises/drills/world.ts'

const HELP = `usage: node scripts/drills.ts [--cause ID | --topic TOPIC | --code CODE] [--seeds N] [--from N] [--level L] [FLAGS]
       node scripts/drills.ts [--cause ID | --topic TOPIC] --record

Proves drills. With --cause or --topic, each selected cause gets N drills; otherwise each seed draws one.
  --seeds N   the number of seeds (default 1)
  --from N    the first seed (default 1)
  --level L   1, 2 or 3 (default: 1 for selected causes, otherwise all in turn)
  --app NAME  only this application (default: all in turn)
  --late      at level 1, also prove the fixes after 40 minutes of searching
  --twin      also prove the healthy application of each drill
  --show      print what a learner sees, instead of proving
  --run LINE  print the output of this command in the broken cluster, instead of proving; repeatable
  --record    record the digests that are missing`

const { values } = parseArgs({
  options: {
    cause: { type: 'string' },
    topic: { type: 'string' },
    code: { type: 'string' },
    seeds: { type: 'string' },
    from: { type: 'string' },
    level: { type: 'string' },
    run: { type: 'string', multiple: true },
    app: { type: 'string' },
    late: { type: 'boolean' },
    twin: { type: 'boolean' },
    show: { type: 'boolean' },
    record: { type: 'boolean' },
    help: { type: 'boolean' },
  },
})

const isSelective = values.cause !== undefined || values.topic !== undefined

function fail(message: string): never {
  console.error(message)
  process.exit(2)
}

function countOf(name: 'seeds' | 'from' | 'level', max = 2 ** 31): number {
  const count = Number(values[name] ?? 1)
  return Number.isInteger(count) && count >= 1 && count <= max
    ? count
    : fail(`--${name}: must be an integer from 1 to ${max}`)
}

function selectedCauses(): readonly AnyCause[] {
  const causes = CAUSES.filter(({ id, topic }) => id === (values.cause ?? id) && topic === (values.topic ?? topic))
  return causes.length > 0
    ? causes
    : fail(`no cause matches. The causes are:\n${CAUSES.map(({ id }) => id).join('\n')}`)
}

function plansOf(seed: number): readonly Plan[] {
  if (values.app && !APPLICATIONS.some((name) => name === values.app))
    fail(`--app: must be one of ${APPLICATIONS.join(', ')}`)
  if (values.code !== undefined) {
    const plan = planOfCode(values.code)
    return typeof plan === 'string' ? fail(plan) : [plan]
  }
  const level = isSelective || values.level ? (countOf('level', 3) as Level) : LEVELS[seed % LEVELS.length]!
  const groups = isSelective ? selectedCauses().map((cause) => [cause]) : [ACTIVE_CAUSES]
  return groups.flatMap((first) => {
    const possible = [...new Set(first.flatMap(applicationsOf))].filter((name) => name === (values.app ?? name))
    const application = possible[seed % possible.length]
    if (!application) return []
    const plan = choosePlan({ seed, level, application }, first)
    if (!plan) console.log(`${first[0]!.id} does not occur at level ${level}`)
    return plan ?? []
  })
}

const titleOf = ({ code, app, incidents }: Plan): string =>
  `${code} seed ${app.seed}: ${incidents.map(({ cause }) => cause.id).join(' + ')} [${app.features.join(' ')}]`

function show(plan: Plan): void {
  const { page, briefing, oddities } = textOf(plan, 'en')
  let { world } = buildWorld(plan)
  const type = (line: string): void => {
    const [next, output] = runCommand(world, line)
    world = next
    console.log(`$ ${line}\n${output}`)
  }
  console.log(titleOf(plan))
  if (values.run) return values.run.forEach(type)
  console.log([page, observedDetail(plan, world).en, ...briefing, ''].join('\n'))
  const tests = briefing.join('\n').match(/(?<=`)kubectl [^`]+/g) ?? []
  for (const line of [...tests, kubectl(plan.app, 'get pods -o wide')]) type(line)
  for (const { text, diagnosis, fix } of plan.incidents) {
    console.log(`# ${[text.en.title, ...text.en.hints, text.en.explanation, text.en.prevention].join('\n# ')}`)
    for (const line of [...diagnosis.map(({ command }) => command), ...fix, 'sleep 60']) type(line)
  }
  for (const line of tests) type(line)
  console.log(oddities.join('\n'))
}

function prove(plan: Plan): boolean {
  const start = process.cpuUsage()
  const problems = [...(values.twin ? proveHealthyTwin(plan) : []), ...proveDrill(plan)]
  if (values.late && plan.level === 1) problems.push(...proveLateFixes(plan))
  const { user, system } = process.cpuUsage(start)
  console.log(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${titleOf(plan)} ${((user + system) / 1e6).toFixed(1)} s`)
  for (const problem of problems) console.log(`     ${problem}`)
  return problems.length === 0
}

function record(path: string, key: string, digest: string): void {
  const file = new URL(`../exercises/drills/${path}`, import.meta.url)
  const digests = { [key]: digest, ...(JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>) }
  writeFileSync(file, `${JSON.stringify(digests, Object.keys(digests).sort(), 2)}\n`)
  if (digests[key] === digest) return
  console.error(`${key} has changed. If it was never released, delete its line in ${path} and record again.`)
  process.exitCode = 1
}

if (values.help) console.log(HELP)
else if (values.record) {
  for (const name of APPLICATIONS) record('digests.json', name, applicationDigest(name))
  for (const cause of selectedCauses()) record(`causes/${cause.topic}/digests.json`, cause.id, causeDigest(cause))
} else {
  const results: boolean[] = []
  for (let at = 0; at < countOf('seeds'); at++)
    for (const plan of plansOf(countOf('from') + at))
      if (values.show || values.run) show(plan)
      else results.push(prove(plan))
  if (results.length > 0) console.log(`${results.filter(Boolean).length} of ${results.length} drills proved`)
  if (results.includes(false)) process.exitCode = 1
}
