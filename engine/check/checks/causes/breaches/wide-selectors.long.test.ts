import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { PLAN, sourceOf, web } from '../../playback/story/fixtures.ts'

function causeOf(test) {
  const [deployment, service] = web()
  const inTier = (app) => ({
    ...deployment,
    metadata: { name: app },
    spec: {
      selector: { matchLabels: { app } },
      template: { ...deployment.spec.template, metadata: { labels: { app, tier: 'shop' } } },
    },
  })
  const objects = [inTier('web'), inTier('api'), { ...service, spec: { ...service.spec, selector: { tier: 'shop' } } }]
  const always = `services.filter(s, has(s.spec.selector)).all(s, pods.labelled(s).all(p, ${test}))`
  return recordPlan(deploySource(sourceOf({ expect: [{ always }] }, objects), PLAN, {}), PLAN).cause
}

test.each(["p.metadata.labels['app'] == 'web'", "p.metadata.labels['app'] != 'api'"])(
  'a Service that selects the Pods of another application gets the blame: %s',
  (test) => {
    expect(causeOf(test).sentence.en).toBe(
      'Service `web` has `selector: {tier: shop}`, which matches the Pods of Deployment `api`.',
    )
  },
)

test('a label that does not identify the application is still blamed on the workload', () => {
  expect(causeOf("p.metadata.labels['tier'] == 'front'").object.kind).toBe('Deployment')
})
