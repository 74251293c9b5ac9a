/**
 * A subcommand of kubeadm is a list of steps, and each says what it did, or that it has to wait. Between two steps it is plain data, so it can be
 * interrupted anywhere, and leaves behind what it had done.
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

/** What earlier steps found out. */
export type Notes = Readonly<Record<string, string>>

export interface Desk {
  readonly host: NodeHost
  readonly files: ShellFiles
  readonly now: Millis
  readonly flags: FlagValues
  /** Words that are no flags. */
  readonly words: readonly string[]
  readonly notes: Notes
  /** Since when this step is tried. */
  readonly since: Millis
}

export interface Told {
  readonly out?: string
  readonly err?: string
  readonly keeps?: Notes
  /** So long it takes. */
  readonly takes?: Millis
  /** It is not done yet, and tried again after that time. */
  readonly again?: true
  /** Why it ends here. */
  readonly fails?: string
}

export type Step = (desk: Desk) => Told

/** Steps that only say what is so. */
export const saying =
  (...lines: readonly string[]): Step =>
  () => ({ out: lines.map((line) => `${line}\n`).join('') })

// ---- the machine ----

export const turnOf = ({ host }: Pick<Desk, 'host'>): Turn => host.kernel().turn

export const machineName = (desk: Desk): string => turnOf(desk).machine.name

/** Of kubeadm: it makes clusters of its own version. */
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

// ---- the API server ----

export const ADMIN = '/etc/kubernetes/admin.conf'

export const askAs = ({ host }: Pick<Desk, 'host'>, connection: Connection, ask: Ask): Answer =>
  askApi(host.fetch, connection, ask)

/** How a kubeconfig of the machine leads to the API server; undefined when it is not there. */
export function connectionFrom(desk: Desk, path: string): Connection | undefined {
  const text = textAt(desk, path)
  return text === undefined ? undefined : connectionIn(text, (file) => textAt(desk, file) ?? '')
}

/** As the administrator of the cluster, who is known on machines of the control plane. */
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

/** Creates them, or writes over what is there; says why not. */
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

/** Writes objects, and says what that was good for. */
export const creating =
  (phase: string, objects: (desk: Desk) => readonly Placed[], ...lines: readonly string[]): Step =>
  (desk) => {
    const problem = apply(desk, objects(desk))
    return problem
      ? { fails: `error execution phase ${phase}: ${problem}` }
      : { out: lines.map((line) => `${line}\n`).join('') }
  }

// ---- one step after another ----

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

/** `steps`: what a line asks for. */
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
