import { expect, test } from 'vitest'
import { ifBlock, setting } from '../../load/charts/fixtures.ts'
import { firstFailure, podWith } from './fixtures.ts'

test('only a required, absent Secret that is named after the release must come from the chart', () => {
  const references = ['other', 'web-optional, optional: true', 'web-present', 'web-gone'].map(
    (name) => `{secretRef: {name: ${name}}}`,
  )
  const template = `${podWith(`envFrom: [${references}]`)}---\n{apiVersion: v1, kind: Secret, metadata: {name: web-present} }\n`
  const { failure } = firstFailure('', ifBlock('.Values.a', template), setting({ a: true }))
  expect(failure.finding.cause).toMatchObject({ type: 'missing-release-object', target: 'Secret default/web-gone' })
})
