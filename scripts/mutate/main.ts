/** `npm run test-the-tests`: with folders, tests the tests with planted bugs. Without, tests the checks of the exercises with wrong solutions. */
import { spawnSync } from 'node:child_process'
import { globSync, statSync } from 'node:fs'
import { enableCompileCache } from 'node:module'
import { relative, resolve, sep } from 'node:path'
import { parseArgs } from 'node:util'
import { defaultTestFiles } from './test-files.ts'
import { fail } from './usage.ts'

function wholeNumber(option: string, text: string): number {
  return /^\d+$/.test(text) ? Number(text) : fail(`--${option} must be a whole number, not "${text}".`)
}

function parseOptions() {
  const options = {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '25' },
    budget: { type: 'string', default: '5' },
    tests: { type: 'string', multiple: true },
    id: { type: 'string', multiple: true },
    only: { type: 'string', multiple: true },
    unreached: { type: 'boolean', default: false },
  } as const
  try {
    return parseArgs({ options, allowPositionals: true })
  } catch (error) {
    return fail((error as Error).message)
  }
}

const isMutable = (path: string): boolean =>
  /^(engine|lessons\/(site|shared))(\/|$)/.test(relative('.', resolve(path)).replaceAll(sep, '/'))

function filesMatching(glob: string): readonly string[] {
  const files = globSync(glob).sort()
  return files.length > 0 ? files : fail(`--tests "${glob}" matches no file.`)
}

function sourceFolder(path: string): string {
  const folder = relative('.', resolve(path))
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory()
  return isFolder && isMutable(path)
    ? folder
    : fail(`"${path}" is not a folder of engine/, lessons/site/ or lessons/shared/.`)
}

const args = process.argv.slice(2)

if (args.some(isMutable)) {
  const { values, positionals } = parseOptions()
  if (positionals.length === 0) fail('Name at least one folder of engine/, lessons/site/ or lessons/shared/.')
  const folders = positionals.map(sourceFolder)
  const options = {
    folders,
    seed: values.seed,
    count: wholeNumber('count', values.count),
    budget: wholeNumber('budget', values.budget),
    testFiles: values.tests?.flatMap(filesMatching) ?? defaultTestFiles(folders),
    ids: (values.id ?? []).map((id) => wholeNumber('id', id)),
    only: (values.only ?? folders).map((path) => relative('.', resolve(path))),
    listsUnreached: values.unreached,
  }
  enableCompileCache('dist/mutate/compiled')
  const { mutateFolders } = await import('./mutate-folders.ts')
  await mutateFolders(options)
  // A test that a mutant has interrupted can leave a server or a timer behind.
  process.exit(0)
} else {
  const command = [
    'cli/bin/kubefold.js',
    'exercise',
    'test',
    '--mutate',
    ...globSync('exercises/[0-9]*/*/').sort(),
    ...args,
  ]
  process.exitCode = spawnSync(process.execPath, command, { stdio: 'inherit' }).status ?? 1
}
