/**
 * Handles user input at a terminal: entered lines, interrupts and saved files. The shell runs until all its tasks
 * block. kubectl's requests reach the API server synchronously, with the user's credentials.
 */

import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { JSON_FORM } from '../../apiserver/http/accept.ts'
import type { HttpResponse as Served } from '../../apiserver/http/message.ts'
import { newsOf } from '../../apiserver/http/represent-event.ts'
import { serveHttp } from '../../apiserver/http/serve-http.ts'
import type { KubeletQuestion } from '../../apiserver/subresources/kubelet.ts'
import { tar } from '../../images/archive.ts'
import type { FileTree } from '../../images/file-tree.ts'
import { DIALLED, explained, urlOf } from '../../images/http-clients.ts'
import { isFetchFailure } from '../../images/program.ts'
import { treeFiles } from '../../images/tree-files.ts'
import type { HttpRequest, HttpResponse } from '../../kubectl/client.ts'
import type { LastStart, Send } from '../../kubectl/in-shell.ts'
import { encodeQuery } from '../../kubectl/query.ts'
import { bodyText } from '../../kubectl/session.ts'
import type { Command } from '../../shell/command.ts'
import { EDITORS } from '../../shell/commands/editors.ts'
import { COMMANDS } from '../../shell/commands/index.ts'
import { readDevice } from '../../shell/devices.ts'
import type { ShellHost, ShellInput, ShellOutput } from '../../shell/interpreter/context.ts'
import { parseScript } from '../../shell/parse.ts'
import { resume, TIME_FOR_STEPS } from '../../shell/run.ts'
import { isIdle, typedAhead, withScript } from '../../shell/state.ts'
import { part } from '../../std/part.ts'
import { later } from '../control.ts'
import type { PersonFact } from '../fact.ts'
import { ADMINISTRATOR, TOKENS } from '../identities.ts'
import { withPage } from '../internet.ts'
import { isLogAtEnd, logOptions, logText, unreachable } from '../kubelet-answers.ts'
import { fetchFrom, outsideCommands } from '../outside.ts'
import { lentBy } from '../present.ts'
import { askOthers, isForOthers } from '../proxied-request.ts'
import { atOf, terminalOf, type World, withTerminal } from '../world.ts'
import { helmCommand, kubectlCommand } from './api-clients.ts'
import { insteadOf, ownCommands } from './own-computer.ts'
import { podmanCommand } from './podman-command.ts'
import { attachIn, execIn } from './sessions.ts'
import { sshCommand } from './ssh-command.ts'
import { teachingCommands } from './teaching-commands.ts'
import { borrowFiles, type PrintedText, promptOf, type Terminal, withPrinted } from './terminal.ts'

const controlPlane = part<typeof import('../control-plane/index.ts')>('control-plane')

/** Holds the current world while the shell runs commands. */
interface Desk extends LastStart {
  world: World
}

function answered(desk: Desk, served: Served): HttpResponse {
  const headers = Object.fromEntries(
    Object.entries(served.headers).map(([name, value]) => [
      name.toLowerCase(),
      typeof value === 'string' ? value : value.join(', '),
    ]),
  )
  const warnings = [served.headers.Warning ?? []]
    .flat()
    .map((text) => /^299 - "(.*)"$/s.exec(text)?.[1]?.replaceAll('\\"', '"') ?? text)
  const said = { code: served.code, headers, ...(warnings.length > 0 && { warnings }) }
  if (!served.watch) return { ...said, body: served.body }
  return { ...said, body: { events: newsOf(served.watch, desk.world.server.store, desk.world.now) } }
}

/** Whether a streaming response has ended. */
interface Stream {
  hasEnded: boolean
}

/**
 * Handles the API server's calls to a kubelet (logs, exec, attach, port-forward), which can change the machine's state.
 */
const kubeletCalls =
  (desk: Desk, { query = {}, body }: HttpRequest, stream: Stream) =>
  (service: string, asked: unknown): unknown => {
    if (isForOthers(service)) return askOthers(desk, service, asked)
    const question: KubeletQuestion = { ...(asked as KubeletQuestion), parameters: query }
    const silent = unreachable(desk.world, question)
    if (silent) return silent
    stream.hasEnded = question.door === 'log' && isLogAtEnd(desk.world, question)
    if (question.door === 'log') return logText(desk.world, question, logOptions(question, desk.world))
    if (question.door === 'portforward') return {}
    const take = question.door === 'attach' ? attachIn : execIn
    const [world, streamed] = take(desk.world, question, (body ?? {}) as Parameters<typeof execIn>[2])
    desk.world = world
    return streamed
  }

/** Drops protobuf from the Accept header, because an in-process client needs no binary encoding. */
const readable = (accept = JSON_FORM.mediaType): string =>
  accept.replaceAll(/application\/vnd\.kubernetes\.protobuf[^,]*,?/g, '') || JSON_FORM.mediaType

/** Sends a request that is not for this cluster's API server, such as a manifest download. */
function askElsewhere(desk: Desk, { method, server, path }: HttpRequest): HttpResponse {
  const { host, port, isSecure } = urlOf(server)!
  const request = { method, path, headers: [], body: '', remote: '127.0.0.1:50000', local: `${host}:${port}`, isSecure }
  const answer = fetchFrom(desk, host, port, request)
  if (!isFetchFailure(answer)) return { code: answer.code, body: answer.body }
  const address = host === 'localhost' ? '127.0.0.1' : host
  const place = answer.error === 'no-such-host' ? `: lookup ${host}` : ` ${address}:${port}`
  const reason = `dial tcp${place}: ${DIALLED[answer.error]}${explained(answer.why)}`
  return { code: 0, body: reason, ...(answer.after && { after: answer.after }) }
}

/** Sends a request to the API server and keeps its changes in `ctx`. */
function sendTo(desk: Desk, request: HttpRequest): HttpResponse {
  if (!request.server.startsWith(`https://${SERVER_HOST}:${SERVER_PORT}`)) return askElsewhere(desk, request)
  const { token, clientCertificate } = request.credentials
  const http = {
    method: request.method,
    path: request.path + encodeQuery(request.query ?? {}),
    headers: {
      ...request.headers,
      accept: readable(request.headers?.accept),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
    },
    body: bodyText(request.body),
  }
  const late = desk.world.controlPlane && controlPlane().insteadOfAnswer(desk, ADMINISTRATOR, http)
  if (late) return late
  const before = desk.world.server
  const stream: Stream = { hasEnded: false }
  const at = { ...atOf(desk.world), ...lentBy(desk.world), call: kubeletCalls(desk, request, stream) }
  const door = { tokens: TOKENS, ...(clientCertificate && { certificate: clientCertificate }) }
  const [server, served] = serveHttp(before, http, door, at)
  if (desk.world.server === before) desk.world = { ...desk.world, server }
  const answer = answered(desk, served)
  return stream.hasEnded ? { ...answer, headers: { ...answer.headers, 'x-stream-ended': 'true' } } : answer
}

/** The owner and group of files in the home directory. */
const OWNER = 'learner learner'

function hostFor(desk: Desk, terminal: Terminal, tree: FileTree): ShellHost {
  const send: Send = (request) => sendTo(desk, request)
  const person = terminal.inPause ? undefined : desk
  const kubectl = kubectlCommand(send, person)
  const known: Readonly<Record<string, Command>> = {
    ...COMMANDS,
    ...EDITORS,
    ...outsideCommands(desk),
    ...teachingCommands(desk),
    docker: podmanCommand(desk),
    podman: podmanCommand(desk),
    ssh: sshCommand(desk) as Command,
    tar: { ...tar({ files: () => tree }), about: 'Create or extract an archive.' },
    helm: helmCommand(send, person),
    kubectl,
    k: kubectl,
  }
  const commands = { ...known, ...ownCommands(terminal, known) }
  const { draw } = atOf(desk.world)
  const files = treeFiles(tree, () => OWNER)
  const now = () => desk.world.now
  return {
    files: { ...files, read: (path) => readDevice(path, draw, now) ?? files.read(path) },
    now,
    draw,
    command: (name) => (Object.hasOwn(commands, name) ? commands[name] : undefined),
    commandNames: () => Object.keys(commands).sort(),
    insteadOf,
    interactive: true,
    columns: terminal.columns,
    rows: terminal.rows,
  }
}

/** Resumes the shell, prints its output and schedules its next wake-up. */
function goOn(world: World, name: string, terminal: Terminal, input: ShellInput): World {
  const desk: Desk = { world, lastStart: terminal.lastStart }
  const { tree, taken } = borrowFiles(terminal, () => desk.world.now)
  const [shell, output] = resume(terminal.shell, input, hostFor(desk, terminal, tree))
  const printed = output.printed.map((text): PrintedText => ({ at: world.now, ...text }))
  const next = withPrinted({ ...terminal, shell, files: taken(), lastStart: desk.lastStart }, printed)
  return goOnWithTyped(wakeLater(desk.world, name, next, output), name)
}

/** Type-ahead that no program has read becomes the next command line. */
function goOnWithTyped(world: World, name: string): World {
  const terminal = terminalOf(world, name)
  const ahead = typedAhead(terminal.shell)
  return ahead ? onLine(withTerminal(world, name, { ...terminal, shell: ahead.rest }), name, ahead.line) : world
}

function wakeLater(world: World, name: string, terminal: Terminal, output: ShellOutput): World {
  const wakeAt = output.isBusy ? world.now + TIME_FOR_STEPS : (output.wakeAt ?? 0)
  const known = wakeAt === 0 || wakeAt === terminal.wakeAt
  const kept = withTerminal(world, name, { ...terminal, wakeAt })
  return known ? kept : later(kept, Math.max(0, wakeAt - world.now), { type: 'program/woke', terminal: name })
}

const typed = (world: World, text: string): PrintedText => ({ at: world.now, stream: 'typed', text })

function onLine(world: World, name: string, line: string): World {
  const terminal = terminalOf(world, name)
  if (!isIdle(terminal.shell)) {
    const echoed = withPrinted(terminal, [typed(world, `${line}\n`)])
    return goOn(world, name, echoed, { type: 'typed', text: `${line}\n` })
  }
  const echoed = withPrinted(terminal, [typed(world, `${promptOf(terminal)}${line}\n`)])
  const text = terminal.pending + line
  const parsed = parseScript(text)
  if ('incomplete' in parsed) return withTerminal(world, name, { ...echoed, pending: `${text}\n` })
  if ('error' in parsed) {
    const complaint: PrintedText = { at: world.now, stream: 'stderr', text: `bash: ${parsed.error}\n` }
    return withTerminal(world, name, { ...withPrinted(echoed, [complaint]), pending: '' })
  }
  return goOn(world, name, { ...echoed, pending: '', shell: withScript(echoed.shell, parsed.script) }, { type: 'go' })
}

function withPause(world: World, { terminal: name, inPause }: { terminal: string; inPause?: true }): World {
  const terminal = terminalOf(world, name)
  return terminal.inPause === inPause ? world : withTerminal(world, name, { ...terminal, inPause })
}

function onPress(world: World, name: string, press: 'interrupt' | 'endOfInput'): World {
  const terminal = terminalOf(world, name)
  if (press === 'endOfInput')
    return isIdle(terminal.shell) ? world : goOn(world, name, terminal, { type: 'endOfInput' })
  const shown = isIdle(terminal.shell) ? `${promptOf(terminal)}^C\n` : '^C\n'
  const echoed = { ...withPrinted(terminal, [typed(world, shown)]), pending: '', wakeAt: 0 }
  return isIdle(terminal.shell) ? withTerminal(world, name, echoed) : goOn(world, name, echoed, { type: 'interrupt' })
}

function onSaved(world: World, name: string, path: string, text: string): World {
  const terminal = terminalOf(world, name)
  const { tree, taken } = borrowFiles(terminal, () => world.now)
  tree.write(path, text)
  return withTerminal(world, name, { ...terminal, files: taken() })
}

function onWoke(world: World, name: string): World {
  const terminal = terminalOf(world, name)
  if (terminal.wakeAt === 0 || world.now < terminal.wakeAt) return world
  return goOn(world, name, { ...terminal, wakeAt: 0 }, { type: 'go' })
}

export function onPersonFact(world: World, fact: PersonFact): World {
  switch (fact.type) {
    case 'line/entered':
      return onLine(withPause(world, fact), fact.terminal, fact.line)
    case 'key/pressed':
      return onPress(world, fact.terminal, fact.press)
    case 'file/saved':
      return onSaved(world, fact.terminal, fact.path, fact.text)
    case 'page/fetched':
      return withPage(world, fact.address, fact.page)
    case 'program/woke':
      return onWoke(world, fact.terminal)
  }
}
