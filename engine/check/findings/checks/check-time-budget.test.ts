import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { checkYaml, HOLDS } from '../../checks/fixtures.ts'
import { allFindings } from '../../report/results/findings.ts'

async function notesOf(spec: string, ...flags: readonly string[]) {
  const report = await checkFiles(
    { 'check.yaml': checkYaml(`duration: 1s, ${spec}`) },
    'check.yaml',
    '--time=1h',
    ...flags,
  )
  return allFindings(report).filter(({ rule }) => rule === 'check-time-budget')
}

const FAULTS = `faults: {kinds: [DnsOutage]}, ${HOLDS}`

test.each([
  [['--runs=1'], /^1 run was /, '--runs 1 --stop-after 1'],
  [['--runs=9', '--stop-after=5'], /^5 runs were /, '--runs 9 --stop-after 5'],
])('with %j, the note gives the flags that repeat the runs', async (flags, message, repeat) => {
  expect(await notesOf(FAULTS, ...flags)).toMatchObject([
    {
      cause: { type: 'check-runs' },
      message: expect.stringMatching(message),
      because: [expect.stringContaining(repeat)],
    },
  ])
})

test.each([HOLDS, 'expect: [{always: "false"}]'])('the time did not matter to a Check with {%s}', async (spec) => {
  expect(await notesOf(spec)).toEqual([])
})

test('the runs of a search of values are repeated with --runs alone', async () => {
  const chart = {
    'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0',
    'web/values.yaml': 'debug: false',
    'web/templates/map.yaml':
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "{{ .Values.debug }}"}}',
  }
  const report = await checkFiles(chart, 'web', '--static', '--search-values', '--time=1h', '--runs=2')
  expect(allFindings(report).filter(({ rule }) => rule === 'check-time-budget')).toMatchObject([
    { cause: { type: 'values-search-runs' }, because: [expect.stringMatching(/--runs \d$/)] },
  ])
})
