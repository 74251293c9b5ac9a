/** Turns a bug in kubefold's Helm or kustomize into a finding about one source, so that the report on the others is not lost. */
import { createFinding } from '../../findings/rule.ts'
import { internalErrorRule } from '../../findings/sources/internal-error.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import { startOf } from './positions.ts'

/** Other exceptions are deliberate, such as an exceeded limit, and their callers handle them. */
const isBug = (thrown: unknown): thrown is Error =>
  thrown instanceof TypeError || thrown instanceof RangeError || thrown instanceof SyntaxError

export function catchInternalErrors(file: string, load: () => SourceLoadResult): SourceLoadResult {
  try {
    return load()
  } catch (thrown) {
    if (!isBug(thrown)) throw thrown
    const location = { place: startOf(file) }
    return failedLoad([createFinding(internalErrorRule, location, { type: 'build-threw', error: thrown.message })])
  }
}
