import { expect, test } from 'vitest'
import '../parts/index.ts'
import { DEFAULT_CONFIG } from './model/applications/config.ts'
import { acceptOptionsOf, checkFlagsOf, revisionOptionsOf, scenariosToRun } from './options.ts'

const OPTIONS = { paths: ['.'], exclude: [], config: DEFAULT_CONFIG }

test.each([
  [{}, false, false],
  [{ exclude: ['a'] }, true, false],
  [{ namespace: 'shop' }, true, false],
  [{ paths: ['-'] }, true, false],
  [{ runs: 1 }, false, true],
  [{ stopAfter: 1 }, false, true],
  [{ searchesValues: true }, false, false],
  [{ searchesValues: true, runs: 1 }, true, true],
])('%j narrows the input: %s, and limits the runs: %s', (options, isNarrowed, limitsRuns) => {
  expect(acceptOptionsOf({ ...OPTIONS, ...options })).toMatchObject({
    isNarrowed,
    limitsRuns,
    hasBase: false,
    writesBaseline: false,
  })
})

test.each([
  [{}, false, true],
  [{ base: {} }, true, false],
  [{ skipsCiValues: true }, true, true],
  [{ allowsEmpty: true }, false, false],
])('%j skips CI values: %s, and falls back to test data: %s', (options, skipsCiValues, fallsBackToTestData) => {
  expect(revisionOptionsOf({ ...OPTIONS, ...options })).toMatchObject({ skipsCiValues, fallsBackToTestData })
})

test.each([
  [{}, ['drain']],
  [{ scenarios: ['rollout'] }, ['rollout']],
  [{ isStatic: true }, []],
])('with drain in the Config, %j runs the scenarios %j', (options, scenarios) => {
  expect(scenariosToRun(options, { scenarios: ['drain'] })).toEqual(scenarios)
})

test('Checks report progress, and link Secrets only on request', () => {
  const options = { linksSecrets: true, onProgress() {} }
  expect(checkFlagsOf({}, options)).toMatchObject(options)
  expect(checkFlagsOf({}, {}).linksSecrets).toBe(false)
})
