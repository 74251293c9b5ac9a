import { expect, test } from 'vitest'
import { edited, missingPassage, stepsOf } from './steps.ts'

const block = (info, text) => `\`\`\`${info}\n${text}\n\`\`\`\n`

test('a page has files, edits and commands, and other blocks are not run', () => {
  const page = [
    block('yaml title="a.yaml"', 'a: 1'),
    block('sh', 'npm install'),
    block('diff title="a.yaml"', '-a: 1\n+a: 2'),
    block('console', '$ one \\\n  --more\n$ two # exit 4\nout\n\nput'),
  ].join('')
  expect(stepsOf(page)).toEqual([
    { kind: 'save', line: 2, file: 'a.yaml', text: 'a: 1\n' },
    { kind: 'edit', line: 8, file: 'a.yaml', text: '-a: 1\n+a: 2\n' },
    { kind: 'command', line: 12, command: 'one \\\n  --more', exitCode: 0, output: '' },
    { kind: 'command', line: 14, command: 'two # exit 4', exitCode: 4, output: 'out\n\nput\n' },
  ])
})

test('output without a command is refused', () => {
  expect(() => stepsOf(block('console', 'Passed.'))).toThrow('line 2: a console block must start with a command')
})

test('an edit replaces whole lines that occur once', () => {
  expect(edited('a\nb\nab\nc\n', '-a\n+x\n b\n@@\n c\n+d\n')).toBe('x\nb\nab\nc\nd\n')
  expect(() => edited('a\nb\na\n', '-a\n')).toThrow('occur 2 times')
  expect(() => edited('ab\n', '-b\n')).toThrow('occur 0 times')
})

test('shown output must be printed in the same order', () => {
  expect(missingPassage('one\n…\nthree … five\n', 'one  \ntwo\nthree four five\n')).toBeUndefined()
  expect(missingPassage('three\n…\none\n', 'one\ntwo\nthree\n')).toBe('one')
  expect(missingPassage('one\nthree\n', 'one\ntwo\nthree\n')).toBe('one\nthree')
})
