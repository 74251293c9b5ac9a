/**
 * Warnings for options that kubefold ignores. An unsupported option does not fail the command, because the real program
 * accepts it and a probe or script may depend on the rest of the work.
 */

import type { Command } from '../shell/command.ts'
import { own } from '../std/own.ts'

const APT = /^(-[yqf]+|--(yes|assume-yes|force-yes|quiet|no-install-recommends|allow-[a-z-]+))$/

/** For each program, the options that are implemented or would have no effect here. */
const SUPPORTED_OPTIONS: Readonly<Record<string, RegExp>> = {
  apk: /^(-[qU]+|--(no-cache|update|update-cache|quiet))$/,
  apt: APT,
  'apt-get': APT,
  arp: /^-[an]+$/,
  ctr: /^--?(n|namespace|q|quiet|a|address|timeout|connect-timeout)(=|$)/,
  dig: /^(-[xt4]|\+(short|noall|answer|tcp|search))$/,
  dd: /^(if|of|bs|count|status)=|^conv=(fsync|fdatasync)$|^[io]flag=(direct|d?sync)$/,
  ip: /^-(4|6|br|o|c)$/,
  lsmod: /^$/,
  modprobe: /^(-[aqr]+|--|--remove)$/,
  nc: /^-[zuvn]*(w\d*)?$/,
  nproc: /^--all$/,
  pgrep: /^-[fxlac]+$/,
  pidof: /^$/,
  pkill: /^-([fx]+|9|15|(SIG)?(KILL|TERM))$/,
  ps: /^-([eAf]+|o)$/,
  route: /^-n$/,
  swapoff: /^(-a|--all)$/,
  systemctl:
    /^(-n\d*|--lines(=\d+)?|--now|--no-pager|-l|--full|-t\w*|--(type|state)(=.*)?|-a|--all|--failed|--no-legend)$/,
  uptime: /^$/,
  wget: /^(-[qS]*([OTUt].*)?|--(quiet|spider|no-check-certificate|server-response|(header|post-data|timeout|tries|user-agent|output-document)(=.*)?))$/s,
}

/** Programs whose options do not all start with a hyphen. */
const OPTION: Readonly<Record<string, RegExp>> = { dd: /=|^-/, dig: /^[-+]./ }

const isOption = (name: string, arg: string): boolean => (own(OPTION, name) ?? /^-./).test(arg)

export const ignoredOptionsWarning = (program: string, options: readonly string[]): string =>
  `${program}: kubefold does not model ${options.join(' ')}; ignored\n`

/** Wraps a command so that it first warns about the options it ignores. */
export function warnAboutIgnoredOptions(name: string, command: Command): Command {
  if (!Object.hasOwn(SUPPORTED_OPTIONS, name)) return command
  return {
    ...command,
    run: (state, input, host) => {
      const [next, output] = command.run(state, input, host)
      const ignored =
        input.type === 'start'
          ? host.argv.filter((arg) => isOption(name, arg) && !SUPPORTED_OPTIONS[name]!.test(arg))
          : []
      if (ignored.length === 0) return [next, output]
      const warning = ignoredOptionsWarning(name, ignored)
      return [
        next,
        { ...output, stderr: warning + (output.stderr ?? ''), ...(!output.stderr && { errorsFirst: true }) },
      ]
    },
  }
}
