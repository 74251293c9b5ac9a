/** Formats a Fact as a readable line, which the page shows when the user single-steps. */
import type { Fact } from '#engine/cluster/fact.ts'

/** The fields that identify a fact, in display order. */
const IDENTIFYING_FIELDS = [
  'client',
  'machine',
  'from',
  'key',
  'container',
  'image',
  'probe',
  'line',
  'path',
  'press',
] as const

/** `request/arrived · deployment-controller · default/web` */
export function formatFact(fact: Fact): string {
  const fields = fact as Readonly<Record<string, unknown>>
  const values = IDENTIFYING_FIELDS.map((name) => fields[name]).filter((value) => typeof value === 'string')
  const request = fact.type === 'component/requested' ? [`${fact.request.verb} ${fact.request.resource}`] : []
  return [fact.type, ...values, ...request].join(' · ')
}
