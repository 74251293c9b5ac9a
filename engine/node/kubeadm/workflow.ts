/**
 * The phase runner. A kubeadm subcommand is a list of steps, each of which completes, waits or fails. The state between
 * steps is plain data, so a command can be interrupted anywhere.
 *
 * Upstream: cmd/kubeadm/app/cmd/phases/workflow
 */

import type { Draft } from '../../api/object.ts'
import type { FlagValues } from '../../kubectl/flags.ts'
import { type Command, type CommandOutput, isFileFailure, type ShellFiles } from '../../shell/command.ts'
import type { Millis } from '../../std/time.ts'
import { type Answer, type Ask, askApi, type Connection, connectionIn } from '../host/api-client.ts'
import { installedVersion } from '../host/packages.ts'
import type { NodeHost } from '../programs/node-host.ts'
import type { Turn } from '../turn.ts'

/** Values that earlier steps pass to later ones. */
export type Notes = Readonly<Record<string, string>>

export interface Desk {
  readonly host: NodeHost
  readonly files: ShellFiles
  readonly now: Millis
  readonly flags: FlagValues
  /** The positional arguments. */
  readonly words: readonly string[]
  readonly notes: Notes
  /** When the current step was first attempted. */
  readonly since: Millis
}

export interface Told {
  readonly out?: string
  readonly err?: string
  readonly keeps?: Notes
  /** The simulated duration. */
  readonly takes?: Millis
  /** Retries the step after `takes`. */
  readonly again?: true
  /** The error that aborts the command. */
  readonly fails?: string
}

export type Step = (desk: Desk) => Told

/** A step that only prints lines. */
export const saying =
  (...lines: readonly string[]): Step =>
  () => ({ out: lines.map((line) => `${line}\n`).join('') })

export const turnOf = ({ host }: Pick<Desk, 'host'>): Turn => host.kernel().turn

export const machineName = (desk: Desk): string => turnOf(desk).machine.name

/** The installed kubeadm version, which is also the version of the clusters it creates. */
export const ownVersion = ({ files }: Pick<Desk, 'files'>): string => installedVersion(files, 'kubeadm')

export function textAt({ files }: Pick<Desk, 'files'>, path: string): string | undefined {
  const text = files.read(path)
  return isFileFailure(text) ? undefined : text
}

function makeDirectory(files: ShellFiles, path: string): void {
  if (path === '' || files.stat(path)) return
  makeDirectory(files, path.slice(0, path.lastIndexOf('/')))
  files.makeDirectory(path)
}

export function write({ files }: Pick<Desk, 'files'>, texts: Notes): void {
  for (const [path, text] of Object.entries(texts)) {
    makeDirectory(files, path.slice(0, path.lastIndexOf('/')))
    files.write(path, text)
  }
}

export const ADMIN = '/etc/kubernetes/admin.conf'

export const askAs = ({ host }: Pick<Desk, 'host'>, connection: Connection, ask: Ask): Answer =>
  askApi(host.fetch, connection, ask)

/** Loads a kubeconfig from the host. Returns undefined if it does not exist. */
export function connectionFrom(desk: Desk, path: string): Connection | undefined {
  const text = textAt(desk, path)
  return text === undefined ? undefined : connectionIn(text, (file) => textAt(desk, file) ?? '')
}

/** Sends a request with admin.conf. */
export const askAsAdmin = (desk: Desk, ask: Ask): Answer =>
  askAs(desk, connectionFrom(desk, ADMIN) ?? { server: '' }, ask)

export interface Placed {
  readonly object: Draft
  readonly resource: string
  readonly namespace?: string
}

function pathOf({ object, resource, namespace }: Placed): string {
  const version = String(object.apiVersion)
  const place = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${version.includes('/') ? 'apis' : 'api'}/${version}${place}/${resource.split('.', 1)[0]}`
}

/** Creates or replaces the objects. Returns the first error message. */
export function apply(desk: Desk, placed: readonly Placed[]): string | undefined {
  for (const one of placed) {
    const path = pathOf(one)
    const created = askAsAdmin(desk, ['POST', path, one.object])
    const { name } = one.object.metadata as { readonly name: string }
    const answer = created.code === 409 ? askAsAdmin(desk, ['PUT', `${path}/${name}`, one.object]) : created
    if (answer.code === 0 || answer.code >= 400) return answer.message
  }
  return undefined
}

/** A step that applies objects and then prints lines. */
export const creating =
  (phase: string, objects: (desk: Desk) => readonly Placed[], ...lines: readonly string[]): Step =>
  (desk) => {
    const problem = apply(desk, objects(desk))
    return problem
      ? { fails: `error execution phase ${phase}: ${problem}` }
      : { out: lines.map((line) => `${line}\n`).join('') }
  }

interface State {
  readonly at: number
  readonly since: Millis
  readonly notes: Notes
}

export const errorText = (why: string): string =>
  `error: ${why}\nTo see the stack trace of this error execute with --v=5 or higher\n`

function goOn(
  steps: readonly Step[],
  begun: State,
  desk: Omit<Desk, 'notes' | 'since'>,
): readonly [State, CommandOutput] {
  let { at, since, notes } = begun
  let stdout = ''
  while (at < steps.length) {
    const { out = '', err = '', keeps, takes = 0, again, fails } = steps[at]!({ ...desk, notes, since })
    stdout += out
    notes = keeps ? { ...notes, ...keeps } : notes
    if (fails !== undefined) return [begun, { stdout, stderr: err + errorText(fails), exit: 1 }]
    if (!again) [at, since] = [at + 1, desk.now + takes]
    if (err || takes)
      return [
        { at, since, notes },
        { stdout, stderr: err, wakeAt: desk.now + Math.max(takes, 1) },
      ]
  }
  return [begun, { stdout, exit: 0 }]
}

export const workflow = (
  host: NodeHost,
  steps: readonly Step[],
  line: Pick<Desk, 'flags' | 'words'>,
): Command<State> => ({
  run: (state, input, { files, now }) => {
    const begun = state ?? { at: 0, since: now(), notes: {} }
    if (input.type === 'signal') return [begun, { exit: 130 }]
    return goOn(steps, begun, { ...line, host, files, now: now() })
  },
})
