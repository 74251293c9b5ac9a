import { expect, test } from 'vitest'
import { readManifests } from '../../load/files/read-manifests.ts'
import { OPERATION_NAMES } from '../../model/risks/risk-operations.ts'
import type { TableCell, TableRow } from '../../model/risks/risk-report.ts'
import { untestedFindings } from './untested.ts'

const { manifests } = readManifests(
  '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}\n---\n{apiVersion: v1, kind: Service, metadata: {name: web}}',
  'app.yaml',
)
const OPEN: TableCell = { verdict: 'not-tested', reason: 'it did not start' }

function tableWith(cells: Partial<TableRow['cells']>): readonly TableRow[] {
  const open = Object.fromEntries(OPERATION_NAMES.map((operation) => [operation, OPEN])) as TableRow['cells']
  return [{ workload: 'Deployment default/web', name: 'web', cells: { ...open, ...cells } }]
}

test('a workload needs one tested operation', () => {
  const messages = (table: readonly TableRow[]) => untestedFindings(manifests, table).map(({ message }) => message)
  expect(messages([])).toEqual(['no experiment tested it: it was not deployed'])
  expect(messages(tableWith({ rollout: { ...OPEN, reason: 'rare' } }))).toEqual([
    'no experiment tested it: it did not start',
  ])
  expect(messages(tableWith({ rollout: { ...OPEN, verdict: 'harmed' } }))).toEqual([])
  expect(messages(tableWith({ rollout: { ...OPEN, wasUnharmed: true } }))).toEqual([])
})

test.each([
  ['survived', OPEN, 1],
  ['survived', { ...OPEN, experiment: 0 }, 1],
  ['survived', { ...OPEN, verdict: 'harmed' }, 0],
  ['survived', { ...OPEN, wasUnharmed: true }, 0],
  ['harmed', OPEN, 1],
  ['harmed', { ...OPEN, experiment: 0 }, 0],
  ['not-tested', OPEN, 0],
] as const)('a cell that was %s and is %j gives %i findings', (before, drain, count) => {
  const table = tableWith({ drain, rollout: { ...OPEN, verdict: 'survived' } })
  expect(
    untestedFindings(manifests, table, (_, operation) => (operation === 'drain' ? before : undefined)),
  ).toHaveLength(count)
})

test.each([
  ['Job', '{}', undefined, 0],
  ['CronJob', '{}', undefined, 0],
  ['Deployment', '{replicas: 0}', undefined, 0],
  ['Deployment', '{replicas: 1}', undefined, 1],
  ['Deployment', '{replicas: 0}', 'survived', 1],
  ['Deployment', '{replicas: 0}', 'harmed', 1],
] as const)(
  'an untested %s with the spec %s, whose verdict in the base is %s, gives %i findings',
  (kind, spec, before, count) => {
    const group = kind === 'Deployment' ? 'apps' : 'batch'
    const idle = readManifests(
      `{apiVersion: ${group}/v1, kind: ${kind}, metadata: {name: web}, spec: ${spec}}`,
      'app.yaml',
    )
    const table = [{ ...tableWith({})[0]!, workload: `${kind} default/web` }]
    expect(untestedFindings(idle.manifests, table, () => before)).toHaveLength(count)
  },
)
