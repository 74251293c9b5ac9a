/** Runs a command line in a shell whose home directory holds a few small files. */
import type { ShellFiles } from '../../engine/shell/command.ts'
import { COMMANDS } from '../../engine/shell/commands/index.ts'
import type { ShellHost } from '../../engine/shell/interpreter/context.ts'
import { parseScript } from '../../engine/shell/parse.ts'
import { resume } from '../../engine/shell/run.ts'
import { newShell, withScript } from '../../engine/shell/state.ts'
import '../../engine/parts/extras.ts'
import '../../engine/parts/helm.ts'

const FILES: Readonly<Record<string, string>> = {
  a: 'foo\nfoobar foo_x\n  bar -x baz\nFoo key=v1 "q" "r"\n\n1234567 ms a.b {x} *\ncafé\tfoo\na^b$c d] a)\n',
  b: 'foo b\nlast',
  pats: 'foo\nbaz\n',
  empty: '',
  bin: 'foo\0bar\nx\n',
  script: '#n\n/foo/{\n  s/o/0/ # c\n  a\\\n  two\\\nlines\n p\n}\n',
  'd/x.txt': 'foo\n',
  'd/e/y.txt': 'foo\n',
  'd/e/z.log': 'foo\n',
}

function memoryFiles(): ShellFiles {
  const texts = new Map(Object.entries(FILES).map(([name, text]) => [`/home/${name}`, text]))
  const namesIn = (path: string): string[] =>
    [...texts.keys()]
      .filter((name) => name.startsWith(`${path}/`))
      .map((name) => name.slice(path.length + 1).split('/')[0]!)
  const isDirectory = (path: string): boolean => namesIn(path).length > 0
  return {
    read: (path) => texts.get(path) ?? { failure: isDirectory(path) ? 'Is a directory' : 'No such file or directory' },
    write: (path, text) => void texts.set(path, text),
    list: (path) => (isDirectory(path) ? [...new Set(namesIn(path))] : { failure: 'Not a directory' }),
    stat: (path) => {
      if (isDirectory(path)) return { kind: 'directory', mode: 0o755, size: 0, modified: 0 }
      const size = texts.get(path)?.length
      return size === undefined ? undefined : { kind: 'file', mode: 0o644, size, modified: 0 }
    },
    makeDirectory: () => undefined,
    remove: (path) => void texts.delete(path),
  }
}

export type Outcome = readonly [stdout: string, stderr: string, code: number]

export function runLine(line: string): Outcome {
  const parsed = parseScript(line)
  if (!('script' in parsed)) return ['', 'syntax error', 2]
  let now = 0
  const host: ShellHost = {
    files: memoryFiles(),
    now: () => now,
    draw: () => 0.5,
    command: (name) => (Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined),
    commandNames: () => Object.keys(COMMANDS),
    interactive: false,
    columns: 80,
    rows: 24,
  }
  let shell = withScript(newShell({ name: 'bash', environment: { HOME: '/home' }, directory: '/home' }), parsed.script)
  const streams = { stdout: '', stderr: '' }
  for (let slices = 0; slices < 100; slices++) {
    const [next, { printed, done, wakeAt }] = resume(shell, { type: 'go' }, host)
    for (const { stream, text } of printed) streams[stream] += text
    if (done !== undefined) return [streams.stdout, streams.stderr, done]
    shell = next
    now = wakeAt ?? now + 1000
  }
  throw new Error(`the command did not finish: ${line}`)
}
