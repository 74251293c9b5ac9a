import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { runInNewContext } from 'node:vm'
import { build } from 'esbuild'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { PACKAGE_FILE } from '../../lessons/site/platform/package-file.ts'
import manifest from '../../package.json' with { type: 'json' }
import { sampleDump } from '../helpers/sample-dump.ts'
import { FRAGMENTS, PROGRAMS } from '../library-reference/examples.ts'
import { edited, savedText, stepsOf } from '../manual/steps.ts'
import { installedFiles, installPackage, kubefold, PROJECT, ROOT, run, succeed, withServer, write } from './consumer.ts'
import { checkExample, SOURCE_EXAMPLES } from './sources.ts'

/** The versions that the project itself uses. */
const TEST_TOOLS = (['vitest', 'vite', 'typescript', '@types/node'] as const).map(
  (name) => `${name}@${manifest.devDependencies[name]}`,
)

const deployment = (label: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: ${label} } }
    spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
`

const LIBRARY_USE = `import { cluster } from 'kubefold'

const { run, settle, get } = cluster({ nodes: 3 })
run('kubectl create deployment web --image=nginx --replicas=3')
settle()
export const name: string | undefined = get('deployments.apps', 'default/web')?.metadata.name
export const ready: string = run('kubectl get deployment web -o jsonpath={.status.readyReplicas}').out
export const explanation: string = run('kubectl explain pod.spec.nodeName').out

// @ts-expect-error The declarations must not degrade to any.
export const invalid = () => cluster({ seed: 'one' })
`

const LIBRARY_TEST = `import { expect, test } from 'vitest'
import { explanation, name, ready } from './use.js'

test('a Deployment becomes ready', () => expect([name, ready]).toEqual(['web', '3']))
test('kubectl explain has its texts', () => expect(explanation).toContain('NodeName indicates in which node'))
`

const LIBRARY_TYPES = `import { expectTypeOf } from 'vitest'
import { cluster, type KubernetesObject, type ObjectOf } from 'kubefold'

const { get, list } = cluster()
expectTypeOf(get('deployments.apps', 'web')!.status.readyReplicas).toEqualTypeOf<number | undefined>()
expectTypeOf(list('po')).toEqualTypeOf<ObjectOf<'Pod'>[]>()
expectTypeOf(get<{ spec: 1 }>('pods', 'a')).toEqualTypeOf<{ spec: 1 } | undefined>()
expectTypeOf(list('widgets')).toEqualTypeOf<KubernetesObject[]>()
expectTypeOf(get<any>('pods', 'a')).toBeAny()
`

const FAST_CHECK_3_TEST = `import fc from 'fast-check'
import { apiObjects, cluster, type Fault, faultPlans, faults, type PlanStep, verify } from 'kubefold'
import { expect, expectTypeOf, test } from 'vitest'

test('the arbitraries are those of version 3', () => {
  const base = cluster()
  const plans = faultPlans({ kinds: ['NodeCrash'] }).noBias()
  expectTypeOf(plans).toEqualTypeOf<fc.Arbitrary<PlanStep[]>>()
  expectTypeOf(fc.noShrink(faults())).toEqualTypeOf<fc.Arbitrary<Fault>>()
  const kinds = apiObjects(base, 'configmaps').map(({ kind }) => kind)
  expect(fc.sample(fc.record({ kind: kinds.noShrink() }), 1)).toEqual([{ kind: 'ConfigMap' }])
  const property = fc.property(plans, (plan) => void verify(base, { plan, expect: [{ always: 'nodes.size() > 0' }] }))
  fc.assert(property, { numRuns: 3, seed: 1 })
})
`

const FAST_CHECK_TEST = `import * as fc from 'fast-check'
import { apiObjects, cluster, type ExploreOptions, type Fault, faultPlans, faults, type PlanStep, verify } from 'kubefold'
import { expect, expectTypeOf, test } from 'vitest'

test('the arbitraries are those of the installed version', async () => {
  const base = cluster()
  const plans = fc.noBias(faultPlans({ kinds: ['NodeCrash'] }))
  expectTypeOf(plans).toEqualTypeOf<fc.Arbitrary<PlanStep[]>>()
  expectTypeOf<ExploreOptions['faults']>().toEqualTypeOf<fc.Arbitrary<Fault> | undefined>()
  expectTypeOf(faults()).toEqualTypeOf<fc.Arbitrary<Fault>>()
  const kind = apiObjects(base, 'configmaps').map(({ kind }) => kind)
  expect(await fc.sample(fc.record({ kind }), { numRuns: 1 })).toEqual([{ kind: 'ConfigMap' }])
  const property = fc.property(plans, (plan) => void verify(base, { plan, expect: [{ always: 'nodes.size() > 9' }] }))
  await expect(async () => fc.assert(property, { seed: 1 })).rejects.toThrow(/Counterexample: .*"after":0,.*"duration":0/)
})
`

const OPERATOR_TEST = `import { explore } from 'kubefold'
import { expect, test } from 'vitest'
import buggy from './buggy.mjs'
import fixed from './fixed.mjs'

test('explore finds the three bugs', () => {
  const found = explore(buggy).failures.map(({ plan, problems }) => plan.faults[0].type + ': ' + problems[0])
  expect(found).toContain('crash: Service default/orders is missing, but exists in the fault-free run')
  expect(found).toContain('staleCache: Job default/orders-init-* has 2 objects, but 1 in the fault-free run')
  expect(found).toContain('downtime: ConfigMap backups/default.orders exists, but not in the fault-free run')
})

test('the fixed operator passes', () => {
  const report = explore(fixed)
  expect(report.ok, report.text).toBe(true)
  expect(report.faults.filter(({ fired }) => fired > 0)).toHaveLength(8)
})
`

/** The command and the library each evaluate the bundle, so the invariant and the controller come from another instance of the engine. */
const OPERATOR_MODULE = `import { never } from 'kubefold'
import buggy from './buggy.mjs'

const invariants = [never('two Jobs exist', ({ list }) => list('jobs').length > 1)]
export default { ...buggy, invariants, faultTypes: ['staleCache'] }
`

let filesAfterInstall: Map<string, number>

beforeAll(() => {
  console.log(`Testing the package on Node ${succeed('node', ['--version']).trim()}`)
  installPackage()
  filesAfterInstall = installedFiles()
})

afterAll(() => rmSync(PROJECT, { recursive: true, force: true }))

describe('the installed package', () => {
  test('takes at most 63 MB and 25 packages', () => {
    const bytes = [...filesAfterInstall.values()].reduce((sum, size) => sum + size, 0)
    const packages = succeed('npm', ['ls', '--all', '--parseable']).trim().split('\n').length - 1
    console.log(`Installed: ${(bytes / 1e6).toFixed(1)} MB in ${packages} package(s)`)
    expect(bytes).toBeLessThanOrEqual(63e6)
    expect(packages).toBeLessThanOrEqual(25)
  })

  test('contains no recordings and no test data', () => {
    expect([...filesAfterInstall.keys()].filter((path) => /\.zip\.br$|testdata|known-differences/.test(path))).toEqual(
      [],
    )
  })

  test.each(['config', 'check', 'exploration'])('exports schemas/%s.json', (name) => {
    const path = succeed('node', ['-p', `require.resolve('kubefold/schemas/${name}.json')`]).trim()
    expect(path).toBe(join(PROJECT, `node_modules/kubefold/schemas/${name}.json`))
    expect(readFileSync(path, 'utf8')).toBe(
      JSON.stringify(JSON.parse(readFileSync(join(ROOT, `cli/schemas/${name}.json`), 'utf8'))),
    )
  })

  test('has the licence notices of bundled libraries', () => {
    const text = readFileSync(join(PROJECT, 'node_modules/kubefold/dist/THIRD-PARTY-LICENSES.txt'), 'utf8')
    for (const name of ['yaml', 'zod', 'ws', '@xterm/xterm']) expect(text).toMatch(new RegExp(`^${name} \\d`, 'm'))
  })
})

describe('the command', () => {
  test('--version prints the version of the package', () => {
    const version = succeed('node', ['-p', "require('kubefold/package.json').version"]).trim()
    expect(kubefold(['--version']).stdout).toContain(version)
  })

  test("exercise test finds the shop's files for a copy of a course exercise", () => {
    cpSync(join(ROOT, 'exercises/00-before-the-cluster/your-first-pod'), join(PROJECT, 'copied-exercise'), {
      recursive: true,
    })
    const { status, stdout, stderr } = kubefold(['exercise', 'test', 'copied-exercise'])
    expect(status, stdout + stderr).toBe(0)
  })

  test('check passes a valid Deployment and fails an invalid one', () => {
    write('valid.yaml', deployment('web'))
    write('invalid.yaml', deployment('other'))
    expect(kubefold(['check', 'valid.yaml']).status).toBe(0)
    expect(kubefold(['check', 'invalid.yaml'])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('does not match template'),
    })
  })

  test("README's Check finds the cause in the example that the package contains", () => {
    const installed = join(PROJECT, 'node_modules/kubefold')
    cpSync(join(installed, 'docs/examples/tea-shop/deploy'), join(PROJECT, 'readme/deploy'), { recursive: true })
    write('readme/release.yaml', savedText(readFileSync(join(installed, 'README.md'), 'utf8'), 'release.yaml'))
    expect(kubefold(['check', 'release.yaml'], '', join(PROJECT, 'readme'))).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/Cause at deploy\/web\.yaml.*preStop/),
    })
  })

  test('is also installed as the plugin that kubectl runs for `kubectl why`', () => {
    write('dump.json', sampleDump())
    expect(run(join(PROJECT, 'node_modules/.bin/kubectl-why'), ['--dump', 'dump.json'])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('registry.example/till:9'),
    })
  })

  test.each(SOURCE_EXAMPLES)('check reads $kind', (example) => {
    const { status, stdout, stderr } = checkExample(example)
    expect(status, stdout + stderr).toBe(example.exit ?? 0)
    const report: { objects: { object: string }[]; findings: { ruleName: string }[] } = JSON.parse(stdout)
    const configMaps = report.objects.flatMap(({ object }) => /^ConfigMap (.*)/.exec(object)?.[1] ?? [])
    expect(configMaps.sort()).toEqual(example.configMaps)
    expect(report.findings.map(({ ruleName }) => ruleName)).toEqual(example.rules ?? [])
  })

  test('shell runs kubectl explain with its texts', () => {
    expect(kubefold(['shell', '--preset', 'one-node'], 'kubectl explain pod.spec.nodeName')).toEqual({
      status: 0,
      stdout: expect.stringContaining('NodeName indicates in which node'),
      stderr: '',
    })
  })

  test('serve answers a client that uses its kubeconfig', async () => {
    const args = ['serve', '--port', '0', '--preset', 'one-node', '--write-kubeconfig', 'kubeconfig']
    await withServer(args, async (address) => {
      const { clusters, users } = parse(readFileSync(join(PROJECT, 'kubeconfig'), 'utf8'))
      const options = {
        ca: Buffer.from(clusters[0].cluster['certificate-authority-data'], 'base64'),
        cert: Buffer.from(users[0].user['client-certificate-data'], 'base64'),
        key: Buffer.from(users[0].user['client-key-data'], 'base64'),
      }
      const nodes = await new Promise((resolve, reject) =>
        get(`${address}/api/v1/nodes`, options, (response) => resolve(json(response))).on('error', reject),
      )
      expect(nodes).toMatchObject({ kind: 'NodeList', items: [{ metadata: { name: expect.any(String) } }] })
    })
  })

  test('course serves the pages, their scripts and the texts of kubectl explain', async () => {
    const exitCode = await withServer(['course', '--port', '0'], async (address) => {
      expect((await fetch(`${address}/%00`)).status).toBe(404)
      const page = await (await fetch(address)).text()
      const [script] = /\/_astro\/[^"]+\.js/.exec(page)!
      for (const path of [script, '/zh-cn/', '/descriptions.json.gz'])
        expect((await fetch(address + path)).status, path).toBe(200)
    })
    expect(exitCode).toBe(0)
  })

  test("course offers a package without the course, which the lesson's workflow installs", async () => {
    const cwd = join(PROJECT, 'my-app')
    write('my-app/deploy/web.yaml', deployment('web'))
    await withServer(['course', '--port', '0'], async (address) => {
      writeFileSync(join(cwd, PACKAGE_FILE), await (await fetch(`${address}/${PACKAGE_FILE}`)).bytes())
      expect(await (await fetch(`${address}/service-worker.js`)).text()).not.toContain(PACKAGE_FILE)
    })
    const lesson = readFileSync(join(ROOT, 'lessons/12-beyond/your-own-application/en.mdx'), 'utf8')
    const [install] = /npm install --global .*/.exec(lesson)!
    succeed('sh', ['-c', `${install} --offline --prefix ../global`], cwd)

    const command = join(PROJECT, 'global/bin/kubefold')
    expect(succeed(command, ['check', '.', '--static'], cwd)).toContain('Checked 1 object')
    expect(run(command, ['course'])).toMatchObject({ status: 2, stderr: expect.stringContaining('has no course') })
    const paths = readdirSync(join(PROJECT, 'global/lib/node_modules/kubefold'), { recursive: true })
    const fullPaths = readdirSync(join(PROJECT, 'node_modules/kubefold'), { recursive: true, encoding: 'utf8' })
    expect(paths.sort()).toEqual(fullPaths.filter((path) => !path.startsWith('dist/site')).sort())
  })

  test('writes nothing into node_modules', () => expect(installedFiles()).toEqual(filesAfterInstall))
})

const tool = (name: string, args: readonly string[]): string => succeed(join(PROJECT, 'node_modules/.bin', name), args)

function typeCheck(include: readonly string[], options: object): string {
  const compilerOptions = { strict: true, noEmit: true, target: 'es2022', module: 'nodenext', types: [], ...options }
  write('tsconfig.json', JSON.stringify({ compilerOptions, include }))
  return tool('tsc', [])
}

/** The examples of the library's reference. A program that declares no test becomes a test that passes if it does not throw. */
function writeReferenceExamples(): void {
  write('examples/fragments.ts', FRAGMENTS)
  for (const [index, { code }] of PROGRAMS.entries()) {
    write(`examples/${index}.ts`, `${code}\n`)
    const load = `import('./${index}.js')`
    const wrapper = `import { test } from 'vitest'\ntest('example ${index}', async () => void (await ${load}))\n`
    write(`examples/${index}.test.ts`, code.includes("from 'vitest'") ? `await ${load}\nexport {}\n` : wrapper)
  }
}

/** Leaves the files as the reader of the guide has them at its end, with the code in `guide/`. Returns the number of test files. */
function writeGuideExamples(): number {
  cpSync(join(PROJECT, 'node_modules/kubefold/docs/examples/tea-shop'), PROJECT, { recursive: true })
  const steps = stepsOf(readFileSync(join(ROOT, 'docs/library.md'), 'utf8')).filter((step) => step.kind !== 'command')
  for (const { kind, file, text } of steps) {
    const path = /\.(ts|mjs)$/.test(file) ? `guide/${file}` : file
    write(path, kind === 'save' ? text : edited(readFileSync(join(PROJECT, path), 'utf8'), text))
  }
  return steps.filter(({ kind, file }) => kind === 'save' && file.endsWith('.test.ts')).length
}

function runTests(folder: string, ...flags: readonly string[]): { readonly numPassedTests: number } {
  tool('vitest', ['run', '--dir', folder, '--testTimeout=120000', '--maxWorkers=2', ...flags, ...REPORT])
  return JSON.parse(readFileSync(join(PROJECT, 'report.json'), 'utf8'))
}

const REPORT = ['--reporter=default', '--reporter=json', '--outputFile=report.json']

/** The server runs in one instance of the engine, and the controller comes from the library's. */
const LIBRARY_LISTEN = `
import { request } from 'node:https'
import { cluster, defineController } from 'kubefold'

const reconcile = ({ name }) => void (name === 'shop' && console.log('reconciled'))
const { listen, advance } = cluster({ controllers: [defineController({ name: 'mine', for: 'secrets', reconcile })] })
const { kubeconfig, url, close } = await listen()
const [ca, cert, key] = [...kubeconfig.matchAll(/-data: (.*)/g)].map(([, data]) => Buffer.from(data, 'base64'))
const options = { ca, cert, key, method: 'POST', headers: { 'Content-Type': 'application/json' } }
await new Promise((resolve) =>
  request(url + '/api/v1/namespaces/default/secrets', options, resolve).end('{"metadata":{"name":"shop"}}'),
)
advance('1s')
await close()
`

describe('the library', () => {
  beforeAll(() => {
    succeed('npm', ['install', '--no-audit', '--no-fund', '--save-dev', ...TEST_TOOLS])
    write('library/use.ts', LIBRARY_USE)
    write('library/use.test.ts', LIBRARY_TEST)
  })

  test.each([
    ['nodenext', 'nodenext'],
    ['bundler', 'esnext'],
  ])('has self-contained declarations under %s resolution', (moduleResolution, module) => {
    const options = { moduleResolution, module, lib: ['es2022'], skipLibCheck: false, listFiles: true }
    const files = typeCheck(['library/use.ts'], options).trim().split('\n')
    expect(files.filter((path) => /node_modules\/(?!kubefold\/|@?typescript\/)/.test(path))).toEqual([])
  })

  test('types its results by resource', () => {
    write('typed/results.ts', LIBRARY_TYPES)
    expect(typeCheck(['typed'], { skipLibCheck: true })).toBe('')
  })

  test('works in a vitest test that compiles with --strict', () => {
    typeCheck(['library'], { skipLibCheck: true })
    expect(runTests('library').numPassedTests).toBe(2)
  })

  test('finds the bugs of the example operator, in a vitest test and with the command', () => {
    const example = join(PROJECT, 'node_modules/kubefold/docs/examples/database-operator')
    cpSync(example, join(PROJECT, 'operator'), { recursive: true })
    write('operator/operator.test.js', OPERATOR_TEST)
    write('operator/invariant.mjs', OPERATOR_MODULE)
    expect(runTests('operator').numPassedTests).toBe(2)
    expect(kubefold(['explore', 'operator/invariant.mjs'])).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('"two Jobs exist" is violated'),
    })
    write('operator/typed.ts', "import fixed from './fixed.mjs'\nexport default { ...fixed, maxRuns: 1 } as object\n")
    const { status, stderr } = kubefold(['explore', 'operator/typed.ts'])
    expect(status, stderr).toBe(0)
  })

  test('serves a cluster, with its controllers, to a client in the same process', () => {
    write('listen.mjs', LIBRARY_LISTEN)
    expect(succeed('node', ['listen.mjs']).trim()).toBe('reconciled')
  })

  test('works in a bundle for browsers, without the globals of Node', async () => {
    const { outputFiles, warnings } = await build({
      absWorkingDir: PROJECT,
      entryPoints: ['library/use.ts'],
      bundle: true,
      globalName: 'results',
      write: false,
    })
    const globals = { atob, btoa, structuredClone, TextDecoder, TextEncoder, URL, URLSearchParams }
    const { ready, explanation } = runInNewContext(`${outputFiles[0]!.text}; results`, globals)
    expect([warnings, ready]).toEqual([[], '3'])
    expect(explanation).toContain('NodeName indicates in which node')
  })

  test("tells a user's bundler not to follow the import of the server", () => {
    const loader = readFileSync(join(PROJECT, 'node_modules/kubefold/dist/cli/library.js'), 'utf8')
    expect(loader).toMatch(/import\(\s*\/\* @vite-ignore \*\/\s*\/\* webpackIgnore: true \*\//)
  })

  // These come last, because the declarations must be self-contained while fast-check is not installed.
  describe('with fast-check 5', () => {
    beforeAll(() => void succeed('npm', ['install', '--no-audit', '--no-fund', '--save-dev', 'fast-check@5.0.1']))

    test('compiles and runs the examples of the reference', () => {
      writeReferenceExamples()
      typeCheck(['examples'], { skipLibCheck: true, types: ['node'] })
      // Otherwise each of the many small examples would load and compile the library again.
      expect(runTests('examples', '--no-isolate').numPassedTests).toBeGreaterThanOrEqual(PROGRAMS.length)
    })

    test('compiles and runs the examples of the guide', () => {
      const count = writeGuideExamples()
      expect(count).toBeGreaterThan(0)
      typeCheck(['guide'], { skipLibCheck: true, types: ['node'] })
      expect(runTests('guide').numPassedTests).toBeGreaterThanOrEqual(count)
    })
  })

  test.each(['5.0.1', manifest.devDependencies['fast-check']])('compiles and shrinks with fast-check %s', (version) => {
    succeed('npm', ['install', '--no-audit', '--no-fund', '--save-dev', `fast-check@${version}`])
    write('arbitraries/arbitraries.test.ts', FAST_CHECK_TEST)
    typeCheck(['arbitraries'], { skipLibCheck: true, types: ['node'] })
    expect(runTests('arbitraries').numPassedTests).toBe(1)
  })

  test('compiles and runs with the oldest supported fast-check', () => {
    succeed('npm', ['install', '--no-audit', '--no-fund', '--save-dev', 'fast-check@3.20.0'])
    write('oldest/arbitraries.test.ts', FAST_CHECK_3_TEST)
    typeCheck(['oldest'], { skipLibCheck: true, types: ['node'] })
    expect(runTests('oldest').numPassedTests).toBe(1)
  })
})
