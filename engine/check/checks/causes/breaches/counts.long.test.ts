import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { PLAN, sourceOf, web } from '../../playback/story/fixtures.ts'

const causeOf = (always) =>
  recordPlan(deploySource(sourceOf({ expect: [{ always }] }, web({ replicas: 2 })), PLAN, {}), PLAN).cause

test.each([
  ['pods.exists_one(p, true)', 'pods.size() == 1'],
  ['pods.exists_one(p, ready(p))', 'pods.filter(p, ready(p)).size() == 1'],
  ['pods.map(p, p.metadata.name).size() > 5', 'pods.size() > 5'],
  ['size(pods.map(p, ready(p), p.metadata.name)) > 5', 'pods.ready().size() > 5'],
])('%s has the cause of %s', (spelling, plain) => {
  expect(causeOf(plain).type).toBe('replica-count')
  expect(causeOf(spelling)).toEqual(causeOf(plain))
})
