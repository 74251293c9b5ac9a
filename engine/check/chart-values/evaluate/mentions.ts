/**
 * Looks for the names and keys of a candidate in a finding. This is the only place where the search looks into a message, because the
 * causes of lints do not list the names that they report. It looks only for strings of the candidate, never for kubefold's own words.
 */
import type { Finding } from '../../model/findings/finding.ts'

/** Returns a test for whether the finding has a name as a whole word or in quotes: `extra-7` in `Secret default/extra-7 is missing`. */
export function mentionedNames({ rule, message, because = [] }: Finding): (name: string) => boolean {
  // For a workload that is not ready, the name is often only in an Event.
  const text = rule === 'not-ready' ? [message, ...because].join('\n') : message
  const words = text.split(/[^\w.-]+/)
  const withoutFullStops = words.map((word) => word.replace(/\.$/, ''))
  const names = new Set([...words, ...withoutFullStops])
  return (name) => names.has(name) || text.includes(`"${name}"`)
}

/** Whether the message has the key of a Helm value in any case: `secretname` in `spec.tls[0].secretName: Required value`. */
export const mentionsKey = ({ message }: Finding, key: string): boolean =>
  message.toLowerCase().includes(key.toLowerCase())
