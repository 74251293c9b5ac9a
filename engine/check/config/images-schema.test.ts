import { expect, test } from 'vitest'
import { validate } from '../schema/problems.ts'
import { imageRule } from './images-schema.ts'

test.each([
  [{}, {}],
  [{ startup: { from: '1s', to: '1s' } }, { startup: 1000, minStartup: 1000 }],
  [{ cpu: { idle: 0 } }, { milliCpu: { idle: 0 } }],
  [{ cpu: { startup: 1 } }, { milliCpu: { startup: 1000 } }],
  [{ memory: '1Mi' }, { memoryBytes: 1_048_576 }],
])('the image rule %j means %j', (fields, rule) => {
  expect(imageRule.parse({ match: 'web', ...fields })).toStrictEqual({ match: 'web', ...rule })
})

test('fields without a unit are kept as written', () => {
  const rule = {
    match: 'web',
    container: 'main',
    pull: 'fails',
    listens: [80],
    onSigterm: 'ignore',
    needs: ['a:1', 'b:65535'],
    commands: [{ match: '*' }],
    keepsData: '/data',
    needsQuorum: false,
    mustBeSingle: true,
    user: 0,
  }
  expect(imageRule.parse(rule)).toEqual(rule)
})

test('the directory of its data is an absolute path', () => {
  expect(validate(imageRule, { match: 'web', keepsData: 'data' }).problems).toMatchObject([
    { message: expect.stringContaining('must be true, false or an absolute path') },
  ])
})

test.each(['db', 'db:0', 'db:65536'])('an image cannot need %s', (address) => {
  expect(validate(imageRule, { match: 'web', needs: [address] }).problems).toMatchObject([
    { message: `needs[0]: "${address}" is not a host and a port` },
  ])
})
