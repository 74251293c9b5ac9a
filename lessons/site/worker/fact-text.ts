/** Formats a fact as one readable line, for single-stepping. */
import type { Fact } from '../../../engine/cluster/fact.ts'

/** The fields that identify a fact, in display order. */
const TELLING = ['client', 'machine', 'from', 'key', 'container', 'image', 'probe', 'line', 'path', 'press'] as const

/** `request/arrived · deployment-controller · default/web` */
export function factText(fact: Fact): string {
  const fields = fact as Readonly<Record<string, unknown>>
  const told = TELLING.map((name) => fields[name]).filter((value) => typeof value === 'string')
  const ask = fact.type === 'ask/arrived' ? [`${fact.ask.verb} ${fact.ask.resource}`] : []
  return [fact.type, ...told, ...ask].join(' · ')
}
