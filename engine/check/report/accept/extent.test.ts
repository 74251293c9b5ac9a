import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { aFinding, aReport } from '../../model/fixtures.ts'
import { runScopeOf } from './extent.ts'

const scope = (report, options) =>
  runScopeOf(memoryFiles({ 'apps/a.yaml': '' }, '/repo'), aReport(report), {
    config: DEFAULT_CONFIG,
    paths: [],
    lints: {},
    forbidsAssumptions: false,
    ...options,
  })

test.each([
  ['data-loss', {}, {}, false],
  ['data-loss', {}, { hasBase: true }, true],
  ['scenario-drain', { scenarios: ['rollout'] }, {}, false],
  ['scenario-drain', { scenarios: ['rollout', 'drain'] }, {}, true],
  ['check-broken', {}, {}, true],
  ['check-broken', { isStatic: true }, {}, false],
  ['check-broken', {}, { limitsRuns: true }, false],
  ['assumption', {}, {}, false],
  ['assumption', {}, { forbidsAssumptions: true }, true],
  ['not-ready', {}, {}, true],
  ['not-ready', { isStatic: true }, {}, false],
  ['invalid-yaml', { isStatic: true }, {}, true],
  ['one-node', {}, { lints: { 'one-node': true } }, true],
  ['one-node', {}, { lints: { 'one-node': false } }, false],
])('a rule was examined if the run had what it requires (case %#)', (rule, report, options, expected) => {
  expect(scope(report, options).hasExamined(rule)).toEqual(expected)
})

test.each([
  [{}, undefined, false],
  [{}, 'Deployment default/web', true],
  [{}, 'Deployment *', true],
  [{}, 'Pod *', false],
  [{ object: 'Pod a' }, 'Pod b', true],
  [{ severity: 'note' }, 'Pod b', true],
  [{ severity: 'note', gap: {} }, 'Pod b', false],
  [{ isInconclusive: true }, 'Pod b', false],
])('an incomplete run has examined only the objects that it lists (case %#)', (finding, object, expected) => {
  expect(scope({ findings: [aFinding(finding)] }).hasExamined('not-ready', object)).toEqual(expected)
})

test.each([
  [{ paths: ['-'] }, ['.'], true],
  [{ paths: ['apps'] }, ['apps', '.'], false],
  [{ paths: ['apps', 'db'] }, ['apps/a'], true],
  [{ isNarrowed: true }, ['.'], false],
])('a run covers what is below its paths (case %#)', (options, paths, expected) => {
  expect(scope({}, options).covers(paths)).toEqual(expected)
})

test.each([
  ['/repo', '.'],
  ['/repo/apps/a.yaml', 'apps/a.yaml'],
  ['/<remote>/chart/a.yaml', '<remote>/a.yaml'],
])('paths are relative to the repository (case %#)', (file, expected) => {
  expect(scope().pathOf(file)).toEqual(expected)
})
