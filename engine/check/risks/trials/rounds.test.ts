import { expect, test } from 'vitest'
import type { TrialVerdict } from './judge.ts'
import { tryTogether } from './rounds.ts'

/** The letter of a fix is its workload. */
function tried(
  fixes: Record<string, string[]>,
  judge: (symptom: string, deployed: readonly string[]) => TrialVerdict | undefined,
) {
  const runs: string[] = []
  const attempts = Object.entries(fixes).map(([subject, own]) => ({ subject, fixes: own }))
  const passed = tryTogether(attempts, {
    patchKey: (fix, all) => all.filter((one) => one[0] === fix[0]).join(),
    judge: (setups) =>
      setups.map(({ subject, fixes: deployed }) => {
        runs.push(`${subject} ${deployed}`)
        return judge(subject, deployed)
      }),
  })
  return { runs, passed: passed.map((one) => one.fixes[0]) }
}

test('the fixes of all workloads are deployed together', () =>
  expect(tried({ x: ['a1', 'a2'], y: ['b1'], z: [] }, () => 'cures')).toEqual({
    runs: ['x a1,b1', 'y a1,b1'],
    passed: ['a1', 'b1'],
  }))

test('a fix is confirmed once with the final patch of its own workload', () => {
  const { runs, passed } = tried({ x: ['a1'], y: ['a2', 'a3', 'a4'], z: ['b1'] }, (symptom, deployed) =>
    symptom !== 'y' || deployed.includes('a4') ? 'cures' : 'fails',
  )
  expect(passed).toEqual(['a1', 'a4', 'b1'])
  expect(runs.slice(3)).toEqual(['y a1,a3,b1', 'y a1,a4,b1', 'x a1,a4,b1'])
})

test('a fix that passed only beside a failed one is dropped', () =>
  expect(
    tried({ x: ['a1'], y: ['a2'] }, (symptom, deployed) =>
      symptom === 'x' && deployed.includes('a2') ? 'cures' : 'fails',
    ).passed,
  ).toEqual([]))

test('a harmful fix does not spoil the others', () =>
  expect(
    tried({ x: ['a1'], y: ['b1'] }, (_, deployed) => (deployed.includes('a1') ? 'harms' : 'cures')).passed,
  ).toEqual(['b1']))

test('of two fixes that only do harm together, the first stays', () =>
  expect(tried({ x: ['a1'], y: ['b1'] }, (_, deployed) => (deployed.length > 1 ? 'harms' : 'cures')).passed).toEqual([
    'a1',
  ]))

test('a fix for which there was no time has not passed', () =>
  expect(tried({ x: ['a1'], y: ['b1', 'b2'] }, (symptom) => (symptom === 'x' ? 'cures' : undefined))).toEqual({
    runs: ['x a1,b1', 'y a1,b1'],
    passed: ['a1'],
  }))
