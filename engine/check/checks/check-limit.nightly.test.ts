import { expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { checkText } from './exhaustive-fixtures.ts'
import { NO_FAILURES, PROBE, restartOf, server, USERS } from './programs/fixtures.ts'

const WITH_BROKEN_HOOK = server('web', { ...PROBE, lifecycle: { preStop: { exec: { command: ['sleep 5'] } } } })
const VARY = { replicas: 'deployment/web', from: 2, to: 3 }
const RELEASE = { ...USERS, ...restartOf('web'), ...NO_FAILURES, runs: 1, duration: '50s', vary: VARY }

test.each([
  ['stands', {}, '{}', ['the warning shell-syntax about Deployment default/web is harmless']],
  ['is ignored', {}, 'ignore: [{rule: shell-syntax, object: Deployment default/web, reason: ok}]', undefined],
  ['is turned off in the Check', { 'shell-syntax': 'off' }, '{}', undefined],
])('if a warning %s, the limit has the same conditions as the verdict', async (_title, lints, config, onlyIf) => {
  const files = { 'check.yaml': checkText({ ...RELEASE, lints }, WITH_BROKEN_HOOK), 'kubefold.yaml': config }
  const [{ expectations, limit }] = (await checkFiles(files)).checks
  expect(expectations[0].onlyIf).toEqual(onlyIf)
  expect(limit.programTrials.map((trial) => trial.onlyIf)).toEqual([onlyIf, onlyIf])
})
