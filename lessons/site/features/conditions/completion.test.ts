import { expect, test } from 'vitest'
import { compileCondition } from '#engine/conditions/expression.ts'
import { suggestionsAfter } from './completion.ts'
import { conditionErrorOf } from './errors.ts'
import { termsIn } from './terms.ts'

const NAMES = { labels: ['app=web'], destinations: ['db:5432'], fields: { pods: ['spec.containers.ports'] } }

const labelsAfter = (text: string) => suggestionsAfter(text, 'en', NAMES).suggestions.map(({ label }) => label)

test.each([
  ['ans', 'answers', 'labelled'],
  ["pods.labelled('a.b=(c').", 'ready', 'metadata'],
  ["pods.labelled('ap", 'app=web', 'db:5432'],
  ["reaches('app=web', '", 'db:5432', 'app=web'],
  ['pods.ready().all(p, p.status.', 'phase', 'readyReplicas'],
  ['pods.all(p, deployments.all(d, d.status.', 'readyReplicas', 'phase'],
  ['pods.all(p, p.spec.containers.all(c, c.', 'ports', 'spec'],
  ['constructor.all(c, c.', 'metadata', 'spec'],
])('after %s, it offers %s and not %s', (text, offered, other) => {
  expect(labelsAfter(text)).toContain(offered)
  expect(labelsAfter(text)).not.toContain(other)
})

test('every term has a Chinese description and a valid example', () => {
  for (const { description, example } of termsIn('zh-cn')) {
    expect(description).toMatch(/\p{Script=Han}/u)
    expect(compileCondition(example)).toHaveProperty('evaluate')
  }
})

test.each([
  ['1 < pod.size()', 5, 'Did you mean `pods`?'],
  ['pods.size() = 1', 13, 'compare with `==`'],
  ['pods', undefined, '.size() >= 1'],
])('the error of %s has its place and a fix', (text, column, fix) => {
  const error = conditionErrorOf(compileCondition(text), 'en')
  expect(error.column).toBe(column)
  expect(error.message).toContain(fix)
})
