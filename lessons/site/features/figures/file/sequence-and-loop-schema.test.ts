import { expect, test } from 'vitest'
import { readFigure } from './read.ts'

const FIGURE = { apiVersion: 'kubefold/v1', kind: 'Figure', title: 'Test', buttons: [{ name: 'go', label: 'Go' }] }

const read = (picture: object) => readFigure(JSON.stringify({ ...FIGURE, show: { picture } }))

test.each([
  [{ to: 'c' }, '"to": there is no "c". Use one of: a, b.'],
  [{ after: 'first' }, '"after": there is no "first"'],
  [{ name: 'first', after: 'first' }, 'must name another message'],
  [{ client: 'ana' }, '"client": there is no "ana"'],
  [{ text: '{redy}' }, 'there is no "redy"'],
  [{ on: undefined }, 'needs "on" or "when"'],
])('a message with %o is refused', (change, problem) => {
  const actors = ['a', 'b'].map((name) => ({ name, label: name }))
  const messages = [{ from: 'a', to: 'b', text: 'Starts {name}', on: 'started', ...change }]
  expect(read({ name: 'sequence', sequence: { actors, messages } })).toContain(problem)
})

test('a diagram needs its description', () => {
  expect(read({ name: 'control-loop' })).toContain('Set both or neither.')
})

test.each([
  [['a', 'a'], true, 'must have different names'],
  [['a', 'b'], false, 'Remove "live: false"'],
])('a sequence with the actors %o and "live: %s" is refused', (names, live, problem) => {
  const actors = names.map((name) => ({ name, label: name }))
  const messages = [{ from: 'a', to: 'a', text: 'Starts', on: 'started' }]
  expect(read({ name: 'sequence', live, sequence: { actors, messages } })).toContain(problem)
})
