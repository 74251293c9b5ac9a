/** Replays kubectl commands that need no server. Output and exit codes must match exactly, except for help text. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { catchAsDifference, type ReplayedItem } from '../replay.ts'
import { type CommandResult, runLine } from './bash.ts'
import { helpDifference } from './help.ts'
import { type Inputs, memoryFiles, readInputs, redact } from './inputs.ts'
import { firstDifference } from './texts.ts'

interface Item {
  readonly id: string
  readonly group: string
  readonly cmd: string
  readonly stdout: string
  readonly stderr: string
  readonly exit: number | null
}

/** The dial error seen on the recording machine, where no port was open and no host name resolved. */
function dialError(server: string): string {
  const [host = '', port = '80'] = server.replace(/^https?:\/\/|\/.*/g, '').split(':')
  const isLoopback = host === 'localhost' || host.startsWith('127.')
  return isLoopback
    ? `dial tcp ${host.replace('localhost', '127.0.0.1')}:${port}: connect: connection refused`
    : `dial tcp: lookup ${host}: no such host`
}

function runItem(item: Item, inputs: Inputs): CommandResult {
  const files = memoryFiles(new Map(inputs))
  let now = 0
  return runLine(item.cmd, '', {
    files,
    send: (request) => ({ code: 0, body: dialError(request.server) }),
    now: () => now,
    advance: (until) => {
      now = until
    },
  })
}

function difference(item: Item, { out, err, code }: CommandResult): string | undefined {
  if (item.group === 'help')
    return (
      helpDifference(item.stdout, redact(out)) ?? (code === item.exit ? undefined : `exit ${code}, not ${item.exit}`)
    )
  return (
    firstDifference('stderr', item.stderr, redact(err)) ??
    firstDifference('stdout', item.stdout, redact(out)) ??
    (code === item.exit ? undefined : `exit ${code}, not ${item.exit}`)
  )
}

export function* replayOffline(directory: string): Generator<ReplayedItem> {
  const inputs = readInputs(join(directory, 'inputs'))
  const lines = readFileSync(join(directory, 'offline.jsonl'), 'utf8').split('\n')
  for (const line of lines) {
    if (line === '') continue
    const item = JSON.parse(line) as Item
    const found = catchAsDifference(() => difference(item, runItem(item, inputs)))
    yield {
      id: item.id,
      area: `offline-${item.group}`,
      agrees: found === undefined,
      ...(found !== undefined && { difference: found }),
    }
  }
}
