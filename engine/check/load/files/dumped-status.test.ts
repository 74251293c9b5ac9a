import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { documentsOf } from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'

const DUMPED = { resourceVersion: '812' }
const STATUS = { phase: 'Terminating' }

test.each([
  ['a dump gets one note', DUMPED, STATUS, ['note status-ignored']],
  ['a dump without a status gets none', DUMPED, undefined, []],
  ['a dump with an empty status gets none', DUMPED, { conditions: [] }, []],
  ['a generated manifest gets none', { creationTimestamp: null }, STATUS, []],
])('%s', async (_, metadata, status, expected) => {
  const objects = ['shop', 'db'].map((name) => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, ...metadata },
    status,
  }))
  const report = await checkFiles({ 'dump.yaml': documentsOf(...objects) }, 'dump.yaml', '--static', '--no-assumptions')
  expect(allFindings(report).map(({ severity, rule }) => `${severity} ${rule}`)).toEqual(expected)
})
