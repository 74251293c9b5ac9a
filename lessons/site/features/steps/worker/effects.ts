/**
 * Tells the commands that only look from those that change something. The reader's commands are measured. A step of the essay may not
 * have run, so it is judged by its text, and a command that is not known here counts as a change.
 */
import { isObserver } from '../../../session/chinese/own-commands.ts'
import type { CommandStep } from '../model.ts'
import type { Run } from './inputs.ts'

const READERS = [
  /^(cat|ls|grep|head|tail|wc|sort|uniq|cut|tr|awk|jq|echo|printf|seq|sleep|wait|base64|diff|hexdump|od|strings|clear|help|history|pwd)\b/,
  /^(env|printenv|id|whoami|hostname|uname|date|ps|df|du|free|stat|readlink|dmesg|journalctl|true|for|done)\b/,
  /^(nc|ping|nslookup|dig|getent|ss|netstat|tcpdump|iptables-save|conntrack -L|iptables.* -[nv]*[LS]|traffic$|cloud$)/,
  /^(curl|wget)(?![^(]* (-X|-d|--data|-\w*O |-o (?!\/dev\/null)))/,
  /^(sed(?!.* -i)|find(?!.* -(delete|exec))|sysctl [\w.][^=]*$|mount$|mysql .* -e .SELECT [^;]*$)/,
  /^(ip|bridge) (?!.*\b(add|del|delete|set|replace|flush)\b)/,
  /^kubectl (get|describe|logs|events|top|explain|version|diff|wait|kustomize|cluster-info|api-\w+|auth (can-i|whoami))\b/,
  /^kubectl (rollout (status|history)|config (view|get-|current-)|.*--dry-run|.*--help)/,
  /^(helm|podman|docker|crictl|systemctl) (version|search|list|history|status|get|show|template|ps|pods|images|inspect|logs|is-\w+|cat)\b/,
  /^kubeadm (version|certs check-expiration|upgrade plan)|^openssl x509 .*-noout/,
]

/** What runs the rest of the command, here or somewhere else. */
const WRAPPER = /^(?:ssh \S+|kubectl exec .*? --|podman exec \S+|(?:ba)?sh -c|timeout \S+|sudo|do)(?: |$)/s

const QUOTED = /'[^']*'|"(?:\\.|[^"\\])*"/g
const SIMPLE_COMMAND = new RegExp(`(?:${QUOTED.source}|>&|[^;&|\\n])+`, 'g')

export function onlyLooks(code: string): boolean {
  if (/>(?!&| ?\/dev\/null)|&\s*$/.test(code.replace(QUOTED, ''))) return false
  return (code.replaceAll('\\\n', ' ').match(SIMPLE_COMMAND) ?? []).every((part) => {
    const command = part
      .trim()
      .replace(/ +/g, ' ')
      .replace(/^k(ubectl)?( -n \S+)? /, 'kubectl ')
    if (WRAPPER.test(command)) return onlyLooks(command.replace(WRAPPER, '').replace(/^(['"])(.*)\1$/s, '$2'))
    return command === '' || isObserver(command.split(' ')[0]!) || READERS.some((reader) => reader.test(command))
  })
}

const linesOf = (output: string): readonly string[] => output.split('\n').filter((line) => /^(?!Warning)\S/.test(line))

const REFUSAL = /^(error\b|The .* (is invalid|was refused)|bash: )|already exists|File exists|No such file/i
const NO_CHANGE = /( unchanged|\(no change\)| not labeled| already (un)?cordoned)$/

/** Whether all of the output says that the command was refused, or had nothing to do. */
function reportsNoChange(output: string): boolean {
  const lines = linesOf(output)
  const isAboutChange = (line: string): boolean =>
    /^\S+(\/\S+| "\S+") \w+ed\b|rolled back/.test(line) && !NO_CHANGE.test(line)
  return lines.length > 0 && (REFUSAL.test(lines[0]!) || NO_CHANGE.test(lines[0]!)) && !lines.some(isAboutChange)
}

export const isChangingStep = ({ command, output }: Pick<CommandStep, 'command' | 'output'>): boolean =>
  !onlyLooks(command) && !reportsNoChange(output)

/** A command that does not end by itself, such as an editor, can only be judged by its text. */
export function hasEffect(run: Run): boolean {
  if (run.state === 'incomplete') return false
  const comparison = run.state === 'ended' || run.state === 'prompting' ? run.compareWith('') : undefined
  return comparison ? !comparison.hasSameState : isChangingStep({ command: run.typed, output: run.output })
}
