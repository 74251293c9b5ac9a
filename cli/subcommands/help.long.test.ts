import { existsSync } from 'node:fs'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { flagsOf, type ParsedArgs, parseFlags } from '../arguments/command.ts'
import { skippedRemediesOf } from '../check/fix-flags.ts'
import { failOnOf, kubernetesVersionOf, releaseOf, scenariosOf, timeoutOf } from '../check/flags.ts'
import { lintChoiceOf } from '../check/lints.ts'
import { reportFiles } from '../check/report/index.ts'
import { GROUPS, runCommandLine } from '../command-line.ts'
import { networkOf } from '../fetch/flags.ts'
import { flagGroupsOf, helpText, screenText } from '../help/text.ts'
import { shardOf, timeOf } from '../parallel/flags.ts'
import { thresholdOf } from '../risks/flags.ts'
import { loadCommand, tableOf } from './help.ts'

const COMMANDS = tableOf(GROUPS)
const commands = await Promise.all(Object.values(COMMANDS).map(([, load]) => load()))

/** Paths depend on where kubefold is installed, and are never broken. */
const linesOver = (width: number, text: string): string[] =>
  text.split('\n').filter((line) => line.length > width && !/^ {2}\S*[/\\]docs[/\\]\S*$/.test(line))

/** The pattern with which released programs read the help. */
const flagsIn = (text: string): string[] => [...text.matchAll(/^ {2}(?:-\w, )?--([\w-]+)/gm)].map(([, name]) => name!)

/** For each flag whose value has a syntax of its own, a function that throws if the value is invalid. */
const READERS: Readonly<Record<string, (args: ParsedArgs) => unknown>> = {
  'allow-host': networkOf,
  'check fail-on': failOnOf,
  'fail-on': thresholdOf,
  'fetch-timeout': networkOf,
  'kubernetes-version': kubernetesVersionOf,
  lint: lintChoiceOf,
  mirror: networkOf,
  release: releaseOf,
  report: (args) => reportFiles(args.list('report').join(',')),
  scenarios: scenariosOf,
  shard: shardOf,
  'skip-remedy': skippedRemediesOf,
  time: timeOf,
  timeout: timeoutOf,
  'token-host': networkOf,
}

async function parseExample(name: string, argv: readonly string[]): Promise<void> {
  const command = await loadCommand(COMMANDS, name)
  const args = parseFlags(command, argv)
  if (command.actions) for (const action of args.positionals.slice(0, 1)) expect(command.actions).toContain(action)
  for (const given of args.given) {
    const { value, completion, isRepeatable } = command.flags[given]!
    const read = READERS[`${name} ${given}`] ?? READERS[given]
    if (/^(N|X|SECONDS)$/.test(value ?? '')) args.number(given, { min: 0 })
    else if (read) read(args)
    else if (Array.isArray(completion))
      expect(completion).toEqual(
        expect.arrayContaining((isRepeatable ? args.list(given).join(',') : args.text(given)!).split(',')),
      )
  }
}

describe.each(commands)('$name', (command) => {
  const names = Object.keys(flagsOf(command)).sort()

  test('the help fits a screen of 80 by 24, with the prompt', () => {
    const text = screenText(command, 80)
    expect(text.split('\n').length, text).toBeLessThan(24)
    expect(linesOver(80, text)).toEqual([])
  })

  test('the complete help has each flag once, and is wrapped only in a terminal', () => {
    expect(flagsIn(helpText(command)).sort()).toEqual(names)
    expect(flagsIn(helpText(command, 80)).sort()).toEqual(names)
    expect(linesOver(80, helpText(command, 80))).toEqual([])
    for (const { help } of Object.values(command.flags)) expect(helpText(command)).toContain(help)
  })

  test('each flag has a task, if the command has tasks', () => {
    const withoutTask = flagGroupsOf(command)
      .at(-1)!
      .flags.map(([name]) => name)
    expect(withoutTask.sort()).toEqual(command.tasks ? ['help'] : names)
  })

  test('each flag that takes a value has a valid example', async () => {
    for (const [name, { value, example }] of Object.entries(command.flags)) {
      expect(example !== undefined, `--${name}`).toBe(value !== undefined)
      if (example) await parseExample(command.name, [`--${name}`, example])
    }
  })

  test('each example is a valid command line', async () => {
    for (const [, line] of command.examples ?? []) {
      const [name, ...argv] = /kubefold ([^|>)]+)/.exec(line)![1]!.trim().replaceAll("'", '').split(' ')
      await parseExample(name!, argv)
    }
  })
})

describe('the command line', () => {
  afterEach(() => {
    vi.restoreAllMocks()
    process.exitCode = 0
  })

  function replace(object: object, key: string, value: unknown): void {
    const before = Object.getOwnPropertyDescriptor(object, key)
    Object.defineProperty(object, key, { value, configurable: true, writable: true })
    onTestFinished(() => {
      if (before) Object.defineProperty(object, key, before)
      else Reflect.deleteProperty(object, key)
    })
  }

  /** What the command prints to a terminal with this many columns, or else to a pipe. */
  async function printed(line: string, columns?: number): Promise<string> {
    replace(process, 'argv', ['node', 'kubefold', ...line.split(' ')])
    replace(process.stdout, 'isTTY', columns !== undefined)
    replace(process.stdout, 'columns', columns)
    const lines: string[] = []
    for (const method of ['log', 'error'] as const)
      vi.spyOn(console, method).mockImplementation((text: string) => void lines.push(text))
    vi.spyOn(process.stdout, 'on').mockReturnThis()
    await runCommandLine()
    return lines.join('\n')
  }

  test.each(['check', 'risks'])(
    '%s has short help in a terminal, and complete help with --all or in a pipe',
    async (name) => {
      const command = await loadCommand(COMMANDS, name)
      expect(flagsIn(await printed(`help ${name}`, 80))).toEqual(command.commonFlags)
      expect(await printed(`${name} --help`, 0)).toBe(screenText(command, 80))
      expect(await printed(`help ${name} --all`, 100)).toBe(helpText(command, 100))
      expect(await printed(`${name} --all -h`, 100)).toBe(helpText(command, 100))
      expect(await printed(`help ${name}`)).toBe(helpText(command))
      expect(await printed(`${name} --help`)).toBe(helpText(command))
    },
  )

  test.each(['check . --all', 'check --all -- --help'])('--all is unknown in "%s"', async (line) => {
    expect(await printed(line, 80)).toContain('unknown flag "--all"')
  })

  test('the list of commands has one line for each, and says where the manual is', async () => {
    const text = await printed('help', 80)
    expect(linesOver(80, text)).toEqual([])
    for (const [name, [summary]] of Object.entries(COMMANDS))
      expect(text.replace(/ +/g, ' ')).toContain(`${name} ${summary}`)
    expect(existsSync(`${/^The manual .*\n +(.*)/m.exec(text)![1]}commands.md`)).toBe(true)
  })
})
