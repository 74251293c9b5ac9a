import { expect, onTestFinished, test } from 'vitest'
import { loadRevision } from '../../engine/check/load/revision.ts'
import { revisionOptionsOf } from '../../engine/check/options.ts'
import { withReadListener } from '../../engine/check/queries/reads.ts'
import { writeFiles } from '../../tests/remote/programs.ts'
import { parseFlags } from '../arguments/command.ts'
import { optionsOf, withDownloads, withFetched } from '../check/run-options.ts'
import { check } from '../subcommands/check.ts'
import { serve, temporaryFolder } from './test-servers.ts'
import '../../engine/parts/index.ts'

/** The results of a query that the current run has used. */
const memosOf = ({ memos, run }, name) =>
  [...memos]
    .flatMap(([title, all]) => (title.startsWith(`${name} `) ? all : []))
    .filter((memo) => memo.lastUsedInRun === run)

const configMap = (name, value = 'local') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: {value: ${value}}\n`

const FILES = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
  'chart/templates/a.yaml': configMap('rendered'),
  'local/kustomization.yaml': 'resources: [a.yaml]\n',
  'local/a.yaml': configMap('built'),
  'remote/kustomization.yaml': 'resources: ["https://files.example.com/a.yaml"]\n',
}

/** The data of each ConfigMap. It is the identical object only if it was not rendered again. */
function loadedData(options) {
  const manifests = loadRevision(options.files, revisionOptionsOf(options)).applications.flatMap((one) => one.manifests)
  return Object.fromEntries(manifests.map(({ object }) => [object.metadata.name, object.data]))
}

async function open(...flags) {
  const earlierFolder = process.cwd()
  process.chdir(writeFiles(temporaryFolder(), FILES))
  onTestFinished(() => process.chdir(earlierFolder))
  const args = parseFlags(check, ['.', '--cache', temporaryFolder(), ...flags])
  return { args, options: await optionsOf(args) }
}

test('after a round of --fetch, only what reads a download is rendered again', async () => {
  let value = 'first'
  const { url } = await serve((_, response) => response.end(configMap('fetched', value)))
  const { args, options } = await open('--fetch', '--mirror', `https://files.example.com=${url}`)
  const before = loadedData(options)
  expect(Object.keys(before).sort()).toEqual(['built', 'rendered'])
  const after = loadedData(await withFetched(args, options))
  expect(after.fetched).toEqual({ value: 'first' })
  expect(after.built).toBe(before.built)
  expect(after.rendered).toBe(before.rendered)
  value = 'later'
  expect(loadedData(await withFetched(args, options)).fetched).toEqual({ value: 'later' })
})

test('after --fetch, the check has only its own results, and they read its files', async () => {
  const { url } = await serve((_, response) => response.end(configMap('fetched')))
  const { args, options } = await open('--fetch', '--mirror', `https://files.example.com=${url}`)
  const fetched = await withDownloads(args, options)
  const read = []
  loadedData({ ...fetched, files: withReadListener(fetched.files, ({ path }) => read.push(path)) })
  const memos = memosOf(fetched.files.queries, 'kustomization')
  expect(memos.map(({ key }) => key.own.path).sort()).toEqual(['local', 'remote'])
  read.length = 0
  for (const { inputs } of memos) inputs.files.read('local/a.yaml')
  expect(read).toEqual(['local/a.yaml', 'local/a.yaml'])
})

test('the loads of --fetch-images share a build only while its files are the same', async () => {
  const { args, options } = await open('--fetch-images')
  const before = loadedData(options)
  expect(loadedData(options).built).toBe(before.built)
  writeFiles('.', { 'local/a.yaml': configMap('built', 'other') })
  // A tree reads each file once, so only a new tree with the same store sees the edit.
  const files = { ...(await optionsOf(args)).files, queries: options.files.queries }
  expect(loadedData({ ...options, files }).built).toEqual({ value: 'other' })
})
