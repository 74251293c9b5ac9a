import {
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { openEntries } from './entries.ts'
import { recentEntries } from './recent-entries.ts'
import '../../engine/parts/index.ts'
import { application } from '../../engine/check/load/argocd/fixtures.ts'
import { folderWith, repositoryWithChange, runBash } from '../../tests/ci/runner.ts'
import { deployment } from '../../tests/helpers/check-fixtures.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { check } from '../subcommands/check.ts'

const BROKEN = deployment({ replicas: -1 })

const TWO_APPLICATIONS = {
  'a/kustomization.yaml': 'resources: [web.yaml]\n',
  'a/web.yaml': BROKEN,
  'b/kustomization.yaml': 'resources: [web.yaml]\n',
  'b/web.yaml': deployment({ replicas: 2 }),
}

const entriesIn = (cache: string): string[] => {
  const folder = join(cache, 'results-v1')
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : []
}

/** Expects the same output as without the cache. Returns how many results were stored: one for each application, and one for the run. */
async function storedBy(cache: string, ...args: string[]): Promise<number> {
  const contents = (): string[] => entriesIn(cache).map((file) => readFileSync(file, 'hex'))
  const before = contents()
  const argv = [...args, '--static', '--jobs=1', `--cache=${cache}`]
  expect(await runCommand(check, ...argv)).toEqual(await runCommand(check, ...argv, '--no-cache'))
  return contents().filter((entry) => !before.includes(entry)).length / 2
}

test('only what an edit can affect is checked again', async () => {
  const root = folderWith(TWO_APPLICATIONS)
  const cache = folderWith({})
  const afterWriting = (path: string, text: string): Promise<number> => {
    writeFileSync(join(root, path), text)
    return storedBy(cache, root)
  }
  expect(await storedBy(cache, root)).toBe(3)
  expect(await storedBy(cache, root)).toBe(0)
  expect(await storedBy(cache, root, '--json')).toBe(1)
  expect(await storedBy(cache, root, '--lint=all')).toBe(3)
  expect(await afterWriting('b/web.yaml', deployment({ replicas: 3 }))).toBe(2)
  expect(await afterWriting('a/web.yaml', `# This moves the finding.\n${BROKEN}`)).toBe(2)
  expect(await afterWriting('kubefold.yaml', 'apiVersion: kubefold/v1\nkind: Config\nlints: {all: true}\n')).toBe(3)
  // The result of the other application is masked again, and need not be computed for that.
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: Hunter2Hunter2}\n'
  expect(await afterWriting('b/web.yaml', secret)).toBe(2)
})

test('moved lines, new files and deleted files are noticed', async () => {
  const root = folderWith({ 'web.yaml': BROKEN })
  const cache = folderWith({})
  await storedBy(cache, root)
  writeFileSync(join(root, 'web.yaml'), BROKEN.replace('\nspec:', '\n\nspec:'))
  expect(await storedBy(cache, root)).toBe(2)
  writeFileSync(join(root, 'new.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Bad}\n')
  expect(await storedBy(cache, root)).toBe(2)
  rmSync(join(root, 'web.yaml'))
  expect(await storedBy(cache, root)).toBe(2)
})

test('a change is reused until its base moves', async () => {
  const root = repositoryWithChange()
  const cache = folderWith({})
  expect(await storedBy(cache, root, '--base=HEAD')).toBe(2)
  expect(await storedBy(cache, root, '--base=HEAD')).toBe(0)
  runBash('git -c user.name=test -c user.email=test@example.com commit -qam next', root)
  // No application has changed, so only the run is stored.
  expect(await storedBy(cache, root, '--base=HEAD')).toBe(1)
  writeFileSync(join(root, 'deploy/web.yaml'), BROKEN)
  expect(await storedBy(cache, root, '--base=HEAD')).toBe(2)
})

test('damaged entries are replaced', async () => {
  const root = folderWith(TWO_APPLICATIONS)
  const cache = folderWith({})
  await storedBy(cache, root)
  for (const file of entriesIn(cache)) writeFileSync(file, readFileSync(file).subarray(0, -1))
  expect(await storedBy(cache, root)).toBe(3)
})

test.each(['--no-cache', '--link-secrets', '--time=1m'])('%s stores nothing', async (flag) => {
  const cache = folderWith({})
  await runCommand(check, folderWith(TWO_APPLICATIONS), '--static', '--jobs=1', `--cache=${cache}`, flag)
  expect(entriesIn(cache)).toEqual([])
})

test('a folder in the input, a link to one, and one that cannot be created are not used', async () => {
  const root = folderWith(TWO_APPLICATIONS)
  const outside = folderWith({ file: '' })
  symlinkSync(root, join(outside, 'link'))
  for (const cache of [join(root, 'cache'), join(outside, 'link'), join(outside, 'file')])
    expect(await storedBy(cache, root)).toBe(0)
})

test('the least recently used entries are evicted, and no other files', () => {
  const folder = folderWith({ notes: '' })
  const store = openEntries(folder, 20_000)
  store.set('used', 1)
  store.set('unused', 2)
  for (const name of readdirSync(folder)) utimesSync(join(folder, name), 1, 1)
  store.get('used')
  store.evict()
  expect([store.get('used'), store.get('unused'), existsSync(join(folder, 'notes'))]).toEqual([1, undefined, true])
})

test('--watch keeps an entry in memory until a run does not use it', () => {
  const storeForRun = recentEntries()
  const nextRun = () => storeForRun(openEntries(folderWith({})))
  nextRun().set('key', 1)
  expect([nextRun().get('key'), nextRun().get('key')]).toEqual([1, 1])
  nextRun()
  expect(nextRun().get('key')).toBeUndefined()
})

test('--watch keeps the data of an entry, and no getter that refers to its run', () => {
  const storeForRun = recentEntries()
  const nextRun = () => storeForRun(openEntries(folderWith({})))
  const object = {
    get place() {
      return 'web.yaml'
    },
  }
  nextRun().set('key', [object])
  expect(Object.getOwnPropertyDescriptor(nextRun().get('key')[0], 'place')).toMatchObject({ value: 'web.yaml' })
})

test('a folder that its group may write to is not used', async () => {
  const cache = folderWith({ 'results-v1/notes': '' })
  chmodSync(join(cache, 'results-v1'), 0o770)
  expect(await storedBy(cache, folderWith(TWO_APPLICATIONS))).toBe(0)
})

const widgetCrd = (type: string): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: ${type}}}}}}]
`

test.each(['v1', 'v2'])('a CRD that moves is noticed by a resource of %s', async (version) => {
  const kustomization = (folder: string, text: string) => ({
    [`${folder}/kustomization.yaml`]: 'resources: [object.yaml]\n',
    [`${folder}/object.yaml`]: text,
  })
  const root = folderWith({
    ...kustomization('a', widgetCrd('integer')),
    ...kustomization('b', widgetCrd('boolean')),
    ...kustomization('c/web', `{apiVersion: example.com/${version}, kind: Widget, metadata: {name: web}, size: big}`),
  })
  const cache = folderWith({})
  await storedBy(cache, root, '--json')
  renameSync(join(root, 'b'), join(root, 'c/crds'))
  expect(await storedBy(cache, root, '--json')).toBe(3)
})

test("Argo CD's settings count, although they are outside the environment", async () => {
  const configMap = (name: string, data = ''): string =>
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {${data}}}`
  const shared = {
    'argocd/web.yaml': application('web', 'path: apps/web'),
    'apps/web/settings.yaml': configMap('web'),
    'install/kustomization.yaml': 'resources: [settings.yaml]\n',
    'install/settings.yaml': configMap('argocd-cm'),
  }
  const old = folderWith({ ...shared, 'apps/web/web.yaml': deployment() })
  const root = folderWith(shared)
  const cache = folderWith({})
  await storedBy(cache, root, `--base=${old}`)
  const byLabel = configMap('argocd-cm', 'application.resourceTrackingMethod: label')
  for (const folder of [old, root]) writeFileSync(join(folder, 'install/settings.yaml'), byLabel)
  expect(await storedBy(cache, root, `--base=${old}`)).toBe(2)
})
