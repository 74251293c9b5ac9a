import { expect, test } from 'vitest'
import type { Finding } from '../../engine/check/model/findings/finding.ts'
import type { Assumption } from '../../engine/check/model/objects/assumption.ts'
import { groupedByCause } from '../../engine/check/report/wording/causes.ts'
import { shardsIn } from './shard-file.ts'

const place = { file: 'app.yaml', line: 1, column: 1 }

/** Reads a shard of an earlier format whose result has these findings or assumptions. */
function migrated<Item>(format: number, items: readonly object[]): readonly Item[] {
  const file = {
    kubefoldShard: format,
    kubefold: '0.1.0',
    command: 'check',
    arguments: ['app.yaml'],
    inputs: {},
    shard: { index: 1, count: 1 },
    result: { items },
  }
  const [shard] = shardsIn(JSON.stringify(file), 'shards.log').shards
  return (shard!.result as { readonly items: readonly Item[] }).items
}

test.each([1, 2, 3, 4])('API warnings of format %i fold if they differ only in names', (format) => {
  const messages = [
    'spec.containers[0].env[1]: hides previous definition of "A"',
    'spec.containers[1].env[4]: hides previous definition of "B"',
    'spec.externalIPs is deprecated',
  ]
  const warnings = messages.map((message) => ({ severity: 'warning', rule: 'api-warning', place, message }))
  const groups = groupedByCause(migrated<Finding>(format, warnings))
  expect(groups.map((group) => group.map(({ message }) => message))).toEqual([messages.slice(0, 2), messages.slice(2)])
})

test.each([1, 2, 3, 4])('an assumption of format %i gets the type that its message stands for', (format) => {
  const messages = [
    'These objects are not in the input and were assumed to exist in the cluster.',
    'is encrypted with SOPS; its keys were kept and its values replaced',
    'These objects are not in the input; cert-manager may create them.',
  ]
  const assumptions = messages.map((message) => ({ topic: 'objects', subject: 'Secret shop/db', message, place }))
  const types = migrated<Assumption>(format, assumptions).map(({ type }) => type)
  expect(types).toEqual(['assumed-to-exist', 'sops-encrypted', undefined])
})
