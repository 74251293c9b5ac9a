import { expect, test } from 'vitest'
import { outputsOf } from '../../../tests/helpers/report-outputs.ts'

const withCheck = (spec) => ({
  'app/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n',
  'app/check.yaml': `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: c}\nspec: {${spec}}\n`,
})

const READY = 'expect: [{eventually: ready}]'
const VALID = withCheck(`manifests: [a.yaml], ${READY}`)
const UNKNOWN_FUNCTION = withCheck(`expect: [{always: "failedRequest('a') == 0"}]`)
const MISSING_PATH = withCheck(`manifests: [b.yaml], ${READY}`)

const findingsOf = async (...revisions) => (await outputsOf(...revisions)).report.findings

test('--static accepts a valid Check', async () => {
  expect(await findingsOf(VALID)).toEqual([])
})

test.each([
  [UNKNOWN_FUNCTION, "'failedRequest'"],
  [withCheck(`step: [], ${READY}`), 'step'],
  [withCheck(`steps: [{image: web, startup: 1s}], ${READY}`), 'web'],
  [withCheck(`manifests: [{chart: a.yaml}], ${READY}`), 'is not a chart'],
  [withCheck(`manifests: [generated.yaml, {chart: a.yaml}], ${READY}`), 'is not a chart'],
])('--static reports an invalid Check: %#', async (files, text) => {
  expect(await findingsOf(files)).toMatchObject([{ rule: 'invalid-check', message: expect.stringContaining(text) }])
})

test.each([
  [MISSING_PATH, 'there is no file or folder "app/b.yaml"'],
  [withCheck(`manifests: [{chart: .}], ${READY}`), 'is not a chart'],
  [withCheck(`manifests: [a.yaml], steps: [{run: kubectl apply -f dist/b.yaml}], ${READY}`), 'dist/b.yaml'],
])('--static notes a file that may be generated later, and goes on: %#', async (files, text) => {
  expect(await findingsOf({ ...files, 'app/other.yaml': UNKNOWN_FUNCTION['app/check.yaml'] })).toMatchObject([
    { rule: 'check-not-run', severity: 'note', message: expect.stringContaining(text) },
    { rule: 'invalid-check' },
  ])
})

test('with a base, only a new mistake is reported', async () => {
  expect(await findingsOf(UNKNOWN_FUNCTION, VALID)).toMatchObject([{ rule: 'invalid-check' }])
  expect(await findingsOf(UNKNOWN_FUNCTION, MISSING_PATH)).toMatchObject([{ rule: 'invalid-check' }])
  expect(await findingsOf(UNKNOWN_FUNCTION, UNKNOWN_FUNCTION)).toEqual([])
})
