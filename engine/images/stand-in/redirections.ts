/**
 * Follows the redirections of one command in a probe, for `probe-command.ts`. They can make the command fail in two ways. A redirection may
 * fail itself, as `> /dev/tcp/localhost/80` does if nothing listens. Or it may take away the command's output, as `>&-` does.
 *
 * Readable descriptors are not tracked, so `<&0` counts as a redirection that may fail.
 */
import type { Redirect } from '../../shell/syntax.ts'
import { literalText } from './script-call.ts'

/** The file descriptors to which a command can certainly write. */
export type Writable = readonly number[]

const STANDARD_INPUT = 0
export const STANDARD_OUTPUT = 1
const STANDARD_ERROR = 2

export const WRITABLE_AT_START: Writable = [STANDARD_OUTPUT, STANDARD_ERROR]

/** Every container can write to these three files, unless its script has closed the descriptor behind one. */
export const isWritableFile = (file: string, writable: Writable): boolean =>
  file === '/dev/null' ||
  (file === '/dev/stdout' && writable.includes(STANDARD_OUTPUT)) ||
  (file === '/dev/stderr' && writable.includes(STANDARD_ERROR))

const namesDescriptor = ({ kind }: Redirect): boolean => kind === '>&' || kind === '<&'

/**
 * Bash's `3>&1-` copies descriptor 1 to 3, and closes 1. If the command is a shell function, descriptor 1 stays closed afterwards. A target
 * that the shell expands, as in `3>&$TARGET`, may be such a move too.
 */
export const mayMoveDescriptor = (redirect: Redirect): boolean =>
  namesDescriptor(redirect) && /^(?:\d+-)?$/.test(literalText(redirect.target))

/** Bash accepts a file in `>&/dev/null`, and sends both outputs there. It refuses `2>&/dev/null` and `<&/dev/null`. */
const sendsBothOutputs = ({ descriptor, kind, target }: Redirect): boolean =>
  kind === '>&' && descriptor === STANDARD_OUTPUT && !/^(?:\d+|-)$/.test(literalText(target))

export const descriptorsChangedBy = (redirect: Redirect): readonly number[] =>
  sendsBothOutputs(redirect) ? [STANDARD_OUTPUT, STANDARD_ERROR] : [redirect.descriptor]

/** What one redirection does. */
interface Effect {
  readonly mayFail: boolean
  readonly leavesDescriptorWritable: boolean
}

/** A target that is not known to be writable may refuse to open, or it may open and then refuse a write, as `/dev/full` does. */
const ofOutput = (isWritable: boolean): Effect => ({ mayFail: !isWritable, leavesDescriptorWritable: isWritable })

function effectOf(redirect: Redirect, writable: Writable): Effect {
  const { descriptor, kind, target } = redirect
  const name = literalText(target)
  const isHereDocument = kind === '<<' || kind === '<<<'
  const closes = namesDescriptor(redirect) && name === '-'
  if (isHereDocument || closes) return { mayFail: false, leavesDescriptorWritable: false }
  if (namesDescriptor(redirect) && !sendsBothOutputs(redirect))
    return ofOutput(writable.some((open) => String(open) === name))
  // `<>` opens a file in both directions. As standard input, it is read, so `cat <>/dev/stdout` never ends.
  const isRead = kind === '<' || (kind === '<>' && descriptor === STANDARD_INPUT)
  if (isRead) return { mayFail: name !== '/dev/null', leavesDescriptorWritable: false }
  return ofOutput(isWritableFile(name, writable))
}

/** True of `<&-`, `<&1` and `0>/dev/null`. They succeed, but a command that then reads its standard input fails. */
export const mayMakeInputUnreadable = (redirect: Redirect): boolean =>
  redirect.descriptor === STANDARD_INPUT && (namesDescriptor(redirect) || redirect.kind.startsWith('>'))

export interface Redirected {
  /** Whether one of the redirections may fail. One that makes the command wait forever, as in `cat <>/dev/stdout`, counts too. */
  readonly mayFail: boolean
  /** What the command can write to if it runs. */
  readonly writable: Writable
}

/** A shell applies redirections from left to right, so `2>&- >&2` fails and `>&2 2>&-` does not. */
export function followRedirections(redirects: readonly Redirect[], before: Writable): Redirected {
  let writable = before
  let mayFail = false
  for (const redirect of redirects) {
    const effect = effectOf(redirect, writable)
    const changed = descriptorsChangedBy(redirect)
    const others = writable.filter((descriptor) => !changed.includes(descriptor))
    writable = effect.leavesDescriptorWritable ? [...others, ...changed] : others
    mayFail ||= effect.mayFail
  }
  return { mayFail, writable }
}
