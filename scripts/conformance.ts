/**
 * `node scripts/conformance.ts`: runs the upstream Kubernetes conformance tests against `kubefold serve`. The e2e.test binary
 * is not included; set its path with --suite or the CONFORMANCE environment variable. Specs spend most of their time
 * waiting, so they are sharded across parallel processes. Specs that need a cluster to themselves run on further
 * clusters, one spec at a time on each.
 */
import { execFileSync, spawn } from 'node:child_process'
import { createWriteStream, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parse } from 'yaml'
import { EXIT, type ParsedArgs, parseFlags, type Subcommand, UsageError } from '../cli/arguments/command.ts'
import { helpText } from '../cli/help/text.ts'
import { KUBERNETES_MINOR, KUBERNETES_SERIES } from '../engine/std/kubernetes-version.ts'

const BINARY = 'e2e.test'

const MISSING = `The official conformance suite is not installed, so nothing was run.

It is Kubernetes' own e2e.test of v${KUBERNETES_SERIES}, which needs Go to build.
One of its specs fails on any cluster unless the binary knows its version:
  V=k8s.io/component-base/version
  go test -c -o e2e.test k8s.io/kubernetes/test/e2e \\
    -ldflags "-X $V.gitMajor=1 -X $V.gitMinor=${KUBERNETES_MINOR}"
Then pass its path: node scripts/conformance.ts --suite PATH, or CONFORMANCE=PATH.`

/** Accepts the path of the binary or of its directory. */
function findSuite(path: string | undefined): string | undefined {
  if (!path || !existsSync(path)) return undefined
  const binary = statSync(path).isDirectory() ? join(path, BINARY) : path
  return existsSync(binary) ? binary : undefined
}

const STARTUP_TIMEOUT_SECONDS = 120

interface RunningServer {
  readonly kubeconfig: string
  readonly stop: () => void
}

const isWritten = (path: string): boolean => existsSync(path) && readFileSync(path, 'utf8').endsWith('\n')

async function startServer(folder: string, args: ParsedArgs): Promise<RunningServer> {
  mkdirSync(folder, { recursive: true })
  const kubeconfig = join(folder, 'kubeconfig')
  const main = join(import.meta.dirname, '..', 'cli', 'main.ts')
  const cluster = ['--preset', args.text('preset')!, '--speed', args.text('speed')!]
  const argv = ['serve', '--port', '0', '--write-kubeconfig', kubeconfig, ...cluster]
  const server = spawn(process.execPath, [main, ...argv], { stdio: ['ignore', 'ignore', 'inherit'] })
  for (let waited = 0; !isWritten(kubeconfig); waited++) {
    if (server.exitCode !== null || waited > STARTUP_TIMEOUT_SECONDS * 10) {
      server.kill()
      throw new Error('kubefold serve did not start')
    }
    await sleep(100)
  }
  return { kubeconfig, stop: () => void server.kill() }
}

const MAX_LIST_BYTES = 64 * 1024 * 1024

/** Titles of all conformance specs, as the suite itself lists them. */
function listSpecs(suite: string): readonly string[] {
  const text = execFileSync(suite, ['--list-conformance-tests'], {
    encoding: 'utf8',
    maxBuffer: MAX_LIST_BYTES,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  return (parse(text) as readonly { readonly codename: string }[]).map(({ codename }) => codename)
}

function patternOf(args: ParsedArgs, flag: string): RegExp | undefined {
  const text = args.text(flag)
  try {
    return text === undefined ? undefined : new RegExp(text)
  } catch (error) {
    throw new UsageError(`--${flag}: ${(error as Error).message}`)
  }
}

function selectSpecs(suite: string, args: ParsedArgs): readonly string[] {
  const focus = patternOf(args, 'focus')
  const skip = patternOf(args, 'skip')
  const selected = listSpecs(suite).filter((title) => (!focus || focus.test(title)) && !skip?.test(title))
  if (selected.length === 0) throw new UsageError('no conformance spec matches --focus and --skip')
  return selected
}

/** Specs that need exclusive use of the cluster. */
const isSerial = (title: string): boolean => /\[(?:Serial|Disruptive)\]/.test(title)

const shard = (titles: readonly string[], count: number): readonly (readonly string[])[] =>
  Array.from({ length: count }, (_, part) => titles.filter((_title, at) => at % count === part)).filter(
    (part) => part.length > 0,
  )

export interface Result {
  readonly passed: number
  readonly failed: number
  readonly failures: readonly string[]
}

const ESCAPES = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, 'g')

/** Parses Ginkgo's final summary. */
export function parseSummary(output: string): Result | undefined {
  const text = output.replace(ESCAPES, '')
  const found = /(\d+) Passed \| (\d+) Failed/.exec(text)
  if (!found) return undefined
  const failures = [...text.matchAll(/^ {2}\[(?:FAIL|TIMEDOUT|PANICKED!?|INTERRUPTED)\] (.*)$/gm)]
  return { passed: Number(found[1]), failed: Number(found[2]), failures: failures.map(([, title]) => title!) }
}

const OUTPUT_TAIL_LENGTH = 200_000

const escapeRegExp = (title: string): string => title.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

interface Run {
  readonly suite: string
  readonly kubeconfig: string
  readonly folder: string
  readonly kubectl: string
}

function runSpecs({ suite, kubeconfig, folder, kubectl }: Run, titles: readonly string[]): Promise<Result> {
  mkdirSync(folder, { recursive: true })
  const argv = [
    ...['--kubeconfig', kubeconfig, '--provider', 'skeleton', '--report-dir', folder, '--disable-log-dump'],
    ...['--kubectl-path', kubectl, '-ginkgo.no-color', '-ginkgo.silence-skips', '-ginkgo.timeout', '8h'],
    ...['-ginkgo.focus', titles.map(escapeRegExp).join('|')],
  ]
  const child = spawn(suite, argv, { stdio: ['ignore', 'pipe', 'ignore'] })
  child.stdout.pipe(createWriteStream(join(folder, 'output.log')))
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => {
    output = (output + chunk.toString()).slice(-OUTPUT_TAIL_LENGTH)
  })
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', () => {
      const result = parseSummary(output)
      if (result) resolve(result)
      else reject(new Error(`the suite exited without a summary:\n${output.slice(-2000)}`))
    })
  })
}

const mergeResults = (results: readonly Result[]): Result => ({
  passed: results.reduce((sum, { passed }) => sum + passed, 0),
  failed: results.reduce((sum, { failed }) => sum + failed, 0),
  failures: results.flatMap(({ failures }) => failures).sort(),
})

type Options = Omit<Run, 'kubeconfig'>

/** Starts a cluster and runs the shards on it at the same time. */
async function runOnCluster(
  options: Options,
  shards: readonly (readonly string[])[],
  args: ParsedArgs,
  record: (result: Result) => void,
): Promise<void> {
  if (shards.length === 0) return
  const { kubeconfig, stop } = await startServer(options.folder, args)
  try {
    const runOf = (index: number) => ({ ...options, kubeconfig, folder: join(options.folder, String(index)) })
    await Promise.all(shards.map((titles, index) => runSpecs(runOf(index), titles).then(record)))
  } finally {
    stop()
  }
}

/** Chosen so that the serial specs end at about the same time as the others. */
const PROCESSES_PER_SERIAL_CLUSTER = 8

async function runAll(options: Options, titles: readonly string[], args: ParsedArgs): Promise<Result> {
  const parallel = args.number('parallel', { min: 1, max: MAX_PARALLEL })
  process.stderr.write(`${titles.length} specs, up to ${parallel} in parallel; some take ten minutes\n`)
  const results: Result[] = []
  const record = (result: Result) => {
    results.push(result)
    const { passed, failed } = mergeResults(results)
    process.stderr.write(`${passed + failed} of ${titles.length} specs have ended, ${failed} of them failed\n`)
  }
  const runIn = (name: string, part: readonly string[], count: number) =>
    runOnCluster({ ...options, folder: join(options.folder, name) }, shard(part, count), args, record)
  const shared = titles.filter((title) => !isSerial(title))
  const serial = shard(titles.filter(isSerial), Math.ceil(parallel / PROCESSES_PER_SERIAL_CLUSTER))
  await Promise.all([
    runIn('parallel', shared, parallel),
    ...serial.map((part, index) => runIn(`serial-${index}`, part, 1)),
  ])
  return mergeResults(results)
}

function report(result: Result, args: ParsedArgs): void {
  if (args.isSet('json')) return console.log(JSON.stringify(result))
  for (const title of result.failures) console.log(`failed: ${title}`)
  console.log(`${result.passed} passed, ${result.failed} failed`)
}

const MAX_PARALLEL = 64

async function run(args: ParsedArgs): Promise<number> {
  const suite = findSuite(args.text('suite') ?? process.env.CONFORMANCE)
  if (!suite) {
    console.error(MISSING)
    return EXIT.usage
  }
  const titles = selectSpecs(suite, args)
  const scratch = mkdtempSync(join(tmpdir(), 'kubefold-conformance-'))
  const logs = args.text('logs')
  if (logs !== undefined && existsSync(logs)) throw new UsageError(`--logs: ${logs} exists; name a new directory`)
  try {
    const result = await runAll({ suite, folder: logs ?? scratch, kubectl: args.text('kubectl')! }, titles, args)
    report(result, args)
    return result.failed > 0 ? EXIT.failed : EXIT.ok
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

const conformance: Subcommand = {
  name: 'conformance',
  usage: '[flags]',
  summary: 'Runs the official conformance suite of Kubernetes against `kubefold serve`.',
  flags: {
    suite: {
      value: 'PATH',
      help: 'Path of e2e.test or its directory. Defaults to the CONFORMANCE environment variable.',
    },
    focus: { value: 'REGEXP', help: 'Run only specs whose titles match, for example "sig-network".' },
    skip: { value: 'REGEXP', help: 'Titles of specs to leave out.' },
    parallel: { value: 'N', default: '24', help: 'Number of parallel test processes.' },
    kubectl: { value: 'PATH', default: 'kubectl', help: 'The kubectl that some specs call.' },
    preset: { value: 'NAME', default: 'six-nodes', help: 'The cluster to serve.' },
    speed: {
      value: 'X',
      default: '1',
      help: 'Simulated seconds per wall-clock second. Specs that compare timestamps with their own clock need 1.',
    },
    logs: { value: 'DIR', help: 'Write the output of each test process to this new directory, and keep it.' },
    json: { help: 'Print {"passed": N, "failed": N, "failures": […]}.' },
  },
  run,
}

if (import.meta.main) {
  try {
    const args = parseFlags(conformance, process.argv.slice(2))
    if (args.isSet('help'))
      console.log(helpText(conformance).replace('Usage: kubefold conformance', 'Usage: node scripts/conformance.ts'))
    else process.exitCode = await run(args)
  } catch (error) {
    console.error(error instanceof UsageError ? error.message : (error as Error).stack)
    process.exitCode = error instanceof UsageError ? EXIT.usage : EXIT.internal
  }
}
