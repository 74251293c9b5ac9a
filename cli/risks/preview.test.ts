import xterm from '@xterm/xterm'
import { expect, test } from 'vitest'
import { startPreview } from './preview.ts'

const riskOf = (name) => ({ effect: `${name} is down`, trigger: 'a node fails', cause: 'it has a single replica' })

/** A real terminal emulator, which has shown the command. */
function screen({ columns = 40, rows = 12, isTTY = true, env = {} } = {}) {
  const terminal = new xterm.Terminal({ cols: columns, rows, convertEol: true, allowProposedApi: true })
  terminal.write('$ kubefold risks .\n')
  const preview = startPreview(() => {}, { isTTY, columns, rows, write: (text) => terminal.write(text) }, env)
  async function lines() {
    await new Promise((resolve) => terminal.write('', resolve))
    const { active } = terminal.buffer
    return Array.from({ length: active.length }, (_, row) => active.getLine(row).translateToString(true)).filter(
      Boolean,
    )
  }
  return { preview, lines }
}

test('the risks of each application join those that are shown', async () => {
  const { preview, lines } = screen({ columns: 80 })
  preview.add('a', [riskOf('web')])
  preview.add('b', [riskOf('db')])
  expect(await lines()).toEqual([
    '$ kubefold risks .',
    'Risks so far, before their fixes are tried:',
    '- a: web is down when a node fails: it has a single replica.',
    '- b: db is down when a node fails: it has a single replica.',
  ])
})

test('only the first risk is announced, and the ranked risks replace it', async () => {
  const { preview, lines } = screen({ columns: 80 })
  preview.announce(riskOf('db'))
  preview.announce(riskOf('cache'))
  expect((await lines()).slice(1)).toEqual(['First risk found: db is down when a node fails: it has a single replica.'])
  preview.add('a', [riskOf('web')])
  expect((await lines()).slice(2)).toEqual(['- a: web is down when a node fails: it has a single replica.'])
})

test('the risks that do not fit on the screen are counted', async () => {
  const { preview, lines } = screen()
  preview.add('a', ['a', 'b', 'c', 'd', 'e'].map(riskOf))
  expect((await lines()).at(-1)).toBe('… and 2 more')
})

test.each([
  ['wrapped sentences', ['web', 'db']],
  ['more risks than fit', [...'abcdefghijklmnop']],
  ['a name that is longer than a row', ['x'.repeat(100)]],
  ['a name that fills a row exactly', ['x'.repeat(38)]],
  ['wide characters', ['商店'.repeat(30)]],
  ['a name with an escape sequence', ['\u001b[5Aweb']],
])('erasing %s leaves only the command', async (_, names) => {
  const { preview, lines } = screen()
  preview.add('a', names.map(riskOf))
  expect((await lines()).length).toBeGreaterThan(3)
  preview.erase()
  preview.erase()
  expect(await lines()).toEqual(['$ kubefold risks .'])
})

test.each([
  ['a log', { isTTY: false }, [riskOf('web')]],
  ['a terminal that cannot move its cursor', { env: { TERM: 'dumb' } }, [riskOf('web')]],
  ['a terminal, if there is no risk', {}, []],
])('nothing is written to %s', async (_, options, risks) => {
  const { preview, lines } = screen(options)
  preview.add('a', risks)
  expect(await lines()).toEqual(['$ kubefold risks .'])
})
