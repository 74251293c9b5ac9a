/** `:set` and `~/.vimrc`. */
import { expect, test } from 'vitest'
import { DEFAULT_OPTIONS, effectiveOptions, readVimrc, runOptionCommands } from './vim-options.ts'
import { VIM_STRINGS } from './vim-strings.ts'

const strings = VIM_STRINGS.en
const run = (line: string) => runOptionCommands(DEFAULT_OPTIONS, line, strings)

test.each([
  ['set noet ts=2 sw:4 noai nonu', { expandtab: false, tabstop: 2, shiftwidth: 4, autoindent: false, number: false }],
  ['se list! invwrap rnu | syntax off " ts=1', { list: true, wrap: true, relativenumber: true, syntax: false }],
  ['set ts=4 ts+=2 sw=8 sw& nocompatible', { tabstop: 6 }],
  ['filetype plugin indent off', { filetypeIndent: false }],
])('%s', (line, changed) => {
  expect(run(line)).toEqual({ options: { ...DEFAULT_OPTIONS, ...changed }, messages: [] })
})

test.each([
  ['set ts et? nolist?', 'tabstop=8 expandtab nolist'],
  ['set paste et? ai? sts? nopaste et?', 'noexpandtab noautoindent softtabstop=0 expandtab'],
  ['set ts=0', 'E487: Argument must be positive: ts=0'],
  ['set ts=x', 'E521: Number required after =: ts=x'],
  ['set nots nu=1', 'E474: Invalid argument: nots E474: Invalid argument: nu=1'],
  ['set mouse=a', '"mouse=a" is not modelled'],
])('%s says %s', (line, text) => {
  expect(
    run(line)
      .messages.map((message) => message.text)
      .join(' '),
  ).toContain(text)
})

test('sw=0 follows tabstop, and sts=-1 follows shiftwidth', () => {
  expect(effectiveOptions(run('set ts=3 sw=0 sts=-1').options)).toMatchObject({ shiftwidth: 3, softtabstop: 3 })
})

test('a vimrc applies what is modelled, and names the lines of the rest', () => {
  const vimrc =
    '" mine\ncolorscheme desert\nif 0\n set list\nendif\n:set cuc ts=4\nautocmd FileType yaml setlocal sw=6\n'
  const { options, messages } = readVimrc(vimrc, 'pod.yaml', strings)
  expect(options).toEqual({ ...DEFAULT_OPTIONS, tabstop: 4, shiftwidth: 6 })
  expect(messages.map(({ text }) => text.split(' is not')[0])).toEqual([
    '~/.vimrc, line 2: "colorscheme desert"',
    '~/.vimrc, line 3: "if 0"',
    '~/.vimrc, line 6: "cuc"',
  ])
  expect(readVimrc(vimrc, 'notes.txt', strings).options.shiftwidth).toBe(2)
})

test.each([
  'if 0 | set list | endif',
  'autocmd FileType python setlocal ts=4 | setlocal sw=8',
  'fun! Wide()\n set sw=8\nendfun',
])('a vimrc skips the settings that belong to %j', (text) => {
  const { options, messages } = readVimrc(`${text}\nset nonu`, 'pod.yaml', strings)
  expect(options).toEqual({ ...DEFAULT_OPTIONS, number: false })
  expect(messages).toHaveLength(1)
})
