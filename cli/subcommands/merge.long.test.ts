/** Merged shards give the report of the whole search. */

import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest'
import { runCommand, withoutTimes } from '../../tests/helpers/run-command.ts'
import { parseFlags, type Subcommand } from '../arguments/command.ts'
import { jobManifest } from '../explore/job.ts'
import { SHARD_FORMAT } from '../merge/shard-file.ts'
import { check } from './check.ts'
import { explore } from './explore.ts'
import { merge } from './merge.ts'

const failing = vi.hoisted(() => new Set<number>())

/** Makes chosen runs of the real search fail. */
vi.mock('../explore/preset.ts', async (original) => {
  const actual = await original<typeof import('../explore/preset.ts')>()
  const presetTarget: typeof actual.presetTarget = (args) => {
    const target = actual.presetTarget(args)
    return {
      ...target,
      run: (run) => ({ ...target.run(run), hasFailed: failing.has(run) }),
      shrink: (run) => ({ run, seed: 0, plan: [], broken: [], shrinks: 0 }),
    }
  }
  return { presetTarget }
})

const folder = mkdtempSync(join(tmpdir(), 'kubefold-merge-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => {
  failing.clear()
  vi.unstubAllEnvs()
})

const alone = (command: Subcommand, ...argv: readonly string[]) => runCommand(command, ...argv, '--jobs=1')

async function shardsOf(command: Subcommand, count: number, ...argv: readonly string[]) {
  const shards = []
  for (let index = 1; index <= count; index++) shards.push(await alone(command, ...argv, `--shard=${index}/${count}`))
  return shards
}

function mergeTexts(texts: readonly string[], ...flags: readonly string[]) {
  const paths = texts.map((_text, index) => join(folder, `${index}.json`))
  for (const [index, path] of paths.entries()) writeFileSync(path, texts[index]!)
  return runCommand(merge, ...paths, ...flags)
}

const textsOf = (shards: readonly { text: string }[]): string[] => shards.map(({ text }) => text)

describe('explore', () => {
  test('the lowest failing run wins, and later runs are not counted', async () => {
    failing.add(2).add(4)
    const whole = await alone(explore, '--runs=5', '--json')
    const shards = await shardsOf(explore, 3, '--runs=5')
    const merged = await mergeTexts(textsOf(shards).reverse(), '--json')
    expect([merged.code, ...shards.map(({ code }) => code)]).toEqual([1, 0, 1, 1])
    expect(withoutTimes(merged.text)).toBe(withoutTimes(whole.text))
    expect(JSON.parse(merged.text)).toMatchObject({
      runs: 3,
      found: { command: expect.stringContaining('--first-run 2 --runs 1') },
    })
  })

  test("the Job's command runs the shard of its completion index, and its logs merge", async () => {
    const flags = ['--runs=2', '--require-coverage', '--json']
    const { spec } = JSON.parse(jobManifest(parseFlags(explore, [...flags, '--emit-job', '--shards=3'])))
    let log = ''
    for (let index = 0; index < spec.completions; index++) {
      vi.stubEnv('JOB_COMPLETION_INDEX', String(index))
      const { text } = await runCommand(explore, ...spec.template.spec.containers[0].command.slice(2))
      log += ['7 runs…', text].map((line) => `[pod/job-${index}/explore] 2026-01-01T00:00:00Z ${line}\r\n`).join('')
    }
    const whole = await alone(explore, ...flags)
    const merged = await mergeTexts([log], '--json')
    expect([merged.code, withoutTimes(merged.text)]).toEqual([1, withoutTimes(whole.text)])
  })

  test('with a time budget, the report says how to repeat the runs of each shard', async () => {
    const { text } = await mergeTexts(textsOf(await shardsOf(explore, 2, '--time=1ms')))
    expect(text).toMatch(/To repeat these runs:\n.* --seed 1 --runs 1\n.* --first-run 5000000 --runs 1$/)
  })

  test('the Job passes kubefold check', async () => {
    const path = join(folder, 'job.yaml')
    writeFileSync(path, jobManifest(parseFlags(explore, ['--emit-job'])))
    expect(await alone(check, path, '--strict')).toMatchObject({ code: 0 })
    rmSync(path)
  })

  test.each([
    [['--shard=0/2'], 'with I from 1 to N'],
    [['--shard=3/2'], 'with I from 1 to N'],
    [['--shards=2'], '--shards needs JOB_COMPLETION_INDEX'],
    [['--time=10'], '--time must be a duration'],
    [['--emit-job', '--preset=clod'], 'Did you mean "cloud"?'],
  ])('%j is rejected', (argv, message) => expect(alone(explore, ...argv)).rejects.toThrow(message))
})

test('the shards of a module merge into its report', async () => {
  const example = new URL('../../docs/examples/database-operator/buggy.mjs', import.meta.url)
  const path = join(folder, 'module.mjs')
  const firstStep = 'Object.fromEntries(Object.entries(options.steps).slice(0, 1))'
  writeFileSync(
    path,
    `import options from '${example}'\nexport default { ...options, steps: ${firstStep}, faultTypes: ['crash'] }`,
  )
  const argv = [path, '--json', '--runs=2']
  const whole = await alone(explore, ...argv)
  expect(await mergeTexts(textsOf(await shardsOf(explore, 2, ...argv)), '--json')).toEqual({ ...whole, code: 1 })
})

describe('wrong shards', () => {
  let one = ''
  let two = ''
  beforeAll(async () => {
    ;[one = '', two = ''] = textsOf(await shardsOf(explore, 2, '--runs=1'))
  })

  test.each<[() => string[], string]>([
    [() => [one], 'shard 2/2 is missing'],
    [() => [one], "merge that output too: kubefold explore --shard 2/2 '--runs=1'"],
    [() => [[one, two, one.replace('"facts":', '"facts":1')].join('\n')], 'shard 1/2 is given twice'],
    [() => [[one, one, two.slice(0, 200)].join('\n')], '0.json:3: the result of the shard is cut off'],
    [() => [`${one}\n${two.slice(0, 200)}`], 'merge that output too: kubefold explore --shard 2/2'],
    [() => [one, two, one.replace('"facts":', '"facts":1')], 'Their results differ'],
    [() => [one, two, one], 'shard 1/2 is given twice'],
    [
      () => [one, two.replace('--runs=1', '--runs=2')],
      'they ran `kubefold explore --runs=1` and `kubefold explore --runs=2`',
    ],
    [() => [one, two.replace('"count":2', '"count":3')], 'parts of 2 and of 3 shards'],
    [() => [one, two.replace('"kubefold":"', '"kubefold":"1')], 'they were written by kubefold'],
    [() => [one, two].map((text) => text.replace('"kubefold":"', '"kubefold":"1')), 'Merge it with that version'],
    [
      () => [one, two.replace(`Shard":${SHARD_FORMAT}`, `Shard":${SHARD_FORMAT + 1}`)],
      `the shard has format ${SHARD_FORMAT + 1}`,
    ],
    [() => [one, two.slice(0, 200)], '1.json:1: the result of the shard is cut off'],
    [() => [one, '7 runs…'], '1.json contains no result of a shard'],
  ])('case %#', (texts, message) => expect(mergeTexts(texts())).rejects.toThrow(message))

  test('a shard that is cut off in the log can be given in another file', async () => {
    const expected = await mergeTexts([one, two])
    const merged = await mergeTexts([`${one}\n${two.slice(0, 200)}`, two])
    expect(merged).toEqual({ ...expected, code: 0 })
  })

  test.each<[string, () => string[]]>([
    ['an index that ran twice', () => [one, two, one.replace('"seconds":', '"seconds":1')]],
    ['a cut-off result of a replaced Pod', () => [one.slice(0, 200), two, one]],
    ['a result that continues a cut-off line', () => [one.slice(0, 200) + one, two]],
    ['the error of a Pod without a log', () => ['error: container "explore" is waiting to start', one, two]],
  ])('a log with %s gives the same report', async (_name, lines) => {
    const expected = await mergeTexts([one, two], '--json')
    const merged = await mergeTexts([lines().join('\n')], '--json')
    expect([merged.code, withoutTimes(merged.text)]).toEqual([0, withoutTimes(expected.text)])
  })
})

describe('check', () => {
  const input = join(folder, 'check.yaml')

  test.each([
    ['all-on-one-node', 1],
    ['one-on-each-node', 0],
  ])('%s gives the same reports in shards', async (name, code) => {
    copyFileSync(`tests/checks/${name}.yaml`, input)
    const report = join(folder, 'report.sarif')
    const whole = await alone(check, input, '--runs=8', '--json', `--report=${report}`)
    const sarif = readFileSync(report, 'utf8')
    rmSync(report)
    const shards = textsOf(await shardsOf(check, 2, input, '--runs=8'))
    expect(await mergeTexts(shards, '--json', `--report=${report}`)).toEqual({ ...whole, code })
    expect(readFileSync(report, 'utf8')).toBe(sarif)
    writeFileSync(input, '')
    await expect(mergeTexts(shards)).rejects.toThrow('check.yaml has changed since the shards read it')
  })

  test('applications are sharded, and results in the checked folder are ignored', async () => {
    writeFileSync(input, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: Wrong}\n')
    const shards = await shardsOf(check, 2, folder, '--static')
    expect(shards.map(({ code }) => code)).toEqual([1, 0])
    expect(await mergeTexts(textsOf(shards))).toMatchObject({ code: 1, text: expect.stringContaining('Wrong') })
  })

  test('shards with a base give the same report, unless the base has changed', async () => {
    const write = (path: string, name: string, key: string) => {
      mkdirSync(join(folder, path), { recursive: true })
      const text = `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {${key}: a}}`
      writeFileSync(join(folder, path, 'settings.yaml'), text)
    }
    for (const name of ['Known', 'new', 'same']) write(`old/${name}`, name, 'a')
    write('new/Known', 'Known', 'b')
    write('new/new', 'new', 'not valid')
    write('new/same', 'same', 'a')
    const argv = [join(folder, 'new'), `--base=${join(folder, 'old')}`, '--static', '--no-assumptions']
    const whole = await alone(check, ...argv, '--json')
    const shards = await shardsOf(check, 2, ...argv)
    expect(shards.map(({ code }) => code).sort()).toEqual([0, 1])
    expect(await mergeTexts(textsOf(shards), '--json')).toEqual({ ...whole, code: 1 })
    expect(JSON.parse(whole.text).accepted).toMatchObject([{ object: 'ConfigMap default/Known', acceptedBy: 'base' }])
    write('old/same', 'same', 'b')
    await expect(mergeTexts(textsOf(shards))).rejects.toThrow('has changed since the shards read it')
  })

  test('the flags in the note of a time budget repeat its runs', async () => {
    copyFileSync('tests/checks/one-on-each-node.yaml', input)
    const timed = await alone(check, input, '--time=1ms')
    const flags = /replace --time with: (.*)/.exec(timed.text)![1]!.split(' ')
    expect(timed.text).toContain('5 runs were done with a time budget of 1ms')
    expect((await alone(check, input, ...flags)).text).toContain('5 runs')
  })
})
