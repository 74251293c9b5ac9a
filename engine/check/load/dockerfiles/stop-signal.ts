/**
 * Decides whether a container's program is certain never to get SIGTERM. That happens if a shell stays PID 1: the
 * kernel drops a signal for which PID 1 has no handler, and the shell passes none on. For example, `CMD node server.js`
 * in an image that is based on Debian goes on until SIGKILL.
 *
 * Whether a shell stays, or replaces itself with the program, was measured with each shell as PID 1 (bash 5.2, BusyBox
 * 1.35, and the dash of Debian 12):
 *
 * - Debian's dash stays for every command without `exec`, also in Debian 11 and 13.
 * - bash and BusyBox replace themselves with the last command, but stay for a pipeline, a loop or `wait`.
 *
 * Left out: entrypoint scripts, and the base images that are not listed here.
 */
import type { Container, PodSpec } from '../../../api/types.generated.ts'
import type { Stage } from './final-stage.ts'

/** Official images that have no entrypoint, or one that ends with `exec "$@"`. Any other base may start an init program, such as tini. */
const PLAIN_BASE =
  /^(?:docker\.io\/)?(?:library\/)?(alpine|debian|ubuntu|node|python|golang|ruby|rust)(?::([^@]*))?(?:@.*)?$/

/** The tags of those images that are based on Debian: `22`, `3.13-slim`, `1.24-bookworm`. */
const DEBIAN_TAG = /^(?:(?:[\d.]+|latest|lts|current|(?:old)?stable|slim|bullseye|bookworm|trixie)(?:-|$))*$/

function hasDashAsShell({ base }: Stage): boolean {
  const [, name, tag = ''] = PLAIN_BASE.exec(base) ?? []
  return name !== undefined && name !== 'alpine' && name !== 'ubuntu' && DEBIAN_TAG.test(tag)
}

/** The words that PID 1 starts with, if the Dockerfile determines them. */
function commandLineOf({ base, entrypoint, cmd = [] }: Stage, { args }: Container): readonly string[] {
  if (entrypoint === undefined && !PLAIN_BASE.test(base)) return []
  return [...(entrypoint ?? []), ...(args?.length ? args : cmd)]
}

/** Code that replaces the shell or handles signals, or that may run code which does: `exec`, `. ./env.sh`, `$START`. */
const MAY_HAND_OVER = /\b(?:exec|trap|eval|source)\b|(?:^|[;&|({\n]|\b(?:do|then|else))\s*(?:\w+=\S*\s+)*(?:\.\s|"?\$)/

/**
 * Matches code that ends with a pipeline, a loop or `wait`, for which every shell stays PID 1. Remove its quoted text
 * first.
 */
const KEEPS_ANY_SHELL = /(?:[^|]\|[^|;&]+|[;&]\s*(?:done|wait))[;\s]*$/

/** Whether the command line has the form `sh -c CODE`, and that shell is certain to stay PID 1. */
function staysPid1(stage: Stage, [program = '', flag = '', code = '']: readonly string[]): boolean {
  const shell = /^(?:(?:\/usr)?\/bin\/)?(sh|ash|bash|dash)$/.exec(program)?.[1]
  if (!shell || !/^-[eux]*c$/.test(flag) || code.trim() === '' || MAY_HAND_OVER.test(code)) return false
  if (/^(?:sh|dash)$/.test(shell) && hasDashAsShell(stage)) return true
  // Quoted text, command substitutions and comments are removed, because a `|` in them is no pipeline of this shell.
  return KEEPS_ANY_SHELL.test(code.replace(/"[^"]*"|'[^']*'|\$\([^)]*\)|`[^`]*`|\s#.*/g, ' '))
}

/** Whether the container has a preStop hook that does more than sleep. Such a hook may stop the program itself. */
function mayBeStoppedByHook({ lifecycle }: Container): boolean {
  const { exec, httpGet } = lifecycle?.preStop ?? {}
  const onlySleeps = /^(?:\S*sh -c )?(?:\S*\/)?sleep [\d.]+s?$/.test(exec?.command?.join(' ').trim() ?? '')
  return httpGet !== undefined || (exec !== undefined && !onlySleeps)
}

/**
 * Whether it is certain that the program never gets SIGTERM. `stage` is the Dockerfile's stage that becomes the image.
 * The answer is false if the Pod replaces the command, or if the program may be stopped in another way.
 */
export function neverGetsSigterm(stage: Stage, pod: PodSpec, container: Container): boolean {
  // In a shared process namespace, the shell is not PID 1, so the signal ends it.
  if (container.command?.length || pod.shareProcessNamespace || pod.hostPID) return false
  const signal = container.lifecycle?.stopSignal ?? stage.stopSignal ?? 'SIGTERM'
  if (!/^(?:(?:SIG)?TERM|15)$/i.test(signal) || mayBeStoppedByHook(container)) return false
  return staysPid1(stage, commandLineOf(stage, container))
}
