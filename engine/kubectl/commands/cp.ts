/**
 * `kubectl cp`: copies files to and from a container by running `tar` in it.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/cp
 * Left out: --retries has no effect, because simulated transfers are never interrupted.
 */

import { isTerminalPhase } from '../../kinds/core/pod/pod-state.ts'
import { textOfUtf8 } from '../../std/base64.ts'
import { END_OF_INPUT } from '../../std/control-keys.ts'
import type { TreeMap } from '../../std/tree.ts'
import { ARCHIVE_END, bytesIn, DIRECTORY, fileMember, folderMember, type Member, membersOf } from '../../std/ustar.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { objectNames } from '../complete-values.ts'
import { type Completion, NO_SPACE } from '../completion.ts'
import { textAt } from '../describe/text.ts'
import { absolutePath, baseName, cleanPath, joinPath, listFiles, readFile } from '../paths.ts'
import { chooseContainer } from '../pods.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import { ACCEPT_TYPED, ask, complain, nothingSaid, type Session, say } from '../session.ts'
import { connectionTo, type Exchanged, exchange } from '../stream.ts'
import { namespaceOf } from '../targets.ts'

/** `pod:/path`, `namespace/pod:/path`, or a local path. */
interface Place {
  readonly namespace?: string
  readonly pod?: string
  readonly path: string
}

const WRONG_SPEC = 'filespec must match the canonical format: [[namespace/]pod:]file/path'

function placeOf(spec: string): Place | Refusal {
  const colon = spec.indexOf(':')
  if (colon < 0) return { path: spec }
  const owner = spec.slice(0, colon).split('/')
  const path = spec.slice(colon + 1)
  if (colon === 0 || owner.length > 2) return refuse(WRONG_SPEC)
  return owner.length === 2 ? { namespace: owner[0]!, pod: owner[1]!, path } : { pod: owner[0]!, path }
}

/**
 * Runs a command in the container to completion. The "Defaulted container" notice is suppressed for the `test` probe,
 * so it is printed once.
 */
function runThere(
  { flags, session }: Invocation,
  { namespace = namespaceOf(session), pod: name = '' }: Place,
  command: readonly string[],
  input?: string,
): Exchanged | Refusal {
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`
  const pod: TreeMap | Refusal = ask(session, { method: 'GET', path, accept: ACCEPT_TYPED })
  if (isRefusal(pod)) return pod
  const phase = textAt(pod, 'status', 'phase')
  if (isTerminalPhase(phase))
    return refuse(`cannot exec into a container in a completed pod; current phase is ${phase}`)
  const container = chooseContainer(session, pod, flags.text('container'), command[0] === 'test')
  if (isRefusal(container)) return container
  const streams = { stdin: input !== undefined, tty: false }
  const typed = input === undefined ? '' : input + END_OF_INPUT
  return exchange(session, connectionTo('exec', { namespace, name, container }, streams, command), typed)
}

/** Archives a file, or a directory recursively. */
function packed({ client }: Session, path: string, name: string): string {
  const names = listFiles(client, path)
  if (!names) return fileMember(name, 0o644, String(readFile(client, path) ?? ''))
  const inside = names.map((one) => packed({ client } as Session, joinPath(path, one), `${name}/${one}`))
  return folderMember(name, 0o755) + inside.join('')
}

const exists = ({ client }: Session, path: string): boolean =>
  readFile(client, path) !== undefined || listFiles(client, path) !== undefined

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'

function upload(invocation: Invocation, source: Place, target: Place): Ending {
  const { session } = invocation
  if (!exists(session, source.path)) return refuse(`${source.path} doesn't exist in local filesystem`)
  const clean = cleanPath(target.path || '/')
  const folder = runThere(invocation, target, ['test', '-d', clean])
  const isFolder = !isRefusal(folder) && folder.code === 0
  const path = isFolder ? joinPath(clean, baseName(source.path)) : clean
  const archive = packed(session, source.path, baseName(path)) + ARCHIVE_END
  const done = runThere(invocation, target, ['tar', '-xmf', '-', '-C', parentOf(path)], archive)
  if (isRefusal(done)) return done
  complain(session, done.err)
  return done.code ? refuse(`command terminated with exit code ${done.code}`) : undefined
}

/** Extracts one archive member, replacing the source prefix with the target path. */
function unpack({ client }: Session, { name, kind, bytes }: Member, prefix: string, target: string): void {
  const rest = name.slice(prefix.length).replace(/^\/|\/$/g, '')
  const path = absolutePath(client, rest === '' ? target : joinPath(target, rest))
  client.files.makeDirectory(kind === DIRECTORY ? path : parentOf(path))
  if (kind !== DIRECTORY) client.files.write(path, textOfUtf8(bytesIn(bytes)))
}

function download(invocation: Invocation, source: Place, target: Place): Ending {
  const { session } = invocation
  if (source.path === '') return refuse('filepath can not be empty')
  const path = cleanPath(source.path)
  // For downloads, upstream sends all messages to standard output.
  const aside: Session = { ...session, said: nothingSaid() }
  const done = runThere({ ...invocation, session: aside }, source, ['tar', 'cf', '-', source.path])
  say(session, aside.said.err)
  if (isRefusal(done)) return done
  say(session, done.err)
  const isFolder = listFiles(session.client, target.path) !== undefined
  const place = isFolder ? joinPath(target.path, baseName(path)) : target.path
  for (const member of membersOf(done.out)) unpack(session, member, path.replace(/^\/+/, ''), place)
  return undefined
}

function run(invocation: Invocation): Ending {
  const { args } = invocation
  if (args.length !== 2) return refuse('source and destination are required')
  const [source, target] = args.map(placeOf) as [Place | Refusal, Place | Refusal]
  if (isRefusal(source)) return source
  if (isRefusal(target)) return target
  if (source.pod && target.pod) return refuse('one of src or dest must be a local file specification')
  if (source.pod) return download(invocation, source, target)
  return target.pod
    ? upload(invocation, source, target)
    : refuse('one of src or dest must be a remote file specification')
}

/** The local files that start with the prefix. If there are no remote matches, the shell completes files itself. */
const filesFrom = ({ session: { client } }: Invocation, prefix: string): readonly string[] =>
  (client.files.list(absolutePath(client, '.')) ?? [])
    .filter((name) => name.startsWith(prefix))
    .map((name) => (client.files.list(absolutePath(client, name)) ? `${name}/` : name))

/** Completes a namespace, a Pod or a local file. */
function remoteOrLocal(invocation: Invocation, prefix: string): readonly string[] {
  const [namespace, pod] = prefix.split('/')
  if (pod !== undefined)
    return objectNames(invocation, 'pod', namespace)
      .map((name) => `${namespace}/${name}:`)
      .filter((word) => word.startsWith(prefix))
  const marked = (type: string, mark: string): readonly string[] =>
    objectNames(invocation, type).flatMap((name) => (name.startsWith(prefix) ? [name + mark] : []))
  const found = [...marked('namespaces', '/'), ...marked('pods', ':')]
  if (prefix === '') return [...found, './', '/']
  return found.length > 0 ? [...found, ...filesFrom(invocation, prefix)] : []
}

const complete = (invocation: Invocation, prefix: string): Completion => ({
  words: invocation.args.length > 0 || /^[/.~]|:/.test(prefix) ? [] : remoteOrLocal(invocation, prefix),
  directive: NO_SPACE,
})

export const cpCommand: Command = {
  name: 'cp',
  usage: '<file-spec-src> <file-spec-dest>',
  short: 'Copy files and directories to and from containers',
  group: 'Troubleshooting and Debugging Commands',
  help: 'Copy a file or a folder into a container or out of one. The image must have tar.',
  examples: ['kubectl cp notes.txt web:/tmp/notes.txt', 'kubectl cp web:/etc/nginx/nginx.conf nginx.conf'],
  flags: {
    container: { kind: 'string', short: 'c', help: 'The container; the first one when absent.' },
    'no-preserve': { kind: 'bool', help: 'Do not keep owners and modes.' },
    retries: { kind: 'int', help: 'The number of retries; negative means unlimited.' },
  },
  run,
  complete,
}
