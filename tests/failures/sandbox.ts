/** Runs the built command in a folder of its own, under one failure of its surroundings. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

export const BUILT = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url))
const SEND_SIGNAL = fileURLToPath(new URL('./send-signal.cjs', import.meta.url))

/** The text of each file. A folder has null. */
export type Tree = Readonly<Record<string, string | null>>

export interface Conditions {
  /** A line of the shell, in which `"$@"` is the command. */
  readonly shell?: string
  /** The reader of standard output and standard error has gone before the command starts. */
  readonly closesPipes?: boolean
  readonly readOnly?: 'folders' | 'files' | 'all'
  /** See send-signal.cjs. */
  readonly signal?: 'interrupt' | 'stop' | undefined
  readonly env?: NodeJS.ProcessEnv
}

export interface Outcome {
  /** As a shell reports it. */
  readonly exit: number
  readonly stdout: string
  readonly stderr: string
  readonly before: Tree
  readonly after: Tree
}

/** Without this capability, permissions bind root as they bind any owner. `setpriv` is part of util-linux. */
const OBEY_PERMISSIONS =
  process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override', '--inh-caps=-dac_override'] : []

const namesIn = (root: string): readonly string[] => readdirSync(root, { recursive: true, encoding: 'utf8' })

const isFolder = (path: string): boolean => statSync(path).isDirectory()

const treeOf = (root: string): Tree =>
  Object.fromEntries(
    namesIn(root).map((name) => [name, isFolder(join(root, name)) ? null : readFileSync(join(root, name), 'utf8')]),
  )

function setReadOnly(root: string, which: Conditions['readOnly']): void {
  for (const path of [root, ...namesIn(root).map((name) => join(root, name))])
    if (isFolder(path)) chmodSync(path, which === 'all' || which === 'folders' ? 0o555 : 0o755)
    else chmodSync(path, which === 'all' || which === 'files' ? 0o444 : 0o644)
}

export async function runInSandbox(
  commandLine: string,
  files: Readonly<Record<string, string>>,
  { shell = 'exec "$@"', closesPipes, readOnly, signal, env }: Conditions,
): Promise<Outcome> {
  const cwd = mkdtempSync(join(tmpdir(), 'kubefold-failure-'))
  try {
    for (const [name, contents] of Object.entries(files)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true })
      writeFileSync(join(cwd, name), contents)
    }
    setReadOnly(cwd, readOnly)
    const before = treeOf(cwd)
    const command = [process.execPath, '--require', SEND_SIGNAL, BUILT, ...commandLine.split(' ')]
    const child = spawn('sh', ['-c', shell, 'sh', ...(readOnly ? OBEY_PERMISSIONS : []), ...command], {
      cwd,
      env: { ...process.env, ...env, TEST_SIGNAL: signal },
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: 120_000,
      killSignal: 'SIGKILL',
    })
    if (closesPipes) for (const pipe of [child.stdout, child.stderr]) pipe.destroy()
    const read = (pipe: Readable): Promise<string> | string => (closesPipes ? '' : text(pipe))
    const [stdout, stderr, ending] = await Promise.all([read(child.stdout), read(child.stderr), once(child, 'exit')])
    const [code, killedBy] = ending as [number | null, NodeJS.Signals]
    return { exit: code ?? 128 + constants.signals[killedBy], stdout, stderr, before, after: treeOf(cwd) }
  } finally {
    setReadOnly(cwd, undefined)
    rmSync(cwd, { recursive: true })
  }
}
