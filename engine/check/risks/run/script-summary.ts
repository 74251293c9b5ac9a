/** Shortens the script of a generated step for the timeline. A saved Check has the whole script. */
import { counted } from '../../../std/plural.ts'

const MAX_COMMANDS = 3

const NODE_LOOKUP = /"\$\(kubectl get pods -l (\S+) .*?\.spec\.nodeName\}?'\)"/g

const REPLICAS_LOOKUP = /\$\(\(\$\(kubectl get .*?\) \+ 1\)\)/g

/** A document is left out with all that follows it, because it can hold the user's values. */
export function scriptSummary(script: string): string {
  const commands = script
    .trim()
    .replace(/ *<<.*/s, ' …')
    .replace(NODE_LOOKUP, '<the node of a Pod with $1>')
    .replace(REPLICAS_LOOKUP, '<one more>')
    .split('\n')
  const more = commands.length - MAX_COMMANDS
  return [...commands.slice(0, MAX_COMMANDS), ...(more > 0 ? [`and ${counted(more, 'more command')}`] : [])].join('; ')
}
