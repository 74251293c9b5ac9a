/** The rule `missing-source`. */

import { ifCreatedElsewhere } from '../assume-fix.ts'
import { mayExist } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { type IntendedFluxObject, intendedFluxObjectFix } from './intended-object.ts'

interface SourceReference {
  /** The reference: `spec.sourceRef`. */
  readonly field: string
  readonly kind: string
  /** The title of the missing source: `HelmRepository flux-system/charts`. */
  readonly target: string
}

interface SourceNotDeployed extends SourceReference {
  readonly type: 'source-not-deployed'
  readonly intended: IntendedFluxObject | undefined
}

/** A file of the input defines the source, but no kustomization of the cluster lists that file. */
interface SourceFileNotListed extends SourceReference {
  readonly type: 'source-file-not-listed'
  readonly file: string
  /** The file is in the folder of the referring object. One in another folder may reach the cluster another way. */
  readonly isInSameFolder: boolean
}

export type MissingSourceCause = SourceNotDeployed | SourceFileNotListed

function describeMissingSource(cause: MissingSourceCause): FindingText {
  const message = `${cause.field}: ${cause.target} is not deployed to this cluster`
  switch (cause.type) {
    case 'source-not-deployed':
      return {
        message,
        fix: cause.intended
          ? intendedFluxObjectFix(cause.kind, cause.intended)
          : `Deploy the ${cause.kind}. ${ifCreatedElsewhere(cause.target)}`,
      }
    case 'source-file-not-listed':
      return {
        doubt: !cause.isInSameFolder && mayExist(cause.target),
        message,
        fix: `Add ${cause.file} to a kustomization of this cluster.`,
      }
  }
}

export const missingSourceRule: Rule<MissingSourceCause> = {
  name: 'missing-source',
  severity: 'error',
  description: 'A Flux object refers to a source that is not deployed to its cluster.',
  why: 'Flux waits for the source, and deploys nothing from it. The finding is only a warning if the source may have been created outside the input.',
  fix: 'Correct the name, kind or namespace of the reference, deploy the source, or name it under cluster.assume in kubefold.yaml.',
  describe: describeMissingSource,
}
