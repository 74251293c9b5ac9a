import { expect, test } from 'vitest'
import { setting } from '../load/charts/fixtures.ts'
import { mergedBugs } from './merge.ts'

function bug(key, { file = 'b.yaml', line = 2, set = { a: true }, releaseName, target, ...fields }) {
  const cause = target ? { type: 'missing-release-object', target } : {}
  const finding = {
    rule: 'missing-object',
    severity: 'warning',
    object: 'Pod default/a',
    message: key,
    place: { file, line, column: 1 },
    cause,
    ...fields,
  }
  return { changes: [...setting(set).overrides, ...(releaseName ? [{ releaseName }] : [])], failure: { key, finding } }
}

test.each([
  [{}, {}, 'first second'],
  [{}, { message: 'first' }, 'first'],
  [{}, { message: 'first', rule: 'other' }, 'first second'],
  [{}, { object: 'Pod default/b' }, 'first'],
  [{}, { object: 'Pod default/b', line: 3 }, 'first second'],
  [{}, { object: 'Pod default/b', set: { b: true } }, 'first second'],
  [{ target: 'a' }, { target: 'a', line: 3 }, 'first'],
  [{ target: 'a' }, { target: 'b' }, 'first second'],
  [{ releaseName: 'longer' }, { releaseName: 'long' }, 'second'],
  [{}, { releaseName: 'long' }, 'first second'],
  [{ releaseName: 'long', severity: 'error' }, {}, 'first second'],
  [{}, { severity: 'error' }, 'second first'],
  [{ set: { a: true, b: true } }, {}, 'second first'],
  [{ severity: 'error' }, { severity: 'error', rule: 'other', line: 9, set: { a: true, b: true } }, 'first'],
  [{ severity: 'error' }, { severity: 'error', file: 'c.yaml', set: { a: true, b: true } }, 'first second'],
  [
    { severity: 'error', file: 'db.tgz' },
    { severity: 'error', file: 'db.tgz', rule: 'other', object: 'Pod default/b' },
    'first second',
  ],
  [
    { severity: 'error', file: 'templates/a' },
    { severity: 'error', file: 'templates/a', rule: 'other', object: 'Pod default/b' },
    'first',
  ],
  [{}, { line: 1 }, 'second first'],
  [{}, { file: 'a.yaml' }, 'second first'],
  [{}, { file: 'c.yaml', line: 1 }, 'first second'],
])('of the bugs %j and %j, the report has: %s', (first, second, expected) => {
  expect(
    mergedBugs([bug('first', first), bug('second', second)])
      .map(({ failure }) => failure.key)
      .join(' '),
  ).toBe(expected)
})
