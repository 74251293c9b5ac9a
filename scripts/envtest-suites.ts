/**
 * `node scripts/envtest-suites.ts`: runs controller-runtime's own test suites with the real etcd and kube-apiserver and with
 * `kubefold envtest`, and lists the specs that pass only with the real ones. It needs Go, which fetches the module.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { closeSync, cpSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import { EXIT, type ParsedArgs, parseFlags, type Subcommand, UsageError } from '../cli/arguments/command.ts'
import { helpText } from '../cli/help/text.ts'
import { KUBERNETES_SERIES } from '../engine/std/kubernetes-version.ts'

const MODULE = 'sigs.k8s.io/controller-runtime'

function realAssetsOf(args: ParsedArgs): string {
  const folder = args.text('real')
  if (!folder)
    throw new UsageError(
      `--real is required: the folder that \`setup-envtest use ${KUBERNETES_SERIES} -p path\` prints`,
    )
  const missing = ['etcd', 'kube-apiserver', 'kubectl'].find((name) => !existsSync(join(folder, name)))
  if (missing) throw new UsageError(`--real: "${folder}" does not contain ${missing}`)
  return resolve(folder)
}

function go(cwd: string, ...argv: readonly string[]): string {
  const { error, status, stdout } = spawnSync('go', argv, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  if (error) throw new UsageError(`cannot run Go: ${error.message}. Install it from https://go.dev/dl/`)
  if (status !== 0) throw new UsageError(`go ${argv.join(' ')} failed\n${stdout}`)
  return stdout
}

/** Go's module cache is read-only, so the suites run in a copy. */
function fetchModule(folder: string, version: string): string {
  const copy = join(folder, `controller-runtime@${version}`)
  if (existsSync(copy)) return copy
  const { Dir } = JSON.parse(go(folder, 'mod', 'download', '-json', `${MODULE}@${version}`)) as { readonly Dir: string }
  cpSync(Dir, copy, { recursive: true })
  execFileSync('chmod', ['-R', 'u+w', copy])
  return copy
}

interface SpecReport {
  readonly ContainerHierarchyTexts: readonly string[] | null
  readonly LeafNodeType: string
  readonly LeafNodeText: string
  readonly LeafNodeLocation: { readonly LineNumber: number }
  readonly State: string
}

/** Whether each spec that is not pending passed, by its title. */
type Results = ReadonlyMap<string, boolean>

function readReport(path: string): Results {
  const [{ SpecReports }] = JSON.parse(readFileSync(path, 'utf8')) as [{ readonly SpecReports: readonly SpecReport[] }]
  const results = new Map<string, boolean>()
  for (const spec of SpecReports.filter(({ LeafNodeType, State }) => LeafNodeType === 'It' && State !== 'pending')) {
    let title = [...(spec.ContainerHierarchyTexts ?? []), spec.LeafNodeText].join(' ')
    title += ` (line ${spec.LeafNodeLocation.LineNumber})`
    while (results.has(title)) title += ' again'
    results.set(title, spec.State === 'passed')
  }
  return results
}

interface Suite {
  readonly binary: string
  readonly cwd: string
  readonly real: string
}

/** Variables that would send a suite to another cluster or to other binaries. */
const OVERRIDES = /^(?:KUBECONFIG|USE_EXISTING_CLUSTER|KUBEFOLD_ENVTEST|TEST_ASSET_.*)$/

function runSuite({ binary, cwd, real }: Suite, label: string, assets: string): Results {
  const report = `${binary}.${label}.json`
  const log = `${binary}.${label}.log`
  const env = {
    KUBEBUILDER_CONTROLPLANE_START_TIMEOUT: '2m',
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OVERRIDES.test(name))),
    KUBEBUILDER_ASSETS: assets,
    PATH: `${real}${delimiter}${process.env.PATH}`,
  }
  rmSync(report, { force: true })
  const output = openSync(log, 'w')
  const argv = ['-ginkgo.no-color', '-ginkgo.seed=1', `-ginkgo.json-report=${report}`]
  spawnSync(binary, argv, { cwd, env, stdio: ['ignore', output, output] })
  closeSync(output)
  if (!existsSync(report)) throw new UsageError(`the suite ended without a report: see ${log}`)
  return readReport(report)
}

const passedCount = (results: Results): number => [...results.values()].filter(Boolean).length

/** Returns whether kubefold passes every spec that the real binaries pass. */
function compareSuite(name: string, suite: Suite, simulatedAssets: string): boolean {
  const real = runSuite(suite, 'real', suite.real)
  const simulated = runSuite(suite, 'kubefold', simulatedAssets)
  console.log(
    `${name}: of ${real.size} specs, ${passedCount(real)} pass with the real binaries, ${passedCount(simulated)} with kubefold`,
  )
  if (passedCount(real) === 0) throw new UsageError(`no spec passes with --real: see ${suite.binary}.real.log`)
  const missing = [...real].filter(([title, hasPassed]) => hasPassed && !simulated.get(title))
  for (const [title] of missing) console.log(`  fails only with kubefold: ${title}`)
  return missing.length === 0
}

function run(args: ParsedArgs): number {
  const real = realAssetsOf(args)
  const folder = resolve(args.text('work-dir') ?? mkdtempSync(join(tmpdir(), 'kubefold-envtest-')))
  mkdirSync(folder, { recursive: true })
  console.error(`Test binaries, logs and reports are kept in ${folder}`)
  const module = fetchModule(folder, args.text('version')!)
  const command = join(import.meta.dirname, '..', 'cli', 'bin', 'kubefold.js')
  const assets = join(folder, 'kubefold')
  execFileSync(process.execPath, [command, 'envtest', '--bin-dir', assets])
  const verdicts = args
    .text('suites')!
    .split(',')
    .map((name) => {
      const binary = join(folder, `${name.replaceAll('/', '-')}.test`)
      go(module, 'test', '-c', '-vet=off', '-o', binary, `./${name}`)
      return compareSuite(name, { binary, cwd: join(module, name), real }, assets)
    })
  return verdicts.every(Boolean) ? EXIT.ok : EXIT.failed
}

const suites: Subcommand = {
  name: 'envtest-suites',
  usage: '--real DIR [flags]',
  summary: "Runs controller-runtime's test suites with the real binaries and with kubefold, and compares the results.",
  flags: {
    real: { value: 'DIR', help: `A folder with the real etcd, kube-apiserver and kubectl of v${KUBERNETES_SERIES}.` },
    suites: {
      value: 'LIST',
      default: 'pkg/client,pkg/cache,pkg/manager,pkg/builder,pkg/envtest',
      help: 'The packages to test.',
    },
    version: { value: 'VERSION', default: 'v0.24.1', help: 'The version of controller-runtime.' },
    'work-dir': { value: 'DIR', help: 'Where to keep the module, logs and reports, instead of a temporary folder.' },
  },
  run,
}

try {
  const args = parseFlags(suites, process.argv.slice(2))
  if (args.isSet('help'))
    console.log(helpText(suites).replace('Usage: kubefold envtest-suites', 'Usage: node scripts/envtest-suites.ts'))
  else process.exitCode = run(args)
} catch (error) {
  console.error(error instanceof UsageError ? error.message : (error as Error).stack)
  process.exitCode = error instanceof UsageError ? EXIT.usage : EXIT.internal
}
