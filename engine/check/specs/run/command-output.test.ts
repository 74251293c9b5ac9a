import { expect, test } from 'vitest'
import { firstFailedJob, reportsRefusal } from './command-output.ts'

const failure = (step: number) => `step ${step}: background job failed with exit code 7`

test.each([
  [['done'], undefined],
  [[failure(1)], { label: 'step 1', exitCode: 7, outputBefore: [] }],
  [['refused', failure(2), failure(3)], { label: 'step 2', exitCode: 7, outputBefore: ['refused'] }],
])('only the first failed background job is reported: %j', (output, job) => {
  expect(firstFailedJob(output)).toEqual(job)
})

test.each([
  ['Error from server (Forbidden): pods is forbidden: User "eve" cannot list resource "pods"', true],
  ['The Deployment "web" is invalid: spec.selector: field is immutable', true],
  ['error when evicting pods/"web" -n "default" (will retry after 5s): Cannot evict pod', true],
  ['configmap/denied-hosts unchanged', false],
  ['Error from server (NotFound): configmaps "denied-hosts" not found', false],
])('whether `%s` reports a refusal is %s', (line, isRefusal) => {
  expect(reportsRefusal([line])).toBe(isRefusal)
})
