import { expect, test } from 'vitest'
import type { Command } from '../../engine/shell/command.ts'
import { parseScript } from '../../engine/shell/parse.ts'
import { resume } from '../../engine/shell/run.ts'
import { type Shell, withScript } from '../../engine/shell/state.ts'
import type { Script } from '../../engine/shell/syntax.ts'
import { exceed } from '../../engine/std/budget.ts'
import { missing } from '../../engine/std/part.ts'
import { runScript, testHost, testShell } from './run-script.ts'

const RUNAWAYS: readonly (readonly [script: string, limit: string])[] = [
  ['f() { f; }; f', 'nested shell commands'],
  [`x='eval "$x"'; eval "$x"`, 'nested shell commands'],
  ['echo ". ./s" > s; . ./s', 'nested shell commands'],
  ['f() { x=$(f); }; f', 'nested subshells'],
  ['f() { (f); (f); }; f', 'nested subshells'],
  ['f() { f | cat; }; f', 'nested subshells'],
  [`export x='sh -c "$x"'; sh -c "$x"`, 'nested subshells'],
  [':(){ :|:& };:; sleep 9', 'processes of one shell'],
  ['while :; do sleep 99 & done', 'processes of one shell'],
  ['while :; do echo y; done', 'never sleeps or waits'],
  ['x=a; while :; do x=$x$x; done', 'characters in one string'],
  ['a=({1..100001})', 'variables and array elements'],
  ['x=$(cat /dev/zero)', 'characters in one string'],
  ['wc -c /dev/urandom', 'characters in one string'],
  ['printf %999999999s x', 'characters in one string'],
  ['echo {1..100000000}', 'words in one shell command'],
  ['echo {1..999}{1..999}{1..999}', 'words in one shell command'],
  ['x=x; echo $((x))', 'levels of nesting'],
  [`echo $((${'('.repeat(5000)}1${')'.repeat(5000)}))`, 'levels of nesting'],
  [`${'{ '.repeat(5000)}:${'; }'.repeat(5000)}`, 'levels of nesting'],
  [`echo ${'$('.repeat(1000)}:${')'.repeat(1000)}`, 'levels of nesting'],
  [`echo ${'${a:-'.repeat(1000)}${'}'.repeat(1000)}`, 'levels of nesting'],
  [`echo ${'{a,'.repeat(1000)}${'}'.repeat(1000)}`, 'levels of nesting'],
  [`${'command '.repeat(5000)}true`, 'levels of nesting'],
]

for (const [script, limit] of RUNAWAYS)
  test(`a runaway fails at a limit: ${script.slice(0, 50)}`, () => {
    const { stderr, code } = runScript(script)
    expect(stderr).toContain(limit)
    expect(code).toBeGreaterThan(0)
  })

test('aliases that name each other are expanded once', () => {
  expect(runScript('alias a=b b=a; a')).toMatchObject({ stderr: 'bash: a: command not found\n', code: 127 })
})

const throwing = (run: () => never) => ({ host: { command: (): Command => ({ run }) } })

test('a program that reaches a limit fails alone', () => {
  const result = runScript(
    'tool; echo $?',
    throwing(() => exceed({ what: 'things', max: 3 })),
  )
  expect(result).toEqual({ stdout: '1\n', stderr: "tool: kubefold's limit of 3 things was exceeded\n", code: 0 })
})

test('a bug in a program is reported even if stderr is redirected', () => {
  const result = runScript(
    'tool 2>/dev/null; echo $?',
    throwing(() => JSON.parse('{') as never),
  )
  expect(result).toMatchObject({ stdout: '70\n', stderr: expect.stringContaining('tool: internal error in kubefold') })
})

test('a missing part reaches the caller', () => {
  expect(() =>
    runScript(
      'tool',
      throwing(() => missing('extras')),
    ),
  ).toThrow('part "extras" is not loaded')
})

test('Ctrl-C ends a busy loop, undoes its redirections and spares background pipelines', () => {
  const host = testHost(() => 1000, { interactive: true })
  const enter = (shell: Shell, line: string) =>
    resume(withScript(shell, (parseScript(line) as { script: Script }).script), { type: 'go' }, host)
  const [busy, { isBusy }] = enter(
    testShell(),
    'sleep 9 | cat & f() { local x=1; while :; do :; done; }; f > /dev/null',
  )
  expect(isBusy).toBe(true)
  const [idle] = resume(busy, { type: 'interrupt' }, host)
  const [, { printed }] = enter(idle, 'echo "$? [$x]"; jobs')
  expect(printed.map(({ text }) => text).join('')).toMatch(/^130 \[\]\n\[1\] +Running +sleep 9 \| cat\n$/)
})

test('a fork bomb at a terminal is stopped once, and the terminal goes on', () => {
  const { stdout, stderr } = runScript(':(){ :|:& };:; sleep 9; jobs; echo alive', { host: { interactive: true } })
  expect(stderr.match(/limit of/g)).toHaveLength(1)
  expect(stdout).toMatch(/(^|Done.*\n)alive\n$/)
})
