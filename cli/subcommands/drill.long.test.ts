import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { World } from '../../engine/cluster/world.ts'
import { drillWorld } from '../../exercises/drills/index.ts'
import { parseFlags } from '../arguments/command.ts'
import { newAttempt } from '../drill/attempt.ts'
import { recentDrills, rememberDrill } from '../drill/history.ts'
import { helpText } from '../help/text.ts'
import { playScript } from '../shell/play-script.ts'
import { readScript } from '../shell/script.ts'
import { drill as command, drillOf } from './drill.ts'

const cache = mkdtempSync(join(tmpdir(), 'kubefold-drill-'))
beforeAll(() => void vi.stubEnv('KUBEFOLD_CACHE', cache))
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(cache, { recursive: true })
})

const chosen = (...args: string[]) => drillOf(parseFlags(command, args))

const drill = chosen('--topic', 'services', '--seed', '1')
const [cause] = drill.causes
const [causeText] = drill.text.en.causes

test('a seed, a topic and a level determine the drill, and its code opens it again', () => {
  expect(drill.topics).toEqual(['services'])
  expect(chosen('--topic', 'services', '--seed', '1').code).toBe(drill.code)
  expect(chosen(drill.code).causes).toEqual(drill.causes)
  expect(chosen('--level', '2', '--seed', '1').causes).toHaveLength(2)
})

test('a drill has no cause of the last ones, unless a seed determines it', () => {
  const ids = [1, 2, 3, 4].map(() => {
    const { code, causes } = chosen('--topic', 'storage')
    rememberDrill(code)
    return causes[0].id
  })
  expect(new Set(ids).size).toBe(4)
  const seeded = chosen('--seed', '2').code
  rememberDrill(seeded)
  expect(chosen('--seed', '2').code).toBe(seeded)
})

test.each([
  [['--app', 'queu'], 'unknown application "queu". Did you mean "queue"?'],
  [['--app', 'queue', '--topic', 'rbac'], 'the application "queue" has no drill about "rbac"'],
  [['--topic', 'storag'], 'unknown topic "storag". Did you mean "storage"?'],
  [['--level', '4'], '--level must be an integer from 1 to 3, not "4"'],
  [['--seed', 'x'], '--seed must be an integer'],
  [['--lang', 'de'], 'unknown language "de". Use one of: en, zh-cn'],
  [[drill.code, '--level', '2'], 'a code already determines the drill'],
  [['nonsense'], 'This is not a drill code'],
])('drill %j is a usage error', async (args, message) => {
  await expect(command.run(parseFlags(command, args))).rejects.toThrow(message)
})

test('the help lists the commands of a drill and its exit codes', () => {
  expect(helpText(command)).toMatch(/drill give-up.*Exit codes:\n +0 +The incident is resolved/s)
})

test('a criterion that is met only after the cluster has run ahead says so', () => {
  // The DNS server is on a node whose kubelet has stopped. It is replaced after five minutes, and the node stays down.
  const stopped = chosen('12b-bljj')
  const initial = drillWorld(stopped)
  const { text, isSolved } = newAttempt(stopped, initial, 'en', false).end(initial)
  expect(text).toMatch(
    /\[x\] The service answers.*\n +This is not true yet, but will be if you wait.*\n +\[ \] The nodes/,
  )
  expect(text).toMatch(/\[x\] The standing rules.*\n +\[ \] The service recovers/)
  expect(isSolved).toBe(false)
})

describe('a script', () => {
  let initial: World
  beforeAll(() => {
    initial = drillWorld(drill)
  })

  function play(script: string, locale = 'en', isInteractive = false) {
    let out = ''
    const attempt = newAttempt(drill, initial, locale, isInteractive)
    const write = (text: string) => {
      out += text
    }
    const { world } = playScript(initial, readScript(script), write, undefined, attempt)
    return { out, ...attempt.end(world) }
  }

  test('is graded before the display checks the present, because both share a cache', () => {
    const times: number[] = []
    const evaluate = ({ now }: World) => void times.push(now)
    const tasks = [{ ...drill.exercise.tasks[0]!, check: { evaluate } }]
    newAttempt({ ...drill, exercise: { ...drill.exercise, tasks } }, initial, 'en', false).end(initial)
    expect(times[0]).toBeGreaterThan(initial.now)
    expect(times.at(-1)).toBe(initial.now)
  })

  test('gets an alert of two lines, and the standing rules only on request', () => {
    const [briefing, rules] = play('drill briefing\ndrill rules').out.split('$ drill rules')
    expect(briefing).toMatch(/Alert\n {2}ServiceDown.*\n {2}20 of the last 20 requests.*\n\n/)
    for (const rule of drill.text.en.rules)
      expect([briefing.includes(rule), rules.includes(rule)]).toEqual([false, true])
  })

  test('that only asks gets hints in steps, and no post-mortem', () => {
    const { out, text, isSolved } = play(
      'drill hint\ndrill hint\ndrill post-mortem\ndrill hint | cat\ncat <<E\ndrill hint\nE',
    )
    expect(out).toContain(`Hint 1: ${causeText.hints[0]}\n$ drill hint\nHint 2: ${causeText.hints[1]}\n`)
    expect(out).toContain('The post-mortem is shown once the incident is resolved')
    expect(out).toContain('on a line of its own')
    expect(out).toMatch(/> E\ndrill hint\n$/)
    expect(out + text).not.toContain(causeText.explanation)
    expect(text).toContain(
      'are deleted.\n      This is tested once the other criteria are met.\nThe incident is not resolved.',
    )
    expect(isSolved).toBe(false)
  })

  test('gets a hint from `hint` too, and pays one for `why`', () => {
    const { out } = play('hint\nwhy\nwhy --fix\ndrill hint')
    expect(out).toContain(`$ hint\nHint 1: ${causeText.hints[0]}\n`)
    expect(out.match(/counts as one hint/g)).toHaveLength(1)
    expect(out).toContain(`Hint 3: ${causeText.hints[1]}\n`)
  })

  test.each([false, true])('is told to run `drill post-mortem` only at a terminal (%s)', (isInteractive) => {
    const { out, isSolved } = play([...cause.fix, 'drill status'].join('\n'), 'en', isInteractive)
    expect([isSolved, out.includes('Run `drill post-mortem`')]).toEqual([true, isInteractive])
  })

  test('that gives up reads the post-mortem, and cannot solve the drill afterwards', () => {
    const { out, isSolved } = play(['drill give-up', ...cause.fix, 'drill status'].join('\n'), 'zh-cn')
    const { explanation, prevention } = drill.text['zh-cn'].causes[0]
    for (const part of [explanation, prevention, cause.diagnosis[0].shows, cause.source.url, `/zh-cn/${cause.lesson}/`])
      expect(out).toContain(part)
    expect(out).toMatch(/故障已解决。\n$/)
    expect(isSolved).toBe(false)
  })
})

test('the command exits with 0 and shows the post-mortem if its input fixes the cause', () => {
  const main = fileURLToPath(new URL('../bin/kubefold.js', import.meta.url))
  const input = cause.fix.join('\n')
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, 'drill', drill.code], {
    input,
    env: process.env,
    encoding: 'utf8',
  })
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  expect(recentDrills().at(-1)).toBe(drill.code)
  const [before, after] = stdout.split('The incident is resolved.')
  expect(before).toContain(drill.text.en.page)
  expect(before).not.toContain(causeText.title)
  expect(after).toContain(causeText.title)
})
