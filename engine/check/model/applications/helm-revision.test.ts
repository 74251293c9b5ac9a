import { expect, test } from 'vitest'
import { ownVersionsOf, withNextVersion } from './helm-revision.ts'

const chart = (metadata, subcharts = []) => ({ metadata: { name: 'web', version: '1.0.9', ...metadata }, subcharts })
const isOwn = ({ metadata }) => metadata.name !== 'vendor'
const parent = chart(
  {
    appVersion: 'v2',
    dependencies: [
      { name: 'api', version: '1.0.9' },
      { name: 'vendor', version: '1.0.9' },
    ],
  },
  [chart({ name: 'api' }), chart({ name: 'vendor' })],
)

test.each([
  [chart({ name: 'vendor' }), { name: 'vendor', version: '1.0.9' }],
  [chart({}), { name: 'web', version: '1.0.10' }],
  [
    parent,
    {
      name: 'web',
      version: '1.0.10',
      appVersion: 'v3',
      dependencies: [
        { name: 'api', version: '>=0.0.0-0' },
        { name: 'vendor', version: '1.0.9' },
      ],
    },
  ],
])('only the charts of the repository get a next version (case %#)', (given, expected) => {
  expect(withNextVersion(given, isOwn).metadata).toEqual(expected)
})

test.each([[parent, ['1.0.9', 'v2', '1.0.9']]])(
  'own versions leave out those of vendored charts (case %#)',
  (given, expected) => {
    expect(ownVersionsOf(given, isOwn)).toEqual(expected)
  },
)
