import { expect, test } from 'vitest'
import { matchesThatShadow } from './shadowed-rules.ts'

const PORTS = { match: 'acme/web', listens: [80] }
const DRAINS = { match: 'acme/web', onSigterm: 'drain' }

test.each([
  [PORTS, DRAINS, true],
  [PORTS, { ...DRAINS, match: 'docker.io/acme/web:*' }, true],
  [PORTS, { ...DRAINS, match: '*' }, true],
  [PORTS, { ...DRAINS, container: 'web' }, true],
  [{ ...PORTS, container: 'web' }, DRAINS, true],
  [{ ...PORTS, container: 'web' }, { ...DRAINS, container: 'admin' }, false],
  [PORTS, { ...DRAINS, match: 'acme/api' }, false],
  [PORTS, { match: 'acme/*', listens: [8080] }, false],
  [PORTS, { match: 'acme/web', mustBeSingle: true }, false],
  [{ match: 'acme/web', mustBeSingle: true }, PORTS, false],
  [DRAINS, { match: 'acme/*', onSigterm: 'ignore' }, false],
])('%j shadows %j: %s', (earlier, later, isShadowed) => {
  expect(matchesThatShadow([earlier, later], 1)).toEqual(isShadowed ? ['acme/web'] : [])
})

test.each([
  ['acme/web:latest', 'acme/web', false],
  ['docker.io/*', '*', false],
  ['acme/web', 'acme/web:latest', true],
  ['*', 'docker.io/*', true],
])('the pattern %j shadows %j: %s', (earlier, later, isShadowed) => {
  const rules = [earlier, later].map((match) => ({ ...PORTS, match }))
  expect(matchesThatShadow(rules, 1)).toEqual(isShadowed ? [earlier] : [])
})
