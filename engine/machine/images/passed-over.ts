/**
 * Programs that are modelled with the options that people mostly give them. Another option is no reason to fail, for the real program knows
 * it, and a probe or a script depends on the rest of the work; but it is said that nothing came of it.
 */
import type { Command } from '../../shell/command.ts'

/** By program: the options that have their effect, or would have none here. */
const MODELLED: Readonly<Record<string, RegExp>> = {
  arp: /^-[an]+$/,
  ctr: /^--?(n|namespace|q|quiet|a|address|timeout|connect-timeout)(=|$)/,
  dig: /^(-[xt4]|\+(short|noall|answer|tcp|search))$/,
  ip: /^-(4|6|br|o|c)$/,
  lsmod: /^$/,
  nc: /^-[zuvn]*(w\d*)?$/,
  nproc: /^--all$/,
  pgrep: /^-[fxlac]+$/,
  pidof: /^$/,
  pkill: /^-([fx]+|9|15|(SIG)?(KILL|TERM))$/,
  ps: /^-([eAf]+|o)$/,
  route: /^-n$/,
  sysctl: /^(-[wnp]|--system)$/,
  systemctl: /^(-n\d*|--lines(=\d+)?|--now|--no-pager|-l|--full)$/,
  uptime: /^$/,
  wget: /^(-[qS]*([OTUt].*)?|--(quiet|spider|no-check-certificate|server-response|(header|post-data|timeout|tries|user-agent|output-document)(=.*)?))$/s,
}

const isOption = (name: string, word: string): boolean => /^-./.test(word) || (name === 'dig' && word.startsWith('+'))

export const passedOverText = (program: string, options: readonly string[]): string =>
  `${program}: kubefold does not model ${options.join(' ')}, and goes on without\n`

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
