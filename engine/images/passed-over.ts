/**
 * Programs that are modelled with the options that people mostly give them. Another option is no reason to fail, for the real program knows
 * it, and a probe or a script depends on the rest of the work; but it is said that nothing came of it.
 */
import type { Command } from '../shell/command.ts'

const APT = /^(-[yqf]+|--(yes|assume-yes|force-yes|quiet|no-install-recommends|allow-[a-z-]+))$/

/** By program: the options that have their effect, or would have none here. */
const MODELLED: Readonly<Record<string, RegExp>> = {
  apk: /^(-[qU]+|--(no-cache|update|update-cache|quiet))$/,
  apt: APT,
  'apt-get': APT,
  arp: /^-[an]+$/,
  ctr: /^--?(n|namespace|q|quiet|a|address|timeout|connect-timeout)(=|$)/,
  dig: /^(-[xt4]|\+(short|noall|answer|tcp|search))$/,
  dd: /^(if|of|bs|count|status)=|^conv=(fsync|fdatasync)$|^[io]flag=(direct|d?sync)$/,
  ip: /^-(4|6|br|o|c)$/,
  lsmod: /^$/,
  modprobe: /^(-[aq]+|--)$/,
  nc: /^-[zuvn]*(w\d*)?$/,
  nproc: /^--all$/,
  pgrep: /^-[fxlac]+$/,
  pidof: /^$/,
  pkill: /^-([fx]+|9|15|(SIG)?(KILL|TERM))$/,
  ps: /^-([eAf]+|o)$/,
  route: /^-n$/,
  swapoff: /^(-a|--all)$/,
  sysctl: /^(-[wnp]|--system)$/,
  systemctl: /^(-n\d*|--lines(=\d+)?|--now|--no-pager|-l|--full)$/,
  uptime: /^$/,
  wget: /^(-[qS]*([OTUt].*)?|--(quiet|spider|no-check-certificate|server-response|(header|post-data|timeout|tries|user-agent|output-document)(=.*)?))$/s,
}

/** Most options begin with a hyphen. */
const OPTION: Readonly<Record<string, RegExp>> = { dd: /=|^-/, dig: /^[-+]./ }

const isOption = (name: string, word: string): boolean => (OPTION[name] ?? /^-./).test(word)

export const passedOverText = (program: string, options: readonly string[]): string =>
  `${program}: kubefold does not model ${options.join(' ')}; ignored\n`

/** The same command, which first tells of options that it passes over. */
export function tellingOfOptions(name: string, command: Command): Command {
  if (!Object.hasOwn(MODELLED, name)) return command
  return {
    ...command,
    run: (state, input, host) => {
      const [next, output] = command.run(state, input, host)
      const others =
        input.type === 'start' ? host.argv.filter((word) => isOption(name, word) && !MODELLED[name]!.test(word)) : []
      if (others.length === 0) return [next, output]
      const said = passedOverText(name, others)
      return [next, { ...output, stderr: said + (output.stderr ?? ''), ...(!output.stderr && { errorsFirst: true }) }]
    },
  }
}
