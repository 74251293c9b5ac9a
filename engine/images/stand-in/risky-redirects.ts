/** Tells `probe-command.ts` whether a command may fail because of its redirections, as `echo ping > /dev/tcp/localhost/80` does. */
import type { Redirect } from '../../shell/syntax.ts'
import { ALWAYS_WRITABLE_FILE } from './harmless-filter.ts'
import { literalText } from './script-call.ts'

const STANDARD_INPUT = 0
const STANDARD_ERROR = 2

/** `2>&-` */
export const closesStandardError = ({ descriptor, kind, target }: Redirect): boolean =>
  descriptor === STANDARD_ERROR && kind === '>&' && literalText(target) === '-'

/** `>&2` and `>/dev/stderr` */
const writesToStandardError = ({ kind, target }: Redirect): boolean =>
  literalText(target) === (kind === '>&' ? '2' : '/dev/stderr')

/**
 * `2>&1` and `>/dev/null` cannot fail. `>&3` may, if an earlier command could not open descriptor 3, and `echo ok >&-` cannot write.
 * @param mayLackStandardError The script has used `2>&-`. That is harmless by itself, as in `head -1 2>&-`, but `>&2` may fail after it.
 */
export function isRiskyRedirect(redirect: Redirect, mayLackStandardError: boolean): boolean {
  const { descriptor, kind, target } = redirect
  const name = literalText(target)
  // After `1</dev/null`, the command cannot write its output.
  if (kind === '<') return name !== '/dev/null' || descriptor !== STANDARD_INPUT
  // `cat <>/dev/stdout` reads its own output, and never ends.
  if (kind === '<>') return name !== '/dev/null'
  if (closesStandardError(redirect)) return false
  if (writesToStandardError(redirect)) return mayLackStandardError
  return !ALWAYS_WRITABLE_FILE.test(name) && !(kind === '>&' && name === '1')
}
