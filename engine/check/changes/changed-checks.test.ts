import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { checkYaml, configMapYaml, HOLDS } from '../checks/fixtures.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { runChangedChecks } from './changed-checks.ts'

const checkOf = (fields = '', name = 'a') => checkYaml(`duration: 1s, manifests: [app], ${HOLDS}, ${fields}`, name)
const WARNS = checkOf('steps: [{run: date, target: unused}]')
const controllers = { names: ['descheduler', 'backup'], bundled: ['descheduler'], start: (world) => world }

function revision({ variables = {}, ...edits }) {
  const contents = { 'check.yaml': checkOf(), 'app/a.yaml': configMapYaml('a'), ...edits }
  const checkFiles = Object.entries(contents).map(([path, text]) => ({ path, text }))
  const environment = { config: { ...DEFAULT_CONFIG, variables }, existing: [], controllers }
  return {
    files: memoryFiles(contents),
    sources: { checkFiles },
    environment,
    flags: { environment, paths: ['.'], seed: 1, lints: { all: false } },
  }
}

const using = (controller: string) => ({ 'check.yaml': checkOf(`controllers: [${controller}]`) })
const READS_ITSELF = checkOf('steps: [{run: cat check.yaml}]')

test.each([
  ['an unrelated file changes', 0, 1, 0, {}, { 'other.yaml': '' }],
  ['the Check moves', 0, 1, 0, {}, { 'check.yaml': '', 'moved.yaml': checkOf() }],
  ['a manifest changes', 1, 0, 0, {}, { 'app/a.yaml': configMapYaml('b') }],
  ['a manifest is removed', 1, 0, 0, { 'app/b.yaml': configMapYaml('b') }, {}],
  ['a manifest is renamed', 1, 0, 0, { 'app/b.yaml': configMapYaml('b') }, { 'app/c.yaml': configMapYaml('b') }],
  ['a variable changes', 1, 0, 0, {}, { variables: { A: 'a' } }],
  ['another Check joins the file', 1, 1, 0, {}, { 'check.yaml': `${checkOf()}---\n${checkOf('', 'b')}` }],
  ['an object joins the file', 1, 0, 0, {}, { 'check.yaml': `${checkOf()}---\n${configMapYaml('b')}` }],
  ['only a comment changes', 0, 1, 0, { 'check.yaml': READS_ITSELF }, { 'check.yaml': `# new\n${READS_ITSELF}` }],
  ['two Checks share a name', 0, 2, 0, { 'other.yaml': WARNS }, { 'other.yaml': WARNS }],
  ['a changed Check has a finding', 1, 0, 1, {}, { 'check.yaml': WARNS }],
  ['a renamed Check has a finding', 1, 0, 0, { 'check.yaml': checkOf('', 'b') }, { 'check.yaml': WARNS }],
  ['the base lacks an input', 1, 0, 0, { 'check.yaml': checkOf().replace('[app]', '[none]') }, { 'check.yaml': WARNS }],
  ['a bundled controller runs', 0, 1, 0, using('descheduler'), using('descheduler')],
  ['a controller of the user runs', 1, 0, 0, using('backup'), using('backup')],
])('if %s, %i Checks run, %i are skipped and %i run in the base', (_, run, skip, repeat, before, after) => {
  const { checks, skipped, inBase } = runChangedChecks(revision(before), revision(after))
  expect([checks.length, skipped.length, inBase.length]).toEqual([run, skip, repeat])
})
