/** Implements `kubefold explore --emit-job`, which prints an Indexed Job that runs the search in parallel Pods. */
import type { ParsedArgs } from '../arguments/command.ts'
import { presetOf, seedOf } from '../arguments/world-flags.ts'
import { timeOf } from '../parallel/flags.ts'
import { indexedJob } from '../parallel/job.ts'
import { isExploration, rangeOf, searchArguments } from './flags.ts'
import { propertiesFor } from './properties.ts'

export function jobManifest(args: ParsedArgs): string {
  // The values are discarded: reading a wrong flag throws here, and not in every Pod. With a FILE, the caller reads the
  // flags.
  if (args.positionals.length === 0) for (const read of [rangeOf, timeOf, presetOf, seedOf, propertiesFor]) read(args)
  const needs = args.positionals.map(
    (file) =>
      `${JSON.stringify(file)} and ${isExploration(file) ? 'the program and manifests that it names' : 'what it imports'}`,
  )
  return indexedJob(args, { command: 'explore', argv: searchArguments(args), needs })
}
