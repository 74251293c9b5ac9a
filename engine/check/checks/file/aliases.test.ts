import { expect, test } from 'vitest'
import { pathAsWritten, withStandardNames } from './aliases.ts'

test('deprecated fields get their current names', () => {
  expect(withStandardNames({ spec: { lasts: '1m', steps: [{ on: 'web' }] } })).toEqual({
    spec: { duration: '1m', steps: [{ target: 'web' }] },
  })
})

test('a deprecated field beside its current name is left for validation to report', () => {
  const check = { spec: { lasts: '1m', duration: '2m' } }
  expect(withStandardNames(check)).toEqual(check)
})

test.each([
  ['spec.steps.0.target', 'spec.steps.0.on'],
  ['spec.steps.0.duration', 'spec.steps.0.duration'],
  ['spec.steps.1.target', 'spec.steps.1.target'],
  ['spec.faults.max', 'spec.faults.max'],
])('a problem in %s is reported at %s, as the file spells it', (path, written) => {
  const check = { spec: { steps: [{ on: 'web' }, { target: 'web' }] } }
  expect(pathAsWritten(check, path.split('.')).join('.')).toBe(written)
})

test('the earlier name of a fault is replaced only where a kind of fault is expected', () => {
  const [step] = withStandardNames({ spec: { steps: [{ name: 'LinkCut', fault: 'LinkCut' }] } }).spec.steps
  expect(step).toEqual({ name: 'LinkCut', fault: 'NetworkPartition' })
})
