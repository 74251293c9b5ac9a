/** A snapshot of every released format keeps its facts. That of format 1 was taken from a v1.36.3 control plane, and that of format 2 from v1.34.3. That of format 3 is from `kubefold serve`. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

const SNAPSHOT = fixture('snapshot-1.json')

const checkWith = (snapshot: string, input = 'snapshot-1-input.yaml') =>
  check({
    files: {
      'app.yaml': fixture(input),
      'cluster.json': snapshot,
      'kubefold.yaml': 'cluster: {snapshot: cluster.json}',
    },
  })

test('a snapshot of format 1', () => {
  const report = checkWith(SNAPSHOT)
  expect(report).toMatchObject({
    exit: 1,
    base: { type: 'cluster' },
    applications: [{ change: { status: 'changed' } }],
  })
  expect(JSON.stringify(report.findings)).toContain('requested: requests.cpu=40m, used: requests.cpu=70m')
})

test('a snapshot of format 2', () => {
  const findings = JSON.stringify(checkWith(fixture('snapshot-2.json'), 'snapshot-2-input.yaml').findings)
  expect(findings).toContain('30080 is already allocated to Service others/holder')
  expect(findings).toContain('needs the host port 8080')
  expect(findings).toContain('namespace leaving is being terminated')
})

test('a snapshot of format 3 has the finalizers, which an older one takes from the manifests', () => {
  const changesWith = (snapshot: string) => JSON.stringify(checkWith(snapshot, 'snapshot-3-input.yaml').applications)
  const snapshot = fixture('snapshot-3.json')
  expect(changesWith(snapshot)).toContain('example.com/new')
  expect(changesWith(snapshot.replace('"format": 3', '"format": 2'))).not.toContain('example.com/new')
})

test('format 1 does not show who has an address, which is a gap', () => {
  const coverage = JSON.stringify(checkWith(SNAPSHOT, 'snapshot-2-input.yaml').coverage.leftOut)
  for (const list of ['the Service list"', 'the Pod list"']) expect(coverage).toContain(list)
})

test.each([
  ['"format": 1', '"format": 4', 'a newer kubefold wrote it'],
  ['"kubefold/v1"', '"kubefold/v2"', 'a newer kubefold wrote it'],
  ['"kind": "Snapshot"', '"kind": "List"', 'it is not a JSON document of the kind Snapshot'],
  ['"acceptsPods":true', '"acceptsPods":1', 'the field "nodes[0].acceptsPods" is not valid'],
  ['{', '', 'it is not a JSON document of the kind Snapshot'],
])('with %s replaced by %s, it is refused', (text, replacement, message) =>
  expect(() => checkWith(SNAPSHOT.replace(text, replacement))).toThrow(
    `cannot read the snapshot "cluster.json": ${message}`,
  ),
)
