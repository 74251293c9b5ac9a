/** Redirections: opens their targets and returns the file descriptors of a command. */
import { absolutePath, type FileFailure, isFileFailure, textBefore } from '../command.ts'
import { isDevice } from '../devices.ts'
import { type Expansion, expandText } from '../expand.ts'
import { withUmask } from '../modes.ts'
import type { Channel, Channels, Task } from '../state.ts'
import type { Redirect, Word } from '../syntax.ts'
import type { Interpreter } from './context.ts'
import { textPipe } from './pipes.ts'

export const wordsOf = (redirects: readonly Redirect[]): readonly Word[] => redirects.map(({ target }) => target)

function duplicate(task: Task, { kind }: Redirect, target: string): Channel | string {
  const channel = task.channels[Number(target)] ?? `${target}: Bad file descriptor`
  return typeof channel !== 'string' && channel.to === 'pipe' && kind === '<&' ? { ...channel, isInput: true } : channel
}

function openRedirect(interpreter: Interpreter, task: Task, redirect: Redirect, target: string): Channel | string {
  const path = absolutePath(task.scope.directory, target)
  if (redirect.kind === '<<') return textPipe(interpreter, target)
  if (redirect.kind === '<<<') return textPipe(interpreter, `${target}\n`)
  if (redirect.kind === '>&' || redirect.kind === '<&')
    return target === '-' ? { to: 'nothing' } : duplicate(task, redirect, target)
  if (isDevice(path)) return redirect.kind === '<' ? { to: 'device', path } : { to: 'nothing' }
  if (path === '/dev/stdin') return task.channels[0]!
  if (redirect.kind === '>' && task.scope.options.noclobber && interpreter.host.files.stat(path)?.kind === 'file')
    return `${target}: cannot overwrite existing file`
  if (path === '/dev/null') return redirect.kind === '<' ? textPipe(interpreter, '') : { to: 'nothing' }
  if (path === '/dev/stdout' || path === '/dev/stderr') return task.channels[path === '/dev/stdout' ? 1 : 2]!
  return redirect.kind === '<'
    ? openForReading(interpreter, path, target)
    : openForWriting(interpreter, task, path, target, redirect.kind)
}

const notOpened = ({ host }: Interpreter, target: string, { failure }: FileFailure, mode: 'read' | 'write'): string =>
  host.notOpened?.(target, failure, mode) ?? `${target}: ${failure}`

function openForReading(interpreter: Interpreter, path: string, target: string): Channel | string {
  const text = interpreter.host.files.read(path)
  return isFileFailure(text) ? notOpened(interpreter, target, text, 'read') : textPipe(interpreter, text)
}

function openForWriting(
  interpreter: Interpreter,
  task: Task,
  path: string,
  target: string,
  kind: string,
): Channel | string {
  const files = withUmask(interpreter.host.files, task.scope.umask)
  interpreter.budget -= 10
  const old = kind !== '>>' || !files.stat(path) ? '' : textBefore(files, path)
  const failed = files.write(path, old, kind === '>>' ? path : undefined)
  return failed ? notOpened(interpreter, target, failed, 'write') : { to: 'file', path }
}

/** Applies redirections. Returns the new channels or an error message. */
export function applyRedirects(
  interpreter: Interpreter,
  task: Task,
  redirects: readonly Redirect[],
  expansion: Expansion,
): Channels | string {
  let { channels } = task
  for (const redirect of redirects) {
    const target = expandText(redirect.target, expansion)
    // `>& FILE` is `&> FILE`.
    const isBoth = redirect.kind === '>&' && redirect.descriptor === 1 && !/^(\d+|-)$/.test(target)
    const channel = openRedirect(
      interpreter,
      { ...task, channels },
      isBoth ? { ...redirect, kind: '>' } : redirect,
      target,
    )
    if (typeof channel === 'string') return channel
    if (isBoth) channels = { ...channels, 2: channel }
    channels = { ...channels, [redirect.descriptor]: channel }
  }
  return channels
}
