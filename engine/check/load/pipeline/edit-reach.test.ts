import { expect, test } from 'vitest'
import { assignmentReach, substitutionReach } from './edit-reach.ts'

test.each([
  ['s/TAG/1.2/g', { fields: [['TAG']] }],
  ['s|image: .*web|image: a|', { fields: [['image:', 'web']] }],
  ['/image:/ s/latest/1/', { fields: [['image:', 'latest']] }],
  ['s/A/1/; s/B/2/I', { fields: [['A'], ['B']], ignoresCase: true }],
  ['s/A/1/; s/^.*TAG/a/', { fields: [['A'], ['TAG']], replacesLine: true }],
  ['s/A/1/; s/.*/a/', undefined],
  ['s/one\\|two/a/', undefined],
  ['s/# replicas/replicas/', undefined],
  ['/replicas/ s/a#b/c/', undefined],
  ['s/TAG/a\\nb: c/', undefined],
  ['s/TAG/1/; /replicas/d', undefined],
  ['', undefined],
])('what `sed %j` can change', (script, expected) => expect(substitutionReach([script])).toEqual(expected))

test.each([
  ['.spec.containers[0].image = "web:2"', { fields: [['image:']], addsFields: true }],
  ['.spec.replicas = 2', undefined],
])('what `yq %j` can change', (expression, expected) => expect(assignmentReach(expression)).toEqual(expected))
