import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readCheckFile } from '#engine/check/checks/file/read-check.ts'
import { sourceOptionsOf } from '#engine/check/checks/playback/source.ts'
import { runCheck } from '#engine/check/checks/run-check.ts'
import { readManifests } from '#engine/check/load/files/read-manifests.ts'
import { deployment } from '../../../../tests/helpers/check-fixtures.ts'
import { loadDraft, saveDraft } from '../../features/workbench/drafts.ts'
import { looksLikeCheck, withAddedFiles } from './add-files.ts'
import { OWN_SOURCE, sourceOfExample } from './examples.ts'
import { TOPICS } from './questions.ts'

const ROOT = `${import.meta.dirname}/../../../..`
const EXAMPLES = globSync(['docs/examples/cookbook/*.yaml', 'tests/checks/*.yaml'], { cwd: ROOT })

test('every example belongs to one question', () => {
  const named = TOPICS.flatMap(({ questions }) => questions.flatMap((question) => question.slice(0, 2)))
  expect(named.sort()).toEqual(EXAMPLES.map((path) => basename(path, '.yaml')).sort())
})

test.each([...EXAMPLES, ...globSync('lessons/gallery/*/*.yaml', { cwd: ROOT })])(
  '%s has the same objects as two files',
  (path) => {
    const text = readFileSync(`${ROOT}/${path}`, 'utf8')
    const { manifest, inputsOf } = sourceOptionsOf(sourceOfExample({ text }))
    const { manifests } = inputsOf(readCheckFile(manifest.object).check)
    expect(manifests.map(({ object }) => object)).toEqual(
      readManifests(text, path)
        .manifests.slice(1)
        .map(({ object }) => object),
    )
  },
)

const SPREAD = `topologySpreadConstraints: [{
  maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}
}]`

test.each([
  [1, 'broken', ''],
  [3, 'undecided', ''],
  [3, 'held', SPREAD],
])('with %i replicas in a dropped file, the first Check is %s', (replicas, verdict, pod) => {
  const source = withAddedFiles(OWN_SOURCE, [
    { path: 'shop/web.yaml', text: deployment({ replicas, image: 'nginx:1.27', pod }) },
  ])
  expect(Object.keys(source.files)).toEqual(['check.yaml', 'shop/web.yaml'])
  const options = { ...sourceOptionsOf(source), isVerdictsOnly: true, scheduling: { endsAfterRequiredFaults: true } }
  expect(runCheck(options).expectations[0].verdict).toBe(verdict)
})

test('a dropped Check runs, and an edited file stays', () => {
  const edited = { ...OWN_SOURCE, files: { ...OWN_SOURCE.files, 'manifests.yaml': '# mine' } }
  expect(withAddedFiles(edited, [{ path: 'a.yaml', text: 'kind: Check' }])).toEqual({
    files: { 'manifests.yaml': '# mine', 'a.yaml': 'kind: Check' },
    path: 'a.yaml',
  })
})

test('a Check on one line is recognized, and a million empty lines do not block the page', () => {
  expect(looksLikeCheck('{"apiVersion":"kubefold/v1","kind":"Check"}')).toBe(true)
  expect(looksLikeCheck('\n'.repeat(1_000_000))).toBe(false)
})

test.each([{ titles: 'a' }, { titles: [{ en: 1 }] }, { nodeCount: 1e9 }])('files with %j are not opened', (fields) => {
  saveDraft('own', OWN_SOURCE)
  expect(loadDraft('own')).toEqual(OWN_SOURCE)
  saveDraft('own', { ...OWN_SOURCE, ...fields })
  expect(loadDraft('own')).toBeUndefined()
})

test('the Config of a dropped folder applies', () => {
  const dropped = ['shop/kubefold.yaml', 'shop/app/web.yaml'].map((path) => ({ path, text: '' }))
  expect(Object.keys(withAddedFiles(OWN_SOURCE, dropped).files)).toEqual([
    'check.yaml',
    'kubefold.yaml',
    'app/web.yaml',
  ])
})
