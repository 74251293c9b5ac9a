import { expect, test } from 'vitest'
import { firstFailedJob } from './command-output.ts'

const failure = (step: number) => `step ${step}: background job failed with exit code 7`

test.each([
  [['done'], undefined],
  [[failure(1)], { label: 'step 1', exitCode: 7, outputBefore: [] }],
  [['refused', failure(2), failure(3)], { label: 'step 2', exitCode: 7, outputBefore: ['refused'] }],
])('only the first failed background job is reported: %j', (output, job) => {
  expect(firstFailedJob(output)).toEqual(job)
})
