/** Runs a command line in a shell that has the text tools and a few files in memory, but no cluster. */
import '../../engine/parts/extras.ts'
import '../../engine/parts/helm.ts'
import type { ShellFiles } from '../../engine/shell/command.ts'
import { COMMANDS } from '../../engine/shell/commands/index.ts'
import type { ShellHost } from '../../engine/shell/interpreter/context.ts'
import { parseScript } from '../../engine/shell/parse.ts'
import { resume } from '../../engine/shell/run.ts'
import { newShell, withScript } from '../../engine/shell/state.ts'
import { getOwn } from '../../engine/std/own.ts'

export const FIXTURES: Readonly<Record<string, string>> = {
  f: 'pear 3\napple 12\nfig 7\napple 1\n',
  g: 'pear 3\nApple  12\n\nkiwi 5\napple 1\n',
  p: 'root:x:0:/bin/bash\nweb:x:101:/bin/sh\ndb:x:20:/bin/sh\n',
}

const MISSING = { failure: 'No such file or directory' }

/** A directory has no text. */
function memoryFiles(): ShellFiles {
  const entries = new Map<string, { text?: string; mode: number }>([
    ...['/', '/home', '/tmp'].map((path) => [path, { mode: 0o755 }] as const),
    ...Object.entries(FIXTURES).map(([name, text]) => [`/home/${name}`, { text, mode: 0o644 }] as const),
  ])
  const isDirectory = (path: string) => entries.has(path) && entries.get(path)!.text === undefined
  const parentOf = (path: string) => path.slice(0, path.lastIndexOf('/')) || '/'
  const childrenOf = (path: string) => [...entries.keys()].filter((child) => child !== '/' && parentOf(child) === path)
  return {
    read: (path) => entries.get(path)?.text ?? (isDirectory(path) ? { failure: 'Is a directory' } : MISSING),
    write: (path, text) =>
      isDirectory(parentOf(path)) ? void entries.set(path, { mode: 0o644, ...entries.get(path), text }) : MISSING,
    list: (path) =>
      isDirectory(path)
        ? childrenOf(path)
            .map((child) => child.split('/').at(-1)!)
            .sort()
        : MISSING,
    stat: (path) => {
      const entry = entries.get(path)
      return (
        entry && {
          kind: isDirectory(path) ? 'directory' : 'file',
          mode: entry.mode,
          size: entry.text?.length ?? 0,
          modified: 0,
        }
      )
    },
    makeDirectory: (path) => void entries.set(path, { mode: 0o755 }),
    remove: (path) => (entries.delete(path) ? undefined : MISSING),
    chmod: (path, mode) => void entries.set(path, { ...entries.get(path), mode }),
  }
}

export interface LineResult {
  out: string
  err: string
  /** Undefined if the command was still running after `MAX_RESUMES`. */
  code: number | undefined
}

const MAX_RESUMES = 2000

/** With `isSaved`, the shell goes through JSON whenever it blocks, as it does in a saved world. */
export function runLine(line: string, isSaved = false): LineResult {
  const parsed = parseScript(line)
  if (!('script' in parsed)) throw new Error(`cannot parse ${line}`)
  let now = 1000
  const host: ShellHost = {
    files: memoryFiles(),
    now: () => now,
    draw: () => 0.5,
    command: (name) => getOwn(COMMANDS, name),
    commandNames: () => Object.keys(COMMANDS),
    interactive: false,
    columns: 80,
    rows: 24,
  }
  let shell = withScript(newShell({ name: 'bash', environment: { HOME: '/home' }, directory: '/home' }), parsed.script)
  const result: LineResult = { out: '', err: '', code: undefined }
  for (let resumes = 0; result.code === undefined && resumes < MAX_RESUMES; resumes++) {
    const [next, { printed, wakeAt, done }] = resume(shell, { type: 'endOfInput' }, host)
    shell = isSaved ? JSON.parse(JSON.stringify(next)) : next
    for (const { stream, text } of printed) result[stream === 'stdout' ? 'out' : 'err'] += text
    now = wakeAt ?? now + 10
    result.code = done
  }
  return result
}

export const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`
