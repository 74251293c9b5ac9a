import { expect, test } from 'vitest'
import { isSlip } from './slips.ts'

test.each([
  // written, meant, a slip if the object is unused, and if it is in use
  ['api-logni', 'api-login', true, true],
  ['api-loggin', 'api-login', true, true],
  ['api-lgin', 'api-login', true, false],
  ['apilogin', 'api-login', true, true],
  ['api-logim', 'api-login', true, false],
  ['api-logi', 'api-login', true, false],
  ['mongo', 'mongod', true, false],
  ['databse', 'database', true, true],
  ['chart', 'cart', true, false],
  ['auth', 'authz', true, false],
  ['apj', 'api', true, false],
  ['bd', 'db', true, false],
  ['db-secrets', 'db-secret', true, false],
  ['aws-config', 'app-config', false, false],
  ['api-config', 'app-config', false, false],
  ['sns-login', 'sqs-login', false, false],
  ['mtls', 'tls', false, false],
  ['leader', 'reader', false, false],
  ['db-1', 'db-2', false, false],
  ['db2', 'db', false, false],
  ['db-ro', 'db-rw', false, false],
  ['zone-a', 'zone-s', false, false],
  ['replicaa', 'replicab', false, false],
  ['db', 'db', false, false],
])('%s for %s', (written, meant, ...expected) => {
  expect([false, true].map((isUsed) => isSlip(written, meant, { isUsed }))).toEqual(expected)
})
