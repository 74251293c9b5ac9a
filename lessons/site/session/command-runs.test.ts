import { expect, test } from 'vitest'
import { countRuns } from './command-runs.ts'

const BLOCK = ['kubectl delete pod web', 'kubectl get pod web  # exit 1']

test.each([
  [[], 0],
  [['kubectl delete pod web'], 0],
  [['kubectl get pod web', 'kubectl delete pod web'], 0],
  [BLOCK, 1],
  [[' k delete  pod "web"', 'ls', 'k get pod web'], 1],
  [[...BLOCK, ...BLOCK, BLOCK[0]!], 2],
])('%j runs the block %i times', (history, runs) => expect(countRuns(BLOCK, history)).toBe(runs))

test('a command of several lines may be entered line by line', () =>
  expect(countRuns(['cat <<EOF\n\na\nEOF'], ['cat <<EOF', 'a', 'EOF'])).toBe(1))

test('a block without commands is never run', () => expect(countRuns([], ['ls'])).toBe(0))
