import { expect, test } from 'vitest'
import { aFinding, anApplication, anObjectResult } from '../../model/fixtures.ts'
import { objectsWithUnfinishedChange } from './unfinished-change.ts'

const objects = [anObjectResult({ object: 'Pod web' }), anObjectResult({ object: 'Service web' })]
const finding = (rule, type, fields = {}) => aFinding({ rule, object: 'Job migrate', cause: { type }, ...fields })

test.each([
  ['kubectl', finding('upgrade-rejected', 'other'), ['Job migrate']],
  ['Helm', finding('upgrade-rejected', 'other'), ['Job migrate', 'Pod web']],
  ['Helm', finding('upgrade-rejected', 'other', { doubts: [{ about: 'surroundings' }] }), ['Job migrate', 'Pod web']],
  ['Helm', finding('upgrade-rejected', 'not-adopted'), ['Job migrate', 'Pod web']],
  ['Helm', finding('upgrade-rejected', 'not-adopted', { doubts: [{ about: 'surroundings' }] }), []],
  ['Helm', finding('upgrade-rejected', 'new-kind'), []],
  ['Helm', finding('rollout-stuck', 'other'), ['Job migrate']],
  ['Helm', finding('rollout-stuck', 'finished-on-same-node'), []],
  ['Helm', finding('upgrade-outage', 'other'), []],
])('a change is unfinished where the simulated %s stopped, accepted or not (case %#)', (tool, one, expected) => {
  const application = anApplication({ objects, change: { tool } })
  expect(objectsWithUnfinishedChange({ ...application, findings: [one] })).toEqual(expected)
  expect(objectsWithUnfinishedChange({ ...application, accepted: [one] })).toEqual(expected)
})
