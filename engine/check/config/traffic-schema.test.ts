import { expect, test } from 'vitest'
import { validate } from '../schema/problems.ts'
import { requestCost, serverPaths, trafficSource } from './traffic-schema.ts'

const SOURCE = { name: 'users', rate: '1/s', url: 'http://web/' }

test.each([
  [{ rate: '30/m' }, { rate: 0.5 }],
  [{ rate: '7200 / h' }, { rate: 2 }],
  [{ rate: 0 }, { rate: 0 }],
  [{ rate: '1e7/s' }, { rate: 10_000_000 }],
  [{ url: 'db:1' }, { url: 'db:1' }],
  [{ url: 'https://web:65535/?to=a@b' }, { url: 'https://web:65535/?to=a@b' }],
  [
    { timeout: '1ms', backoff: '1h' },
    { timeout: 1, backoff: 3_600_000 },
  ],
  [{ keepAlive: false }, {}],
  [{ keepAlive: true }, { keepAlive: {} }],
  [{ keepAlive: { connections: 1000 } }, { keepAlive: { connections: 1000 } }],
  [{ from: 'app=client' }, { from: 'app=client' }],
])('a source with %j has %j', (fields, expected) => {
  expect(trafficSource.parse({ ...SOURCE, ...fields })).toStrictEqual({ ...SOURCE, rate: 1, ...expected })
})

test.each([
  [{ rate: 'fast' }, 'is not a rate'],
  [{ rate: '-1/s' }, 'is negative'],
  [{ rate: '10000001/s' }, 'more than the maximum'],
  [{ rate: 5 }, 'has no unit'],
  [{ url: 'http://me@web/' }, 'has a user name'],
  [{ url: 'http://web?a=b' }, 'has a query, but no path'],
  [{ url: 'web' }, 'neither an HTTP URL'],
  [{ url: 'db:0' }, '0 is not a port'],
  [{ url: 'http://web:65536/' }, '65536 is not a port'],
  [{ timeout: '0s' }, 'at least 1ms'],
  [{ backoff: '61m' }, 'is too long'],
  [{ keepAlive: { connections: 1001 } }, 'at most 1000'],
  [{ from: 'app in' }, 'not a label selector'],
])('a source cannot have %j', (fields, words) => {
  expect(validate(trafficSource, { ...SOURCE, ...fields }).problems).toMatchObject([
    { path: expect.arrayContaining(Object.keys(fields)), message: expect.stringContaining(words) },
  ])
})

test('a request takes less than a minute of CPU time', () => {
  expect(requestCost.parse({ cpu: '59s', memory: '1Ki' })).toStrictEqual({ cpu: 59_000, memoryBytes: 1024 })
  expect(validate(requestCost, { cpu: '1m' }).problems).toMatchObject([{ path: ['cpu'] }])
})

test('a path has no query, and a call is a URL or a mapping', () => {
  expect(
    serverPaths.parse({ '/api/*': { calls: ['db:5432', { url: 'cache:6379', keepAlive: false }] } }),
  ).toStrictEqual({
    '/api/*': { calls: [{ url: 'db:5432' }, { url: 'cache:6379' }] },
  })
  expect(validate(serverPaths, { '/a?b': {} }).problems).toMatchObject([
    { message: expect.stringContaining('is not a path') },
  ])
})
