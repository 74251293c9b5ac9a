import { expect, test } from 'vitest'
import type { TreeMap } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { readCheckFile } from './check-file.ts'

function problemsOf(spec: string): readonly string[] {
  const text = `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: ${spec}`
  const parsed = parseYaml(text)
  if (!parsed.ok) throw new Error(parsed.problem.message)
  const read = readCheckFile(parsed.value as TreeMap)
  return 'length' in read ? read.map(({ path, says }) => `${path.join('.')}: ${says}`) : []
}

test('a check is read with what is usual where it says nothing', () => {
  const parsed = parseYaml(
    'apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\nspec: {expect: [{always: ready}]}',
  )
  expect(parsed.ok && readCheckFile(parsed.value as TreeMap)).toMatchObject({
    name: 'a',
    preset: 'three-nodes',
    faults: undefined,
    runs: 50,
    lasts: 120_000,
    expect: [{ is: 'always', says: 'always ready' }],
  })
})

test.each([
  ['{}', 'spec: nothing is expected, so nothing would be checked: expect is empty'],
  ['{expects: [], expect: [{always: ready}]}', 'spec.expects: there is no field "expects" here; there are'],
  ['{expect: [{always: ready, never: ready}]}', 'spec.expect.0: an expectation has exactly one of always, never'],
  ['{expect: [{always: 3}]}', 'spec.expect.0.always: this is an expression in CEL, in quotes'],
  ['{expect: [{always: pods.size()}]}', 'spec.expect.0.always: a condition is true or false, and this is int'],
  [
    '{expect: [{always: "pods.all(p, p.fase == 1)"}]}',
    "spec.expect.0.always: ERROR: <input>:1:14: undefined field 'fase'",
  ],
  ['{expect: [{eventually: ready, within: soon}]}', 'spec.expect.0.within: this is a time, like 90s or 5m'],
  ['{expect: [{when: ready}]}', 'spec.expect.0.then: this is an expression in CEL'],
  ['{expect: [{always: ready}], faults: {kinds: [Fire]}}', 'spec.faults.kinds.0: this is one of NodeCrash, NodeDrain'],
  ['{expect: [{always: ready}], steps: [{after: 1s}]}', 'spec.steps.0: a step has run: a command line, or fault:'],
  ['{expect: [{always: ready}], cluster: mine}', 'spec.cluster: this is one of one-node'],
  ['{expect: [{always: ready}], runs: 0}', 'spec.runs: this is a whole number from 1 to'],
  ['{expect: [{always: ready}], lints: {tidy: on}}', 'spec.lints.tidy: there is no lint "tidy"'],
  ['{expect: [{always: ready}], lints: {latest-tag: 3}}', 'spec.lints.latest-tag: this is on or off'],
  ['[]', 'spec: this is a map with cluster'],
])('%s is refused with its place', (spec, problem) => {
  expect(problemsOf(spec).join('\n')).toContain(problem)
})
