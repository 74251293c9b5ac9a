/** Follows the steps of a page in an empty folder, in which only the package and vitest are installed. */
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { build } from '../../scripts/build/main.ts'
import { edited, missingPassage, type Step } from './steps.ts'

await build(['command', 'library', 'schemas'])

const ROOT = join(import.meta.dirname, '../..')

const LINKS: Readonly<Record<string, string>> = {
  vitest: 'node_modules/vitest',
  'fast-check': 'node_modules/fast-check-5',
  '.bin/kubefold': 'cli/bin/kubefold.js',
  '.bin/vitest': 'node_modules/.bin/vitest',
}

/** The library's entry point is a copy, because vitest would spend many seconds to transform a bundle whose real path is outside node_modules. */
function linkPackage(destination: string, folder = ''): void {
  mkdirSync(join(destination, folder))
  for (const path of readdirSync(join(ROOT, folder)).map((name) => join(folder, name))) {
    if (path === 'dist') linkPackage(destination, path)
    else if (path === join('dist', 'kubefold.js')) copyFileSync(join(ROOT, path), join(destination, path))
    else symlinkSync(join(ROOT, path), join(destination, path))
  }
}

interface Result {
  readonly printed: string
  readonly exitCode: number
  /** The working directory after the command. */
  readonly folder: string
}

interface Shell {
  readonly run: (command: string) => Promise<Result>
  /** Also ends the commands that run in the background. */
  readonly close: () => void
}

function startShell(folder: string, home: string): Shell {
  const author = { NAME: 'Reader', EMAIL: 'reader@example.com' }
  const identity = ['AUTHOR', 'COMMITTER'].flatMap((role) =>
    Object.entries(author).map(([key, value]) => [`GIT_${role}_${key}`, value]),
  )
  const PATH = [join(folder, 'node_modules/.bin'), dirname(process.execPath), process.env.PATH].join(':')
  const env = { ...Object.fromEntries(identity), PATH, HOME: home, NO_COLOR: '1', npm_config_offline: 'true' }
  const bash = spawn('bash', ['-o', 'pipefail'], {
    cwd: folder,
    env,
    detached: true,
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const lines = createInterface({ input: bash.stdout })[Symbol.asyncIterator]()
  const end = randomUUID()
  return {
    async run(command) {
      bash.stdin.write(`{ ${command}\n} </dev/null 2>&1\necho "${end} $? $PWD"\n`)
      let printed = ''
      for (let next = await lines.next(); !next.done; next = await lines.next()) {
        const [text, status] = next.value.split(`${end} `)
        if (status === undefined) printed += `${text}\n`
        else
          return { printed: printed + text, exitCode: Number.parseInt(status, 10), folder: status.replace(/^\d+ /, '') }
      }
      throw new Error(`the shell ended during "${command}":\n${printed}`)
    },
    close: () => void (bash.exitCode === null && process.kill(-bash.pid!, 'SIGKILL')),
  }
}

function problemOf(step: Step & { kind: 'command' }, { printed, exitCode }: Result): string | undefined {
  if (exitCode !== step.exitCode) return `exited with ${exitCode}, not ${step.exitCode}`
  const passage = missingPassage(step.output, printed)
  return passage && `did not print:\n${passage}`
}

export interface Failure {
  readonly step: Step
  readonly printed: string
  readonly problem: string
}

/** Runs every step, and returns the commands that did not do what the page says. Throws if a file cannot be edited as the page says. */
export async function failuresOf(steps: readonly Step[]): Promise<Failure[]> {
  const home = mkdtempSync(join(tmpdir(), 'kubefold-manual-'))
  let folder = join(home, 'work')
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true })
  for (const [name, target] of Object.entries(LINKS))
    symlinkSync(join(ROOT, target), join(folder, 'node_modules', name))
  linkPackage(join(folder, 'node_modules/kubefold'))
  const shell = startShell(folder, home)
  const failures: Failure[] = []
  try {
    for (const step of steps) {
      if (step.kind === 'command') {
        const result = await shell.run(step.command)
        folder = result.folder
        const problem = problemOf(step, result)
        if (problem) failures.push({ step, printed: result.printed, problem })
        continue
      }
      const path = join(folder, step.file)
      mkdirSync(dirname(path), { recursive: true })
      writeFileSync(path, step.kind === 'save' ? step.text : edited(readFileSync(path, 'utf8'), step.text))
    }
    return failures
  } finally {
    shell.close()
    rmSync(home, { recursive: true, force: true, maxRetries: 3 })
  }
}
