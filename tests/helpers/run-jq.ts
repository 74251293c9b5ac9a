/** Runs the jq command without a shell or a cluster. */
import '../../engine/parts/extras.ts'
import '../../engine/parts/helm.ts'
import type { CommandHost } from '../../engine/shell/command.ts'
import { jq } from '../../engine/shell/commands/jq/jq.ts'

export interface JqResult {
  readonly out: string
  readonly err: string
  readonly code: number | undefined
}

export function runJq(args: readonly string[], input = '', files: Readonly<Record<string, string>> = {}): JqResult {
  const unused = (): undefined => undefined
  const host: CommandHost = {
    argv: ['jq', ...args],
    environment: {},
    directory: '/',
    files: {
      read: (path) => files[path] ?? { failure: 'No such file or directory' },
      list: () => [],
      write: unused,
      stat: unused,
      makeDirectory: unused,
      remove: unused,
    },
    now: () => 0,
    draw: () => 0,
    isTerminal: { input: false, output: false },
    columns: 80,
    rows: 24,
  }
  const [, { stdout = '', stderr = '', exit }] = jq.run(undefined, { type: 'input', text: input, end: true }, host)
  return { out: stdout, err: stderr, code: exit }
}
