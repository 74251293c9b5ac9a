/** The rule `invalid-flux-source`. */
import { unseen, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export type SourceUrlMistake = 'oci-url-without-type' | 'oci-type-without-url' | 'reference-in-url'

export type InvalidFluxSourceCause =
  /** `mayBePatched`: the source was read as it is written, and not as it is deployed. */
  | { readonly type: SourceUrlMistake; readonly mayBePatched: boolean }
  | { readonly type: 'tag-is-not-chart-version'; readonly tag: string; readonly chartVersion: string }
  | { readonly type: 'wrong-digest-in-index'; readonly chart: string; readonly version: string }

const URL_MISTAKES: Readonly<Record<SourceUrlMistake, FindingText>> = {
  'oci-url-without-type': {
    message: 'spec.url starts with oci://, but spec.type is not "oci"',
    fix: 'Add "type: oci".',
  },
  'oci-type-without-url': {
    message: 'spec.type is "oci", but spec.url does not start with oci://',
    fix: 'Remove spec.type, or use the oci:// address of the registry.',
  },
  'reference-in-url': {
    message: 'spec.url ends with a tag or a digest, which Flux refuses',
    fix: 'Move it to spec.ref.tag or spec.ref.digest.',
  },
}

function describeInvalidFluxSource(cause: InvalidFluxSourceCause): FindingText {
  switch (cause.type) {
    case 'tag-is-not-chart-version':
      return {
        message: `spec.ref selects the tag "${cause.tag}", but the chart in it has the version ${cause.chartVersion}`,
        because: ['If a tag reads as a version, Flux installs the chart only if it has that version.'],
        fix: 'Push the chart under its own version, or select it with spec.ref.digest.',
      }
    case 'wrong-digest-in-index':
      return {
        severity: 'warning',
        message: `version ${cause.version} of the chart "${cause.chart}" does not have the digest that index.yaml gives`,
        because: ['The archive may have been replaced after it was published. Flux installs it all the same.'],
        fix: 'Ask the publisher to verify the archive and to rebuild the index.',
      }
    default:
      return {
        ...URL_MISTAKES[cause.type],
        doubt: cause.mayBePatched && withEvidence(unseen('a patch or a variable may correct the source')),
      }
  }
}

export const invalidFluxSourceRule: Rule<InvalidFluxSourceCause> = {
  name: 'invalid-flux-source',
  severity: 'error',
  description:
    "A HelmRepository or an OCIRepository has a URL that Flux refuses. The rule also reports a downloaded chart whose version differs from the tag in spec.ref, or whose digest differs from the digest in the repository's index.yaml.",
  why: 'Flux deploys nothing from a source with such a URL or tag. A wrong digest in index.yaml is only a warning, because Flux installs the chart without checking the digest.',
  fix: 'In a HelmRepository, set "type: oci" if the URL starts with oci://, and leave it out otherwise. In an OCIRepository, put the tag or digest in spec.ref, and not in the URL. Push a chart under a tag that equals its version.',
  describe: describeInvalidFluxSource,
}
