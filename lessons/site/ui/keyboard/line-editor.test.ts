import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cursorAfter } from '#engine/std/cell-width.ts'
import { parseInput } from './keys.ts'
import { applyKey, applyText, commonPrefix, type Line, newLine, searchPrompt, submitLine } from './line-editor.ts'

/** Applies keys in order. A single character is typed as text. */
const play = (line: Line, ...keys: readonly string[]): Line =>
  keys.reduce((now, key) => (key.length === 1 ? applyText(now, key) : applyKey(now, key)), line)

const line = (text: string): Line => applyText(newLine(), text)

describe('the line editor', () => {
  it('moves by words and cuts what readline cuts', () => {
    expect(play(line('kubectl get pods'), 'alt-b', 'alt-b', 'ctrl-k').text).toBe('kubectl ')
    expect(play(line('kubectl get pods'), 'ctrl-w').text).toBe('kubectl get ')
    expect(play(line('kubectl get pods'), 'ctrl-w', 'ctrl-a', 'ctrl-y').text).toBe('podskubectl get ')
    expect(play(line('kubectl get pods'), 'ctrl-a', 'alt-f', 'ctrl-u').text).toBe(' get pods')
  })

  it('navigates the history and returns to the draft', () => {
    const before = applyText(newLine(['one', 'two']), 'dra')
    expect(play(before, 'up').text).toBe('two')
    expect(play(before, 'up', 'up', 'up').text).toBe('one')
    expect(play(before, 'up', 'up', 'down', 'down').text).toBe('dra')
  })

  it('searches the history backwards by substring', () => {
    const before = newLine(['kubectl get pods', 'ls', 'kubectl get nodes'])
    expect(play(before, 'ctrl-r', 'g', 'e', 't').text).toBe('kubectl get nodes')
    expect(play(before, 'ctrl-r', 'g', 'e', 't', 'ctrl-r').text).toBe('kubectl get pods')
    expect(searchPrompt(play(before, 'ctrl-r', 'g'))).toBe("(reverse-i-search)`g': ")
    expect(play(before, 'x', 'ctrl-r', 'g', 'ctrl-g').search).toBeUndefined()
  })

  it('adds entered lines to the history without duplicates', () => {
    const twice = submitLine(applyText(submitLine(line('ls')), 'ls'))
    expect(twice.before).toEqual(['ls'])
    expect(submitLine(line('  ')).before).toEqual([])
  })

  it('never moves the cursor outside the text or into a surrogate pair', () => {
    const keys = [
      'left',
      'right',
      'ctrl-w',
      'ctrl-u',
      'ctrl-k',
      'ctrl-y',
      'alt-b',
      'alt-d',
      'backspace',
      'delete',
      'up',
      'down',
      '漢',
      '🙂',
      'a',
      ' ',
    ]
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...keys), { maxLength: 40 }), (pressing) => {
        const { text, cursor } = play(newLine(['één', '日本 語']), ...pressing.map((key) => key))
        expect(cursor).toBeGreaterThanOrEqual(0)
        expect(cursor).toBeLessThanOrEqual(text.length)
        expect(text.slice(0, cursor) + text.slice(cursor)).toBe(text)
        expect(text).not.toMatch(/\p{Surrogate}/u)
      }),
    )
  })
})

describe('terminal input', () => {
  it('is a key, a text or a paste', () => {
    expect(parseInput('\u001b[A')).toEqual({ key: 'up' })
    expect(parseInput('\u0012')).toEqual({ key: 'ctrl-r' })
    expect(parseInput('你好')).toEqual({ text: '你好' })
    expect(parseInput('\u001b[200~a\rb\u001b[201~')).toEqual({ text: 'a\nb' })
  })
})

describe('the cursor position', () => {
  it('counts wide characters twice, ignores colour codes, and wraps', () => {
    expect(cursorAfter('你好', 80)).toEqual({ row: 0, column: 4 })
    expect(cursorAfter('\u001b[32m~$ \u001b[0m', 80)).toEqual({ row: 0, column: 3 })
    expect(cursorAfter('abcd', 4)).toEqual({ row: 1, column: 0 })
    expect(cursorAfter('abc你', 4)).toEqual({ row: 1, column: 2 })
  })
})

describe('completion', () => {
  it('extends to the longest common prefix', () => {
    expect(commonPrefix(['deployments.apps', 'deploy', 'describe'])).toBe('de')
    expect(commonPrefix([])).toBe('')
  })
})

it('a dictated word is text, even if every object has a property of that name', () => {
  expect(parseInput('constructor')).toEqual({ text: 'constructor' })
})
