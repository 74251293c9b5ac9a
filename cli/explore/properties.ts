/**
 * Selects (`--only`) and lists (`--list`) the built-in properties: the statements about the cluster that `kubefold explore` tests in
 * random simulations.
 */
import { ALL_PROPERTIES } from '../../engine/properties/all.ts'
import { descriptionOfProperty, type Property } from '../../engine/search/property.ts'
import { EXIT, type ParsedArgs, UsageError } from '../arguments/command.ts'

/** The properties that `--only` selects. The `sometimes` properties measure coverage, and are always included. */
export function propertiesFor(args: ParsedArgs): readonly Property[] {
  const only = args.text('only')?.toLowerCase()
  if (only === undefined) return ALL_PROPERTIES
  const selected = ALL_PROPERTIES.filter(
    (property) => !('sometimes' in property) && descriptionOfProperty(property).toLowerCase().includes(only),
  )
  if (selected.length > 0) return [...selected, ...ALL_PROPERTIES.filter((property) => 'sometimes' in property)]
  throw new UsageError(`--only: no property contains "${only}". Use --list to see the properties`)
}

export function listProperties(args: ParsedArgs): number {
  const rows = ALL_PROPERTIES.map((property) => ({
    kind: kindOf(property),
    sentence: descriptionOfProperty(property),
    because: property.because,
  }))
  if (args.isSet('json')) console.log(JSON.stringify(rows, null, 2))
  else for (const { kind, sentence, because } of rows) console.log(`${kind}: ${sentence}\n    because ${because}`)
  return EXIT.ok
}

const kindOf = (property: Property): string =>
  'always' in property
    ? 'always'
    : 'eachStep' in property || 'eachFact' in property
      ? 'each step'
      : 'eventually' in property
        ? 'eventually'
        : 'sometimes'
