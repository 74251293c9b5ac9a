/**
 * Replays full kubectl sessions. Each command is one item, which passes if its output and exit code match and, for a
 * read-only command, its requests too. A session shares one cluster, so a wrong write can also fail later commands.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { HttpRequest } from '../../../engine/kubectl/client.ts'
import { catchAsDifference, type ReplayedItem } from '../replay.ts'
import { type CommandResult, runLine } from './bash.ts'
import { ControlPlane, KUBECONFIG } from './control-plane.ts'
import { HOME, type Inputs, memoryFiles, readInputs, redact, WORK_DIR } from './inputs.ts'
import { recordedNames } from './names.ts'
import { type RecordedRequest, requestDifference } from './requests.ts'
import { firstMarkedDifference, type Tokens } from './texts.ts'

interface Step {
  readonly n: number
  readonly cmd?: string
  readonly stdin?: string
  readonly wait?: number | 'quiet' | 'until'
  readonly background?: string
  readonly stop?: string
  readonly stdout?: string
  readonly stderr?: string
  readonly exit?: number | null
  /** The seconds after which the recorder interrupted a long-running command. */
  readonly interrupted_after_s?: number
  readonly norm?: { readonly stdout?: string; readonly stderr?: string }
  readonly requests?: readonly RecordedRequest[]
}

interface Session {
  readonly id: string
  readonly namespace: string | null
  readonly steps: readonly Step[]
}

/** The overhead before and after each recorded command, estimated from the object ages in the recordings. */
const START_MILLISECONDS = 300
const END_MILLISECONDS = 100

class SessionRunner {
  readonly plane: ControlPlane
  readonly tokens: Tokens = new Map()
  readonly #files: ReturnType<typeof memoryFiles>
  sent: HttpRequest[] = []

  constructor(inputs: Inputs, { namespace, steps }: Session) {
    this.plane = new ControlPlane(recordedNames(steps))
    const config = namespace
      ? KUBECONFIG.replaceAll('    cluster: kubernetes\n', `    cluster: kubernetes\n    namespace: ${namespace}\n`)
      : KUBECONFIG
    const own = [
      [`${HOME}/.kube/config`, config] as const,
      [`${HOME}/ca.crt`, inputs.get(`${WORK_DIR}/ca.crt`)!] as const,
    ]
    this.#files = memoryFiles(new Map([...inputs, ...own]))
    if (!namespace) return
    const line = `kubectl create namespace ${namespace}`
    this.run(line, '')
    this.plane.settle()
    this.#files.remove(`${HOME}/.kube/cache/discovery/172.18.0.2_6443/aggregated.json`)
  }

  run(line: string, stdin: string, timeout?: number): CommandResult {
    this.sent = []
    const { plane } = this
    plane.advance(plane.world.now + START_MILLISECONDS)
    const printed = runLine(
      line,
      stdin,
      {
        files: this.#files,
        now: () => plane.world.now,
        advance: (until) => plane.advance(until),
        send: (request) => {
          if (request.isCached) return plane.send(request)
          this.sent.push(request)
          plane.advance(plane.world.now + 5)
          return plane.send(request)
        },
      },
      timeout,
    )
    plane.advance(plane.world.now + END_MILLISECONDS)
    return printed
  }

  /** Starts a background command without waiting for it. */
  begin(line: string): undefined {
    this.run(line, '', 0)
  }

  wait({ wait, cmd }: Step): void {
    if (wait === 'quiet') this.plane.settle()
    else if (typeof wait === 'number') this.plane.advance(this.plane.world.now + wait * 1000)
    else
      for (let attempts = 0; attempts < 60 && this.run(cmd!, '').code !== 0; attempts++)
        this.plane.advance(this.plane.world.now + 300)
  }
}

/** Requests are compared only for read-only commands. Later output verifies the effect of writes. */
const isReadOnly = ({ requests = [] }: Step): boolean => requests.every(({ method }) => method === 'GET')

function difference(step: Step, { out, err, code }: CommandResult, runner: SessionRunner): string | undefined {
  const { norm = {}, stdout = '', stderr = '', exit = 0 } = step
  return (
    firstMarkedDifference('stderr', norm.stderr ?? stderr, redact(err), runner.tokens) ??
    firstMarkedDifference('stdout', norm.stdout ?? stdout, redact(out), runner.tokens) ??
    (code === exit ? undefined : `exit ${code}, not ${exit}`) ??
    (isReadOnly(step) ? requestDifference(step.requests ?? [], runner.sent) : undefined)
  )
}

function* replaySession(session: Session, inputs: Inputs): Generator<ReplayedItem> {
  const runner = new SessionRunner(inputs, session)
  for (const step of session.steps) {
    if (step.wait !== undefined) runner.wait(step)
    if (step.wait !== undefined || step.cmd === undefined) continue
    const id = `${session.id} ${step.n}: ${step.cmd}`
    if (step.background !== undefined) {
      catchAsDifference(() => runner.begin(step.cmd!))
      continue
    }
    const found = catchAsDifference(() =>
      difference(
        step,
        runner.run(step.cmd!, step.stdin ?? '', step.interrupted_after_s && step.interrupted_after_s * 1000),
        runner,
      ),
    )
    yield { id, area: 'sessions', agrees: found === undefined, ...(found !== undefined && { difference: found }) }
  }
}

export function* replaySessions(directory: string): Generator<ReplayedItem> {
  const inputs = readInputs(join(directory, 'inputs'))
  for (const name of readdirSync(join(directory, 'sessions')).sort()) {
    if (!name.endsWith('.json')) continue
    const session = JSON.parse(readFileSync(join(directory, 'sessions', name), 'utf8')) as Session
    yield* replaySession(session, inputs)
  }
}
