import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { PLAN, sourceOf, web } from '../../playback/story/fixtures.ts'

const causeOf = (test) =>
  recordPlan(deploySource(sourceOf({ expect: [{ always: `pods.all(p, ${test})` }] }, web()), PLAN, {}), PLAN).cause

test.each(["!('pod-template-hash' in p.metadata.labels)", "p.metadata.labels['pod-template-hash'] == 'a'"])(
  'no manifest gets the blame for a label that a controller adds: %s',
  (test) => {
    expect(causeOf(test).type).not.toBe('wrong-field')
  },
)

test.each([
  ["'team' in p.metadata.labels", 'metadata.labels: {app: web}'],
  ["!('app' in p.metadata.labels)", 'metadata.labels.app: web'],
])('the cause of breaking %s quotes only the labels of the template', (test, setting) => {
  expect(causeOf(test).sentence.en).toBe(`Deployment \`web\` is configured with \`${setting}\`.`)
})
