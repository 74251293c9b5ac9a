/** What all mutations know about the application that they change. */
import type { JsonObject } from '../../std/json-value.ts'
import { type Address, resolvedAddresses } from './addresses.ts'
import { type Entry, entryOf } from './entries.ts'
import { type Link, resolvedLinks } from './links.ts'
import { type WrongValues, wrongValuesFor } from './wrong-values.ts'

export interface Original extends WrongValues {
  readonly seed: number
  readonly entries: readonly Entry[]
  readonly links: readonly Link[]
  readonly neededLinks: readonly Link[]
  readonly addresses: readonly Address[]
}

export function readOriginal(objects: readonly JsonObject[], seed: number): Original {
  const entries = objects.map(entryOf)
  const links = resolvedLinks(entries)
  const neededLinks = links.filter(({ isNeeded }) => isNeeded)
  return {
    seed,
    entries,
    links,
    neededLinks,
    addresses: resolvedAddresses(entries, neededLinks),
    ...wrongValuesFor(entries, seed),
  }
}

/** The objects that need the target, by its name or by its address. */
export const dependentEntries = ({ neededLinks, addresses }: Original, target: Entry): readonly Entry[] => [
  ...neededLinks.filter((link) => link.target === target).map(({ field }) => field.entry),
  ...addresses.filter(({ service }) => service === target).map(({ client }) => client),
]
