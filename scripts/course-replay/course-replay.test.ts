import { expect, test } from 'vitest'
import { lessonWith } from '../../lessons/site/build/real-cluster/fixtures.ts'
import { compare } from './compare.ts'
import { planOf } from './plan.ts'
import { resultOf } from './recordings.ts'
import { verdictOnSolution } from './report.ts'

const printed = (output, code = 0) => ({ output, code })

test.each([
  ['web-65c67db45f-qtn6v   15s   10.244.1.3', 'web-7d9f8b6c4-x2k9p  2m3s  10.244.0.9', 'agreed'],
  ['NAME  AGE\nweb   26m', 'NAME  AGE\nweb   4s', 'agreed'],
  ['a node-1\nb node-2', 'a node-2\nb node-1', 'agreed'],
  ['a node-1\nb node-2', 'a node-1\nb node-1', 'other output'],
  ['DEPLOYED: Mon Jan  5 09:00:20 2026', 'DEPLOYED: Fri Jan  1 21:48:23 2027', 'agreed'],
  ['a node-3', 'a node-1', 'other output'],
  ['CPU   AGE\n26m   1s', 'CPU   AGE\n50m   1s', 'other output'],
  ['period=10s', 'period=5s', 'other output'],
  ['web 1/1', 'web 0/1', 'other output'],
  ['first\nsecond', 'second\nfirst', 'other output'],
  ['created', 'Warning: deprecated\ncreated', 'other output'],
  ['created', '', 'other output'],
])('%j against %j: %s', (ours, real, outcome) => {
  expect(compare(printed(ours), printed(real), ['node-1', 'node-2'])).toBe(outcome)
})

test('equal output does not agree without an equal exit code', () => {
  expect(compare(printed('a'), printed('a', 1), [])).toBe('other exit code')
  expect(compare(printed('a', null), printed('a', null), [])).toBe('other exit code')
})

test('a command is left out if it depends on one that is left out', () => {
  const { steps } = planOf(lessonWith(['ssh node-1 hostname > name', 'cat name', 'kubectl get pods']), [])
  expect(steps.map(({ reason }) => reason)).toEqual([
    'needs a login on a node',
    'depends on something that was left out',
    undefined,
  ])
})

test.each([
  ['a', 'Running', 'agreed'],
  ['a', 'Pending', 'other Pods at the end'],
  ['b', 'Running', 'other output'],
])('a solution that prints %s and leaves its Pod %s: %s', (output, real, verdict) => {
  const solution = lessonWith(['echo a', 'answer task yes'])
  const commands = [{ ours: printed('a'), real: printed(output) }, { reason: 'only in kubefold' }]
  const result = resultOf(solution, { commands, finalPods: { ours: 'Running', real } })
  expect(verdictOnSolution(solution, { [solution.name]: result })).toBe(verdict)
})
