import { expect, test } from 'vitest'
import { eventRows } from './table-rows.ts'

test('the further lines of a message belong to its Event', () => {
  const table = [
    'LAST SEEN   TYPE      REASON      MESSAGE',
    '5s          Warning   Unhealthy   Readiness probe failed: first line',
    'second line of output',
    '2s          Normal    Killing     Stopping container web',
  ].join('\n')
  expect(eventRows(table).map(({ REASON, MESSAGE }) => [REASON, MESSAGE])).toEqual([
    ['Unhealthy', 'Readiness probe failed: first line\nsecond line of output'],
    ['Killing', 'Stopping container web'],
  ])
})
