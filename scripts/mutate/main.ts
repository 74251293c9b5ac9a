/** `npm run mutate`: with folders, tests the tests with planted bugs. Without, tests the checks of the exercises with wrong solutions. */
import { spawnSync } from 'node:child_process'
import { globSync, statSync } from 'node:fs'
import { enableCompileCache } from 'node:module'
import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'

const USAGE =
  'usage: npm run mutate -- FOLDER... [--seed TEXT] [--count N] [--budget SECONDS] [--tests GLOB]... [--id N]...'

/** Tests that run the engine in their own process. Lessons and exercises would take too long. */
const DEFAULT_TESTS = [
  'engine/**/*.test.ts',
  'tests/{checks,node-pressure,transcripts}.test.ts',
  'tests/replay/{controllers,node,scheduler}.test.ts',
  'tests/{rules,settings}/*.test.ts',
]

function fail(message: string): never {
  console.error(`${message}\n${USAGE}`)
  process.exit(2)
}

function wholeNumber(option: string, text: string): number {
  return /^\d+$/.test(text) ? Number(text) : fail(`--${option} must be a whole number, not "${text}".`)
}

function parseOptions() {
  const options = {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '25' },
    budget: { type: 'string', default: '5' },
    tests: { type: 'string', multiple: true, default: DEFAULT_TESTS },
    id: { type: 'string', multiple: true },
  } as const
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return fail((error as Error).message)
  }
}

function engineFolder(path: string): string {
  const folder = relative('.', resolve(path))
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory()
  return isFolder && /^engine\b/.test(folder) ? folder : fail(`"${path}" is not a folder of engine/.`)
}

const args = process.argv.slice(2)

if (args.some((arg) => /^engine\b/.test(relative('.', resolve(arg))))) {
  const { values, positionals } = parseOptions()
  const options = {
    folders: positionals.map(engineFolder),
    seed: values.seed,
    count: wholeNumber('count', values.count),
    budget: wholeNumber('budget', values.budget),
    tests: values.tests,
    ids: (values.id ?? []).map((id) => wholeNumber('id', id)),
  }
  enableCompileCache('dist/mutate/compiled')
  const { mutateFolders } = await import('./mutate-folders.ts')
  await mutateFolders(options)
} else {
  const command = ['cli/bin/kubefold.js', 'exercise', 'test', '--mutate', ...globSync('exercises/*/*/').sort(), ...args]
  process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit' }).status ?? 1
}
