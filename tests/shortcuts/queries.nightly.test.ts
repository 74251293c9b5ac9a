/** Names the queries that are computed again after an edit. */
import '../../engine/parts/index.ts'
import { describe, expect, test } from 'vitest'
import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { startRecording } from '../../engine/check/queries/recording.ts'
import { beginRun, newQueryStore } from '../../engine/check/queries/store.ts'
import { reportJson } from '../../engine/check/report/results/json.ts'
import { checkSources } from '../../engine/check/run.ts'
import { lazyTable, withoutOptimizations } from '../../engine/std/cache.ts'
import { gitopsRepository, IMAGE_EDIT } from '../bench/gitops-repository.ts'
import { memoryCache } from '../helpers/memory-cache.ts'
import { checkWithCache } from './outlined-change.ts'

const FILES = gitopsRepository({ applications: 8, environments: 2, unusedHelpers: 2 })
const RELEASE = 'releases/env-0/service-1.yaml'
const replaced = (file, from, to) => ({ [file]: FILES[file].replace(from, to) })
const NEW_IMAGE = replaced(IMAGE_EDIT.file, IMAGE_EDIT.from, 'newTag: next')
const secret = (value) =>
  `{apiVersion: v1, kind: Secret, metadata: {name: other, namespace: vault}, stringData: {key: ${value}}}`

const open = (files) =>
  optionsOf(parseFlags(check, ['.', '--static']), {
    files,
    findConfig: () => files.stat('kubefold.yaml') && 'kubefold.yaml',
  })

/** The report without optimizations, for the files in a JSON text. Most tests begin with the same files. */
const referenceOf = lazyTable(async (json: string) => {
  const options = await open(memoryFiles(JSON.parse(json), '/repository'))
  const report = withoutOptimizations(() => checkSources(options.files, options))
  return reportJson(report, 0)
})

/** Returns a function that checks its files as `--watch` does after a save, and gives the queries that were computed. */
function watching() {
  const computed: string[] = []
  const queries = newQueryStore({
    loadsRepeatedly: true,
    onCompute: (name, subject) => computed.push(`${name} ${subject}`),
  })
  const cache = memoryCache()
  const save = async (contents) => {
    beginRun(queries)
    const files = memoryFiles(contents, '/repository')
    const opened = await open({ ...files, queries })
    const options = { ...opened, ...startRecording(opened, cache) }
    const report = checkSources(options.files, options)
    expect(reportJson(report, 0)).toEqual(await referenceOf(JSON.stringify(contents)))
    return computed.splice(0)
  }
  return { save, queries }
}

async function computedAfter(edits, files = FILES) {
  const { save } = watching()
  await save(files)
  return save({ ...files, ...edits })
}

const resultsAmong = (computed) => computed.filter((query) => query.startsWith('result '))

describe('after a save', () => {
  test('nothing is computed if nothing has changed', async () => {
    expect(await computedAfter({})).toEqual([])
  })

  test('a document only repeats the searches for files', async () => {
    expect(await computedAfter({ 'README.md': 'new' })).toEqual(['pipeline .', 'scan .'])
  })

  test('a new image builds its overlay, and checks it and its caller', async () => {
    expect(await computedAfter(NEW_IMAGE)).toMatchInlineSnapshot(`
      [
        "pipeline .",
        "scan .",
        "references apps/service-0/overlays/env-0",
        "kustomization apps/service-0/overlays/env-0",
        "build apps/service-0/overlays/env-0",
        "entry point clusters/env-0",
        "deployer Kustomization flux-system/service-0 of clusters/env-0",
        "result Kustomization flux-system/service-0 in clusters/env-0",
        "result HelmRelease team-0/service-1 in clusters/env-0",
      ]
    `)
  })

  test('a comment in a base builds its overlays, and checks only the applications whose lines may move', async () => {
    expect(
      await computedAfter(replaced('apps/service-2/base/budget.yaml', /$/, '# Reviewed.\n')),
    ).toMatchInlineSnapshot(`
      [
        "pipeline .",
        "scan .",
        "references apps/service-2/base",
        "kustomization apps/service-2/overlays/env-0",
        "build apps/service-2/overlays/env-0",
        "kustomization apps/service-2/overlays/env-1",
        "build apps/service-2/overlays/env-1",
        "entry point clusters/env-0",
        "deployer Kustomization flux-system/service-2 of clusters/env-0",
        "entry point clusters/env-1",
        "deployer Kustomization flux-system/service-2 of clusters/env-1",
        "result Kustomization flux-system/service-2 in clusters/env-0",
        "result Kustomization flux-system/service-2 in clusters/env-1",
      ]
    `)
  })

  test('a value renders one release, and does not read its chart again', async () => {
    expect(await computedAfter(replaced(RELEASE, 'replicas: 2', 'replicas: 5'))).toMatchInlineSnapshot(`
      [
        "scan .",
        "file releases/env-0/service-1.yaml",
        "entry point clusters/env-0",
        "deployer Kustomization flux-system/releases of clusters/env-0",
        "build releases/env-0",
        "deployer Kustomization flux-system/service-0 of clusters/env-0",
        "deployer Kustomization flux-system/service-2 of clusters/env-0",
        "deployer HelmRelease team-0/service-1 of clusters/env-0",
        "render team-0/service-1",
        "deployer HelmRelease team-0/service-3 of clusters/env-0",
        "result Kustomization flux-system/releases in clusters/env-0",
        "result Kustomization flux-system/service-2 in clusters/env-0",
        "result HelmRelease team-0/service-1 in clusters/env-0",
      ]
    `)
  })

  test('a new Secret is checked alone', async () => {
    expect(resultsAmong(await computedAfter({ 'vault/secret.yaml': secret('correct-horse-4711') }))).toEqual([
      'result vault',
    ])
  })

  test('a new Secret repeats a result in which something is masked', async () => {
    const invalid = `{apiVersion: v1, kind: ConfigMap, metadata: {name: web, labels: {word: 'correct horse 4711'}}}`
    const files = {
      'web/kustomization.yaml': 'resources: [a.yaml]',
      'web/a.yaml': invalid,
      'vault/kustomization.yaml': 'resources: [a.yaml]',
    }
    const { save } = watching()
    const withSecret = async (value) => resultsAmong(await save({ ...files, 'vault/a.yaml': secret(value) }))
    expect(await withSecret('correct horse 4711')).toEqual(['result vault', 'result web'])
    expect(await withSecret('battery-staple-42')).toEqual(['result vault', 'result web'])
    expect(await withSecret('battery-staple-43')).toEqual(['result vault'])
  })

  test('an error that rests on a guess is never reused', async () => {
    // The API group is unknown and has no dot, so the file may belong to another tool.
    const files = { ...FILES, 'guessed/web.yaml': '{apiVersion: app/v1, kind: Deployment, metadata: {name: web}}' }
    const foreign = '{apiVersion: tool/v1, kind: Settings, metadata: {name: web}}'
    expect(resultsAmong(await computedAfter({}, files))).toEqual([])
    expect(resultsAmong(await computedAfter({}, { ...files, 'guessed/tool.yaml': foreign }))).toEqual([
      'result guessed',
    ])
  })

  test('the Config reaches every entry point, but no build and no release', async () => {
    const config = 'apiVersion: kubefold/v1\nkind: Config\nvariables: {REGION: north}\n'
    const computed = await computedAfter({ 'kubefold.yaml': config })
    expect(computed).toEqual(expect.arrayContaining(['entry point clusters/env-0', 'entry point clusters/env-1']))
    expect(computed.filter((query) => /^(build |render team|chart charts)/.test(query))).toEqual([])
  })

  test('the store keeps the results of recent saves only', async () => {
    const { save, queries } = watching()
    const sizes = []
    for (let tag = 0; tag < 6; tag++) {
      await save({ ...FILES, ...replaced(IMAGE_EDIT.file, IMAGE_EDIT.from, `newTag: v${tag}`) })
      sizes.push([...queries.memos.values()].flat().length)
    }
    expect(new Set(sizes.slice(3)).size).toBe(1)
  })
})

describe('with a base', () => {
  const twice = (computed) => computed.filter((query, index) => computed.indexOf(query) < index)

  test('the base computes again only what reads the edit', async () => {
    const same = await checkWithCache(FILES, FILES, undefined, '--static', '--render-all')
    const edited = await checkWithCache(FILES, { ...FILES, ...NEW_IMAGE }, undefined, '--static', '--render-all')
    expect(twice(same.computed).filter((query) => !/^(render|build|references) /.test(query))).toEqual([])
    expect(edited.computed.slice(same.computed.length)).toMatchInlineSnapshot(`
      [
        "pipeline new",
        "scan new",
        "references new/apps/service-0/overlays/env-0",
        "kustomization new/apps/service-0/overlays/env-0",
        "build new/apps/service-0/overlays/env-0",
        "entry point new/clusters/env-0",
        "deployer Kustomization flux-system/service-0 of new/clusters/env-0",
        "change Kustomization flux-system/service-0 in new/clusters/env-0",
      ]
    `)
  })
})
