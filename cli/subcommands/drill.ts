/** `kubefold drill`: a generated incident to troubleshoot, in the terminal of `kubefold shell`. */

import { randomInt } from 'node:crypto'
import { withInternet } from '../../engine/cluster/internet.ts'
import type { World } from '../../engine/cluster/world.ts'
import type { Locale } from '../../engine/grading/messages.ts'
import { BUG } from '../help/shared.ts'
import '../../engine/parts/index.ts'
import { buildDrill, chooseDrill, type Drill, drillWorld } from '../../exercises/drills/index.ts'
import { APPLICATIONS, LEVELS, type Level, TOPICS } from '../../exercises/drills/topics.ts'
import { EXIT, type ParsedArgs, type Subcommand, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { deliverSignals } from '../disk/hold-signals.ts'
import { type Attempt, newAttempt } from '../drill/attempt.ts'
import { recentDrills, rememberDrill } from '../drill/history.ts'
import { briefingText, commandRows } from '../drill/report.ts'
import { runInteractive } from '../shell/interactive.ts'
import { playScript } from '../shell/play-script.ts'
import { readScript } from '../shell/script.ts'
import { loadInstalledDescriptions } from '../simulation/descriptions.ts'
import { type Guard, newGuard } from '../simulation/guard.ts'
import { liveWorld } from '../simulation/live-world.ts'
import { printOutput, SPEED_FLAG, scriptText, speedOf } from './shell.ts'

const LANGUAGES: readonly Locale[] = ['en', 'zh-cn']
const MAX_SEED = 2 ** 31 - 1

function oneOf<Name extends string>(noun: string, typed: string, names: readonly Name[]): Name {
  const found = names.find((name) => name === typed)
  if (found === undefined) throw new UsageError(unknownName(noun, typed, names))
  return found
}

function codeOf(args: ParsedArgs): string {
  const [code] = args.positionals
  const conflict = ['topic', 'app', 'level', 'seed'].find((flag) => args.given.includes(flag))
  if (code !== undefined && conflict)
    throw new UsageError(`a code already determines the drill. Leave out either "${code}" or --${conflict}`)
  if (code !== undefined) return code
  const topic = args.text('topic')
  const application = args.text('app')
  // A seed must give the same drill to everyone, so it ignores the user's history.
  const origin = args.given.includes('seed')
    ? { seed: args.number('seed', { min: 0, max: MAX_SEED }) }
    : { seed: randomInt(MAX_SEED), recent: recentDrills() }
  return chooseDrill({
    ...origin,
    level: args.number('level', { min: 1, max: LEVELS.length }) as Level,
    ...(topic !== undefined && { topic: oneOf('topic', topic, TOPICS) }),
    ...(application !== undefined && { application: oneOf('application', application, APPLICATIONS) }),
  })
}

export function drillOf(args: ParsedArgs): Drill {
  const built = buildDrill(codeOf(args))
  if (typeof built === 'string') throw new UsageError(built)
  const topic = args.text('topic')
  const application = args.text('app')
  if (application && topic && !built.topics.some((name) => name === topic))
    throw new UsageError(`the application "${application}" has no drill about "${topic}". Leave out --app or --topic`)
  return built
}

/** Resolves with the cluster as the learner left it. */
async function playInteractively(world: World, speed: number, guard: Guard, attempt: Attempt): Promise<World> {
  const live = liveWorld(world, speed, guard)
  try {
    await runInteractive(live, attempt)
    return live.now()
  } finally {
    live.stop()
  }
}

async function run(args: ParsedArgs): Promise<number> {
  const locale = oneOf('language', args.text('lang')!, LANGUAGES)
  const speed = speedOf(args)
  const chosen = drillOf(args)
  loadInstalledDescriptions()
  rememberDrill(chosen.code)
  await deliverSignals()
  const initial = drillWorld(chosen)
  printOutput(`${briefingText(chosen, initial, locale)}\n\n`)
  const attempt = newAttempt(chosen, initial, locale, process.stdin.isTTY === true)
  const guard = newGuard(`drill:${chosen.code}`)
  const world = process.stdin.isTTY
    ? await playInteractively(withInternet(initial), speed, guard, attempt)
    : playScript(withInternet(initial), readScript(scriptText()), printOutput, guard, attempt).world
  const { isSolved, text } = attempt.end(world)
  printOutput(`\n${text}\n`)
  if (guard.hasFailed()) return EXIT.internal
  return isSolved ? EXIT.ok : EXIT.failed
}

export const drill: Subcommand = {
  name: 'drill',
  usage: '[CODE] [flags]',
  summary: 'Generates an incident on a simulated cluster, and opens a shell in which you find and fix its causes.',
  details: [
    'Each drill has a CODE, with which you can repeat or share it. Ctrl-D ends the drill. Piped input runs as a script, as in `kubefold shell`.',
    { title: 'Besides the commands of `kubefold shell`, you can type', rows: commandRows('en') },
  ],
  examples: [
    ['Start a random drill.', 'kubefold drill'],
    ['Practice Services, in an incident with two causes.', 'kubefold drill --topic services --level 2'],
    ['Open a drill that was shared with you.', 'kubefold drill 11-qcno'],
  ],
  commonFlags: ['topic', 'app', 'level', 'lang'],
  exitCodes: {
    0: 'The incident is resolved.',
    1: 'It is not resolved, or you gave up.',
    2: 'The command line is invalid.',
    3: BUG,
  },
  pages: ['course.md'],
  flags: {
    topic: {
      value: 'TOPIC',
      completion: TOPICS,
      example: 'services',
      help: `Practice this topic, such as services or storage. At least one cause of the incident belongs to it. The topics are ${TOPICS.join(', ')}.`,
    },
    app: {
      value: 'NAME',
      completion: APPLICATIONS,
      example: 'queue',
      help: `Break this application: ${APPLICATIONS.join(', ')}. By default, the applications take turns. With --seed, the default is web.`,
    },
    level: {
      value: 'N',
      default: '1',
      completion: LEVELS.map(String),
      example: '2',
      help: 'Give the incident N causes, from 1 to 3.',
    },
    seed: {
      value: 'N',
      example: '7',
      help: 'Choose the drill with this seed, so that everyone gets the same one. By default, the drill is random, and avoids the causes of your last drills.',
    },
    lang: {
      value: 'LANG',
      default: 'en',
      completion: LANGUAGES,
      example: 'zh-cn',
      help: 'Show the drill in this language: en or zh-cn.',
    },
    speed: SPEED_FLAG,
  },
  maxPositionals: 1,
  run,
}
