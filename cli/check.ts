/**
 * `kubefold check`: applies manifests in a simulated cluster, lets it run, and says what was refused, what never became ready, and why.
 */
import { typeLine } from '../engine/check/begin.ts'
import { findLints } from '../engine/check/lints/find.ts'
import type { Choice } from '../engine/check/lints/lints.ts'
import { applyManifests } from '../engine/check/manifests/apply.ts'
import { type Finding, placeText } from '../engine/check/manifests/finding.ts'
import { type Manifest, type ReadFile, readManifests } from '../engine/check/manifests/manifest.ts'
import { isCheck, MAX_RUNS } from '../engine/check/spec/check-file.ts'
import { runChecksWith, tableText } from '../engine/check/spec/each.ts'
import { describeFault, FAULT_KINDS } from '../engine/check/spec/faults.ts'
import { isUnreached } from '../engine/check/spec/result.ts'
import { linesFor } from '../engine/check/trials/beginning.ts'
import { verdictFindings } from '../engine/check/trials/plain.ts'
import { beginHistory, type History } from '../engine/cluster/history.ts'
import { ADD_ONS } from '../engine/cluster/presets/add-ons.ts'
import { newCluster, nodes } from '../engine/cluster/presets/cluster.ts'
import { settle } from '../engine/cluster/run.ts'
import { parseDuration } from '../engine/std/duration.ts'
import { type Millis, minutes } from '../engine/std/time.ts'
import { PAGE_FLAG, seedOf, WORLD_FLAGS } from './begin.ts'
import { runChecks } from './check/checks.ts'
import { manifestFiles } from './check/files.ts'
import { choiceOf, listOfLints, withoutLinted } from './check/lints.ts'
import { type Report, reportJson, reportText } from './check/report.ts'
import { annotations, reportFiles, writeReports } from './check/report-files.ts'
import { settleApplied } from './check/settle.ts'
import { columns, EXIT, type Given, type Subcommand, UsageProblem } from './command.ts'

const MOST_NODES = 5000

function timeoutOf(given: Given): Millis {
  const text = given.text('timeout') ?? ''
  const time = parseDuration(text)
  if (typeof time === 'number' && time > 0) return time
  throw new UsageProblem(`--timeout wants a time like 90s or 15m, not "${text}"`)
}

function exitCode({ findings, verdicts, checks }: Report, given: Given): number {
  const unready = verdicts.filter((verdict) => verdict.is === 'not ready')
  const errors = findings.filter(({ severity }) => severity === 'error').length
  const worst = given.isOn('strict') ? findings.some(({ severity }) => severity === 'warning') : false
  const undecided = unready.filter(({ why }) => !why().isStuck).length
  if (errors > undecided || worst) return EXIT.found
  const isOpen = undecided > 0 || checks.some(({ expectations }) => expectations.some(isUnreached))
  return isOpen && !given.isOn('allow-inconclusive') ? EXIT.inconclusive : EXIT.good
}

/** The cluster in which manifests are tried. */
function clusterFor(given: Given, count: number, manifests: readonly Manifest[]): History {
  const bare = settle(newCluster({ seed: seedOf(given), machines: nodes(count), files: ADD_ONS }), minutes(5))
  const made = linesFor(manifests).reduce(typeLine, bare)
  return beginHistory('', seedOf(given), settle(made, made.now + minutes(5)))
}

type Taken = Pick<Report, 'nodes' | 'applied' | 'verdicts' | 'after' | 'findings'>

/** Whether the cluster takes the manifests, and all of them get ready. */
function applyAll(given: Given, manifests: readonly Manifest[], choice: Choice): Taken {
  const [count, limit] = [given.number('nodes', { least: 1, most: MOST_NODES }), timeoutOf(given)]
  if (manifests.length === 0) return { nodes: count, applied: [], verdicts: [], after: 0, findings: [] }
  const { history, applied, findings } = applyManifests(clusterFor(given, count, manifests), manifests)
  const { world, verdicts, after } = settleApplied(history.world, applied, limit)
  const unready = applied.flatMap((one, index) => verdictFindings(one, verdicts[index]!))
  const lints = findLints({ world, applied }, [choice])
  return { nodes: count, applied, verdicts, after, findings: [...findings, ...unready, ...lints] }
}

/** What is wrong with a manifest is found again by the check that needs it. */
const told = (findings: readonly Finding[]): readonly Finding[] => [
  ...new Map(findings.map((one) => [`${placeText(one.place)} ${one.message}`, one])).values(),
]

const runsOf = (given: Given): number | undefined =>
  given.text('runs') === undefined ? undefined : given.number('runs', { least: 1, most: MAX_RUNS })

/** Manifests that stand beside a check are its own: it brings them into a cluster of theirs. */
const plainManifests = (read: readonly ReadFile[]): readonly Manifest[] =>
  read.flatMap(({ manifests }) => (manifests.some(({ object }) => isCheck(object)) ? [] : manifests))

/** Every check with every one of other files, in place of the manifests that it speaks of. */
function tryWithEach(given: Given, names: readonly string[]): number {
  const [runs, checks] = [runsOf(given), manifestFiles(given.args)]
  const how = { seed: seedOf(given), ...(runs !== undefined && { runs }) }
  const rows = manifestFiles(names).map(
    (other) => [other.path, checks.flatMap((file) => runChecksWith(file, other, how))] as const,
  )
  process.stdout.write(tableText(rows))
  if (rows.some(([, fates]) => fates.some(({ is }) => is === 'broken'))) return EXIT.found
  return rows.every(([, fates]) => fates.every(({ is }) => is === 'held')) ? EXIT.good : EXIT.inconclusive
}

async function run(given: Given): Promise<number> {
  if (given.isOn('list-lints')) {
    console.log(listOfLints())
    return EXIT.good
  }
  if (given.args.length === 0) throw new UsageProblem('name the files or folders whose manifests are to be checked')
  if (given.text('each')) return tryWithEach(given, given.text('each')!.split(','))
  const [seed, runs, page, lints] = [seedOf(given), runsOf(given), given.text('page')!, choiceOf(given)]
  const reports = reportFiles(given.text('report'))
  const files = manifestFiles(given.args)
  const read = files.map(({ path, text }) => readManifests(text, path))
  const taken = applyAll(given, plainManifests(read), lints)
  const checks = await runChecks(files, { seed, runs, page, lints })
  const report: Report = {
    ...taken,
    files: files.length,
    seed,
    limit: timeoutOf(given),
    checks,
    findings: told([
      ...read.flatMap(({ findings }) => findings),
      ...withoutLinted(taken.findings, checks),
      ...checks.flatMap(({ findings }) => findings),
    ]),
  }
  const code = exitCode(report, given)
  writeReports(reports, report, code)
  console.log(given.isOn('json') ? JSON.stringify(reportJson(report, code), null, 2) : reportText(report))
  if (process.env.GITHUB_ACTIONS === 'true' && !given.isOn('json')) console.log(annotations(report).join('\n'))
  return code
}

export const check: Subcommand = {
  name: 'check',
  usage: 'DIR… [flags]',
  about:
    'Applies manifests in a simulated cluster and says what is refused, what never becomes ready, and why; and searches for what breaks the expectations of checks.',
  details: `Files are named, or found in folders by their ending (.yaml, .yml, .json). Containers run small programs that stand for the
public images; an image that is not known here cannot be pulled, as in life. Claims that name no class get a directory of a node.

A document of kind Check says what must be true of the other documents of its file, or of the manifests that it names:

  apiVersion: kubefold/v1
  kind: Check
  metadata: {name: web-survives}
  spec:
    steps:                                    # what somebody does, once everything is ready
    - {after: 10s, run: kubectl set image deployment/web nginx=nginx:1.28}
    faults: {kinds: [NodeCrash, PodDeletion]} # what may go wrong: it is searched when, and on whom
    expect:                                   # expressions in CEL about pods, deployments, services, …
    - always: pods.labelled('app=web').ready().size() >= 2
      because: two are enough for the night
    - eventually: ready                       # when all is mended: all of the manifests
      within: 5m

Expectations are always, never, sometimes, eventually (within, lasting), and when … then (within). There are also
ready(object), answers('web:80') and reaches('app=client', 'web:80'). Faults:

${columns(FAULT_KINDS.map((kind) => [kind, describeFault(kind)]))}

Lints find what a cluster takes and people regret: a budget that lets no drain end, a port on which nobody listens. Where it can be tried,
it was tried in this cluster. --list-lints names them. A check says for its manifests which are looked for, and an object which it ignores:

  lints: {images: on, latest-tag: off}        # in the spec of a check
  ignore.kubefold/host-path: it reads logs    # among the annotations of an object, with the reason

Exit codes:
  0  every object was taken and became ready, and every expectation held
  1  something was refused or never became ready, or an expectation was broken
  2  the command line is wrong, or a file cannot be read
  3  kubefold failed
  4  only undecided: something was not ready in time, and nothing says why; or no run gave an expectation an occasion`,
  flags: {
    nodes: { value: 'N', default: '3', help: 'How many nodes the cluster has, each with 2 CPUs and 4 GiB.' },
    seed: WORLD_FLAGS.seed,
    timeout: { value: 'TIME', default: '15m', help: "How long to wait, in the cluster's time." },
    runs: { value: 'N', help: 'How many runs of each check, instead of what it says.' },
    each: {
      value: 'FILES',
      help: 'Try the checks with each of these files, or those in folders, in place of their own manifests.',
    },
    report: {
      value: 'FILES',
      help: 'Also write reports, separated by commas: .sarif, .xml (JUnit), .md or .json, by their ending.',
    },
    page: PAGE_FLAG,
    lint: { value: 'NAMES', help: 'Lints and groups of them to look for, or not: all,latest-tag=off.' },
    'list-lints': {
      help: 'Say what lints there are; a star marks those that are looked for unless you say otherwise.',
    },
    strict: { help: 'Warnings are findings, too.' },
    'allow-inconclusive': { help: 'What is undecided is good enough.' },
    json: { help: 'Print one JSON object.' },
  },
  takes: Number.POSITIVE_INFINITY,
  run,
}
