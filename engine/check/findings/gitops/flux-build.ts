/** The rule `flux-build`. */
import type { FindingText, Rule } from '../rule.ts'

/** Why a path of a repository is not in the artifact that Flux builds from. */
export type ArtifactOmission =
  | { readonly type: 'symbolic-link' | 'not-checked-out' }
  | { readonly type: 'ignored-by-default'; readonly pattern: string }
  /** `origin` is the file or the field that has the pattern. */
  | { readonly type: 'ignored'; readonly pattern: string; readonly origin: string }

export type FluxBuildCause =
  | {
      readonly type: 'not-in-artifact'
      readonly field: string
      readonly path: string
      readonly omission: ArtifactOmission
    }
  | { readonly type: 'helm-charts' }
  | { readonly type: 'dropped-field'; readonly field: string }

function explainOmission(omission: ArtifactOmission): { readonly reason: string; readonly fix: string } {
  switch (omission.type) {
    case 'symbolic-link':
      return { reason: 'Flux leaves out symbolic links', fix: 'Name the target of the link instead.' }
    case 'not-checked-out':
      return { reason: 'spec.sparseCheckout of the GitRepository does not list it', fix: 'Add its folder there.' }
    case 'ignored-by-default':
      return {
        reason: `Flux ignores "${omission.pattern}" by default`,
        fix: `Add "!${omission.pattern}" to .sourceignore. Any pattern there switches all default patterns off.`,
      }
    case 'ignored':
      return {
        reason: `it matches "${omission.pattern}" in ${omission.origin}`,
        fix: 'Remove that pattern, or add a later one that starts with "!" for this path.',
      }
  }
}

function describeFluxBuild(cause: FluxBuildCause): FindingText {
  switch (cause.type) {
    case 'not-in-artifact': {
      const { reason, fix } = explainOmission(cause.omission)
      return { message: `${cause.field}: "${cause.path}" is not in the artifact of the source, because ${reason}`, fix }
    }
    case 'helm-charts':
      return {
        message: 'helmCharts: Flux runs kustomize without Helm, so the build fails',
        fix: 'Deploy the chart with a HelmRelease.',
      }
    case 'dropped-field':
      return {
        severity: 'warning',
        message: `${cause.field}: a kustomization has no such field, so Flux drops it and kustomize itself fails`,
        fix: 'Correct the name, or remove the field.',
      }
  }
}

export const fluxBuildRule: Rule<FluxBuildCause> = {
  name: 'flux-build',
  severity: 'error',
  description: 'A folder builds differently in Flux than with kustomize on your computer.',
  why: 'Flux builds from an archive of the repository, called an artifact, which leaves out ignored files and symbolic links. It also runs kustomize without Helm, so helmCharts fails. If Flux only drops an unknown field of a kustomization, the finding is a warning.',
  fix: 'For an ignored file, change the patterns in .sourceignore or spec.ignore. For a symbolic link, use the path that it points to. For helmCharts, deploy the chart with a HelmRelease.',
  describe: describeFluxBuild,
}
