/**
 * Runs every subcommand that writes or judges with a closed pipe, a full disk, a read-only folder and Ctrl-C. No failure may exit with 0,
 * print a stack trace, or damage a file.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { GROUPS } from '../../cli/command-line.ts'
import { tableOf } from '../../cli/subcommands/help.ts'
import { deployment, service } from '../helpers/check-fixtures.ts'
import { samplePod } from '../helpers/sample-dump.ts'
import { BUILT, type Conditions, type Outcome, runInSandbox, type Tree } from './sandbox.ts'

interface Use {
  readonly line: string
  /** The exit code when nothing is in its way. */
  readonly exit: number
  readonly writes?: true
  /** It prints nothing on standard output. */
  readonly isSilent?: true
  /** It runs until a signal, which is its regular end. */
  readonly isServer?: true
}

const USES: readonly Use[] = [
  { line: 'check app.yaml --static --report old.json', exit: 1, writes: true },
  { line: 'check app.yaml --static --write-baseline baseline.json', exit: 0, writes: true },
  { line: 'check fixable.yaml --scenarios rollout --fix --allow-dirty', exit: 0, writes: true },
  { line: 'risks fixable.yaml --fix --allow-dirty --jobs 1', exit: 0, writes: true },
  { line: 'risks good.yaml --fail-on outage', exit: 1 },
  { line: 'risks good.yaml --jobs 1 --report old.json,new.md', exit: 0, writes: true },
  { line: 'risks good.yaml --jobs 1 --save saved', exit: 0, writes: true },
  { line: 'init configured --force', exit: 0, writes: true },
  { line: 'init plain', exit: 0, writes: true },
  { line: 'init plain --check', exit: 0, writes: true },
  { line: 'render good.yaml --output new/folder', exit: 0, writes: true, isSilent: true },
  { line: 'why --dump dump.json', exit: 1 },
  { line: 'fetch remote --cache cache --mirror manifests.example=MIRROR', exit: 0, writes: true },
  { line: 'snapshot good.yaml --context prod -o old.json', exit: 4, writes: true, isSilent: true },
  { line: 'merge shard.json --report old.json', exit: 1, writes: true },
  { line: 'explore --runs 1', exit: 0 },
  { line: 'explore operator.mjs', exit: 1 },
  { line: 'serve --api-only --port 0 --write-kubeconfig kubeconfig', exit: 0, writes: true, isServer: true },
  { line: 'serve --api-only --port 0 --data data --write-kubeconfig /dev/null', exit: 0, writes: true, isServer: true },
  { line: 'ctl snapshot old.json', exit: 0, writes: true },
  { line: 'envtest --bin-dir bin', exit: 0, writes: true },
  { line: 'shell script.sh --preset one-node', exit: 1 },
  { line: 'drill 11-qcno', exit: 1 },
  { line: 'exercise new lesson', exit: 0, writes: true },
  { line: 'exercise test unsolved --seeds 1', exit: 1 },
  { line: 'grade submissions --csv old.json', exit: 1, writes: true },
]

const NEITHER_WRITE_NOR_JUDGE = ['completion', 'course', 'explain', 'help', 'version']

const manifests = (configMap: string): string => `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        envFrom: [{configMapRef: {name: ${configMap}}}]
`

const PROBED = 'ports: [{containerPort: 80}], readinessProbe: {tcpSocket: {port: 80}}'

/** A crash between its two writes leaves the second Secret missing. */
const OPERATOR = `const secret = (name) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: 'default' } })
function reconcile({ name }, { client }) {
  if (name !== 'settings' || client.get('secrets', { name: 'first', namespace: 'default' })) return
  client.create(secret('first'))
  client.create(secret('second'))
}
export default {
  controllers: [{ name: 'secrets', for: 'configmaps', reconcile }],
  cluster: { nodes: 1 },
  steps: { create: (cluster) => cluster.run('kubectl create configmap settings') },
}
`

const EXERCISE = `id: unsolved
world: {nodes: 1}
tasks:
  create: {check: {object: {resource: configmaps, name: settings}}}
`

const files: Record<string, string> = {
  'app.yaml': manifests('setings'),
  'good.yaml': manifests('settings'),
  'fixable.yaml': `${deployment({ replicas: 1, container: PROBED })}---\n${service()}`,
  'plain/app.yaml': manifests('settings'),
  'configured/app.yaml': manifests('settings'),
  'configured/kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\n',
  'remote/kustomization.yaml': 'resources: [https://manifests.example/app.yaml]\n',
  'cache/sources-v1/earlier': 'an earlier download\n',
  'data/earlier': 'a file that keeps the folder in place\n',
  'old.json': 'an earlier result\n',
  'baseline.json': '{"kubefoldBaseline": 1, "findings": []}\n',
  kubeconfig: 'apiVersion: v1\nkind: Config\n',
  'dump.json': JSON.stringify(samplePod('till')),
  'script.sh': 'echo a\nfalse\n',
  'operator.mjs': OPERATOR,
  'unsolved/exercise.yaml': EXERCISE,
  'unsolved/en.mdx': '---\ntitle: Unsolved\ntasks: {create: Create the ConfigMap settings.}\n---\n',
  'unsolved/solution.sh': 'kubectl create configmap other\n',
  'submissions/ada.json': '{"kubefoldSubmission": 1, "name": "Ada", "sessions": []}',
  'submissions/cut-off.json': '{',
}

/** A cluster that tells its version, and denies everything else. */
const KUBECTL = `#!/bin/sh
case "$*" in
  config*) ;;
  */version*) echo '{"gitVersion": "v1.36.3"}' ;;
  *) echo 'Error from server (Forbidden): no' >&2; exit 1 ;;
esac
`

const home = mkdtempSync(join(tmpdir(), 'kubefold-failures-'))
const env = {
  PATH: `${home}:${process.env.PATH}`,
  KUBECONFIG: join(home, 'kubeconfig'),
  KUBEFOLD_CACHE: join(home, 'cache'),
}
const mirror = createServer((_request, response) => response.end(manifests('settings')))
let stopCluster = (): void => {}

beforeAll(async () => {
  // This entry point first rebuilds the command if a source has changed.
  execFileSync(process.execPath, [fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url)), 'version'])
  writeFileSync(join(home, 'kubectl'), KUBECTL, { mode: 0o755 })
  await once(mirror.listen(0, '127.0.0.1'), 'listening')
  const shard = await runInSandbox('check app.yaml --static --shard 1/1', files, { shell: '"$@" > shard.json' })
  files['shard.json'] = shard.after['shard.json']!
  const argv = [BUILT, 'serve', '--api-only', '--port', '0', '--write-kubeconfig', env.KUBECONFIG]
  const cluster = spawn(process.execPath, argv)
  stopCluster = () => void cluster.kill()
  await once(cluster.stdout, 'data')
})

afterAll(() => {
  stopCluster()
  mirror.close()
  rmSync(home, { recursive: true })
})

async function run(line: string, conditions: Conditions): Promise<Outcome> {
  const address = `http://127.0.0.1:${(mirror.address() as AddressInfo).port}`
  const outcome = await runInSandbox(line.replace('MIRROR', address), files, { ...conditions, env })
  expect(outcome.stderr).not.toMatch(/^\s+at |internal error/m)
  return outcome
}

/** Contents differ between runs in keys and times, so a file counts as whole if it has as many lines as after an undisturbed run. */
const shapeOf = (tree: Tree) => Object.entries(tree).map(([name, text]) => [name, text?.split('\n').length])

test('every subcommand is tested here, or neither writes nor judges', () => {
  const tested = new Set(USES.map(({ line }) => line.split(' ')[0]))
  expect([...tested, ...NEITHER_WRITE_NOR_JUDGE].sort()).toEqual(Object.keys(tableOf(GROUPS)).sort())
})

describe.each(USES)('$line', ({ line, exit, writes, isSilent, isServer }) => {
  test('keeps its exit code with closed pipes, and leaves whole files after Ctrl-C', async () => {
    const finished = await run(line, { closesPipes: true, signal: isServer && 'stop' })
    expect(finished.exit).toBe(exit)
    expect(JSON.stringify(finished.after) !== JSON.stringify(finished.before)).toBe(writes === true)
    const interrupted = await run(line, { signal: 'interrupt' })
    expect(interrupted.exit, interrupted.stderr).toBe(isServer ? 0 : 130)
    expect([shapeOf(finished.before), shapeOf(finished.after)]).toContainEqual(shapeOf(interrupted.after))
  })

  if (!isSilent)
    test('reports a full disk on standard output', async () => {
      const full = await run(line, { shell: 'exec "$@" > /dev/full' })
      expect(full.stderr).toMatch(/^kubefold: cannot write to standard output: ENOSPC.*\n$/m)
      expect(full.exit).toBe(2)
    })

  if (writes)
    test.each<[string, Conditions, RegExp]>([
      ['on a full disk', { shell: 'ulimit -f 0; exec "$@"' }, /EFBIG/],
      ['in a read-only folder', { readOnly: 'all' }, /EACCES/],
    ])('changes nothing %s', async (_name, conditions, cause) => {
      const failed = await run(line, conditions)
      expect(failed.stderr).toMatch(cause)
      expect(failed.exit).toBe(2)
      expect(failed.after).toEqual(failed.before)
    })
})

const RENDER = 'render good.yaml'
const REPORT = 'check app.yaml --static --report old.json'
const BASELINE = 'check app.yaml --static --write-baseline /dev/stdout'

test('output that fits only in part is an error', async () => {
  const { exit, stderr } = await run(RENDER, { shell: 'head -c 500 /dev/zero > out; ulimit -f 1; exec "$@" >> out' })
  expect([exit, stderr]).toEqual([2, expect.stringContaining('cannot write to standard output: EFBIG')])
})

test('a writable file in a read-only folder is written, and a read-only file is not', async () => {
  expect((await run(REPORT, { readOnly: 'folders' })).after['old.json']).toContain('"outcome"')
  const refused = await run('init configured --force', { readOnly: 'files' })
  expect([refused.exit, refused.after]).toEqual([2, refused.before])
})

test.each([
  ['check fixable.yaml --scenarios rollout', /^\s*\+ .*Nothing was written\. .*EACCES/ms],
  ['check fixable.yaml --scenarios rollout --json', /"refusal": "The files cannot be written: .*EACCES/],
  ['risks fixable.yaml --jobs 1', /No file was changed\. .*EACCES.*^\+ /ms],
])('%s --fix prints its report if the file is read-only', async (line, report) => {
  const { exit, stdout, stderr } = await run(`${line} --fix --allow-dirty`, { readOnly: 'files' })
  expect([exit, stdout]).toEqual([2, expect.stringMatching(report)])
  expect(stderr).not.toContain('--help')
})

test.each(['check app.yaml --static', 'risks good.yaml --jobs 1'])('%s writes all reports or none', async (line) => {
  const failed = await run(`${line} --report old.json,app.yaml/new.md`, {})
  expect([failed.exit, failed.after]).toEqual([2, failed.before])
})

test('init --check leaves no Check if it cannot write the Config', async () => {
  const shell = 'chmod u+w plain; mkdir plain/checks; chmod u-w plain; exec "$@"'
  const failed = await run('init plain --check', { readOnly: 'folders', shell })
  expect([failed.exit, failed.after]).toEqual([2, { ...failed.before, 'plain/checks': null }])
})

test('/dev/stdout can be named if it is redirected to a file', async () => {
  const { after } = await run(BASELINE, { shell: '{ "$@"; echo last; } > out' })
  expect(after.out).toMatch(/^\{\s*"kubefoldBaseline".*Passed.*\nlast\n$/s)
})

test('a result that /dev/stderr cannot take is an error', async () => {
  const line = 'check good.yaml --static --write-baseline /dev/stderr'
  expect((await run(line, { shell: 'exec "$@" 2> /dev/full' })).exit).toBe(2)
})

test('--watch ends when the reader of its output closes the pipe', async () => {
  expect((await run('check app.yaml --static --watch', { closesPipes: true })).exit).toBe(141)
})
