/** `kubefold fetch` and `kubefold check` as a user runs them, on a Flux repository whose sources are mirrored to loopback. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { serve, temporaryFolder } from '../../cli/fetch/test-servers.ts'
import { runAction, SOUND_APP } from '../ci/runner.ts'
import {
  commit,
  environmentIn,
  git,
  gitBackend,
  packageChart,
  type Registry,
  run,
  startRegistry,
  writeFiles,
} from './programs.ts'

const COMMAND = join(import.meta.dirname, '../../cli/bin/kubefold.js')
const home = mkdtempSync(join(tmpdir(), 'kubefold-command-'))
let registry: Registry

const release = (name, version, replicas = 2) => `---
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: ${name}, namespace: default}
spec: {interval: 1h, url: "oci://charts.invalid/acme/web", ref: {semver: "${version}"}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ${name}, namespace: default}
spec:
  interval: 1h
  chartRef: {kind: OCIRepository, name: ${name}}
  values: {replicas: ${replicas}}
`

const PLATFORM = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: platform, namespace: default}
spec: {interval: 1h, url: "https://git.invalid/platform", ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: platform, namespace: default}
spec: {interval: 1h, prune: true, path: ./shared-apps, sourceRef: {kind: GitRepository, name: platform}}
`

const push = (version) =>
  run(home, 'helm', 'push', packageChart(home, version), `oci://${registry.host}/acme`, '--plain-http')

beforeAll(async () => {
  registry = await startRegistry(home, 'open')
  push('1.0.0')
})

afterAll(() => {
  registry?.stop()
  rmSync(home, { recursive: true })
})

function project(text) {
  const cwd = writeFiles(temporaryFolder(), { 'apps.yaml': text })
  const env = { ...environmentIn(home), KUBEFOLD_CACHE: join(cwd, 'cache') }
  const kubefold = (...args) =>
    new Promise((resolve) =>
      execFile(process.execPath, [COMMAND, ...args], { cwd, env }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, stdout, stderr }),
      ),
    )
  return { cwd, kubefold, mirror: `--mirror=charts.invalid=http://${registry.host}` }
}

test('sources that other sources name are fetched too, and later runs are offline', async () => {
  mkdirSync(join(home, 'platform'))
  git(join(home, 'platform'), 'init', '--initial-branch=main')
  commit(join(home, 'platform'), { 'shared-apps/web.yaml': release('shop', '1.0.x', -1) })
  const server = await serve(gitBackend(home))
  const { cwd, kubefold, mirror } = project(PLATFORM)
  const mirrors = [mirror, `--mirror=git.invalid=${server.url}`]
  expect((await kubefold('check', '.', '--static', '--json', ...mirrors)).stdout).toContain('not-fetched')
  expect([server.requests.length, existsSync(join(cwd, 'cache'))]).toEqual([0, false])

  const fetched = await kubefold('fetch', ...mirrors)
  expect(fetched).toMatchObject({ code: 0 })
  expect(fetched.stdout).toContain('downloaded oci://charts.invalid/acme/web (1.0.x) at 1.0.0\n')
  expect(fetched.stdout).toContain('2 remote sources: 2 downloaded.\n')
  server.server.close().closeAllConnections()
  const offline = await kubefold('check', '.', '--static')
  expect(offline).toMatchObject({ code: 1, stdout: expect.stringContaining('must be greater than or equal to 0') })

  push('1.0.1')
  const again = await kubefold('fetch', ...mirrors)
  expect(again.code).toBe(0)
  expect(again.stdout).toContain('(1.0.x) at 1.0.1\n')
  expect(again.stderr).toMatch(/^using the cached \w{12} of https:\/\/git\.invalid\/platform \(main\): .*ECONNREFUSED/m)
})

test('a version that does not exist is an error, in every thread and in later runs', async () => {
  const { kubefold, mirror } = project(release('good', '1.0.0') + release('bad', '9.x'))
  const online = await kubefold('check', '.', '--fetch', '--jobs=2', mirror)
  expect(online.stderr).toContain('2 remote sources: 1 downloaded, 1 not found.')
  expect(online).toMatchObject({ code: 1, stdout: expect.stringContaining('has no version that matches "9.x"') })
  expect((await kubefold('check', '.', '--static')).stdout).toContain('as of the last fetch')
})

test('shards read the cache, and merge needs the same one', async () => {
  const { cwd, kubefold, mirror } = project(release('web', '1.0.0'))
  await kubefold('fetch', '.', mirror)
  const shard = await kubefold('check', '.', '--static', '--shard=1/1')
  const file = join(writeFiles(temporaryFolder(), { 'shard.json': shard.stdout }), 'shard.json')
  expect(await kubefold('merge', file)).toMatchObject({ code: 0, stdout: expect.stringContaining('Passed') })
  rmSync(join(cwd, 'cache'), { recursive: true })
  expect(await kubefold('merge', file)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('is not in the cache as it was'),
  })
})

test('the Action fetches into a cache outside the workspace, and names its contents', () => {
  const { cwd, mirror } = project(release('web', '1.0.0', -1))
  const { status, log, context } = runAction(cwd, { fetch: true, args: `--static ${mirror}`, 'sarif-file': '' })
  expect([status, readdirSync(cwd)], log).toEqual([1, ['apps.yaml']])
  expect(log).toContain('must be greater than or equal to 0')
  expect(context.get('steps.check.outputs.cache-digest')).toMatch(/^\d+-\d+$/)
})

test("a remote base in a Check's manifests is fetched", async () => {
  const server = await serve((_, response) => response.end(SOUND_APP))
  const { cwd, kubefold } = project(`apiVersion: kubefold/v1
kind: Check
metadata: {name: web}
spec: {manifests: [app], runs: 1, expect: [{eventually: ready}]}
`)
  writeFiles(cwd, { 'app/kustomization.yaml': 'resources: [https://files.invalid/web.yaml]\n' })
  const result = await kubefold('check', 'apps.yaml', '--fetch', `--mirror=files.invalid=${server.url}`)
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining('1 remote source: 1 downloaded.') })
})
