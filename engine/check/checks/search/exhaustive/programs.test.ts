import { expect, test } from 'vitest'
import { pod } from '../../fixtures.ts'
import { mayReadOwnState, runsScript } from './programs.ts'

const EXEC = { exec: { command: ['true'] } }

test.each([
  [{ containers: [{}] }, false, false],
  [{ containers: [{ args: ['--port=80'], readinessProbe: { httpGet: { port: 80 } } }] }, false, false],
  [{ containers: [{ command: ['/bin/bash', '-c', 'x'] }] }, true, true],
  [{ containers: [{ args: ['kubectl', 'get'] }] }, true, true],
  [{ containers: [{ command: ['ssh'] }] }, false, true],
  [{ containers: [{ livenessProbe: EXEC }] }, false, true],
  [{ initContainers: [{ command: ['sh'] }] }, false, true],
])('a Pod with %j runs a script: %s, and may read its own state: %s', (spec, isScript, mayRead) => {
  expect([runsScript(pod('a', spec)), mayReadOwnState(pod('a', spec))]).toEqual([isScript, mayRead])
})
