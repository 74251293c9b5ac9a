/** A snapshot of every released format keeps its facts. That of format 1 was taken from a v1.36.3 control plane. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { check } from '../../engine/index.ts'

const fixture = (name: string) => readFileSync(new URL(`./testdata/${name}`, import.meta.url), 'utf8')

const SNAPSHOT = fixture('snapshot-1.json')

const checkWith = (snapshot: string) =>
  check({
    files: {
      'app.yaml': fixture('snapshot-1-input.yaml'),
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

test.each([
  ['"format": 1', '"format": 3', 'a newer kubefold wrote it'],
  ['"kubefold/v1"', '"kubefold/v2"', 'a newer kubefold wrote it'],
  ['"kind": "Snapshot"', '"kind": "List"', 'it is not a JSON document of the kind Snapshot'],
  ['"acceptsPods":true', '"acceptsPods":1', 'the field "nodes[0].acceptsPods" is not valid'],
  ['{', '', 'it is not a JSON document of the kind Snapshot'],
])('with %s replaced by %s, it is refused', (text, replacement, message) =>
  expect(() => checkWith(SNAPSHOT.replace(text, replacement))).toThrow(
    `cannot read the snapshot "cluster.json": ${message}`,
  ),
)
