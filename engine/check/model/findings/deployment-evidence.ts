/** Why the checker takes an application to be deployed, or not to be. */
import { type Place, placeText } from './finding.ts'

export type DeploymentEvidence =
  /** A command of the pipeline, such as `helm upgrade`, names it. A dry run only suggests that it is deployed. */
  | { readonly type: 'command'; readonly name: string; readonly place: Place; readonly isDryRun?: true }
  /** Flux or Argo CD deploys it, starting from this folder. */
  | { readonly type: 'gitops-root'; readonly root: string }
  | { readonly type: 'chart-defaults' }
  /** The repository lists what it deploys, and this is not among it. A list that only test scripts make may well be partial. */
  | { readonly type: 'unlisted'; readonly isListPartial?: true }
  | { readonly type: 'commented-out'; readonly place: Place }
  /** A program fills in the file before anything applies it. */
  | { readonly type: 'template'; readonly place: Place }
  /** A file such as `secret.example.yaml`, which a person copies and fills in. No command applies it. */
  | { readonly type: 'example-file' }
  /** The values of a chart's own test. The chart must render with them, but their references need not exist. */
  | { readonly type: 'ci-values' }
  /** The values of a test that the authors of a copied chart wrote. */
  | { readonly type: 'vendored-ci-values' }

export const isDeployed = ({ type }: DeploymentEvidence): boolean =>
  type === 'command' || type === 'gitops-root' || type === 'chart-defaults'

export function evidenceText(evidence: DeploymentEvidence): string {
  switch (evidence.type) {
    case 'command':
      return `${evidence.isDryRun ? 'assumed from ' : ''}${evidence.name} at ${placeText(evidence.place)}`
    case 'gitops-root':
      return `the GitOps root ${evidence.root}`
    case 'chart-defaults':
      return 'a chart with its default values'
    case 'unlisted':
      return 'no command or GitOps root names it'
    case 'commented-out':
      return `commented out at ${placeText(evidence.place)}`
    case 'template':
      return `a template of ${placeText(evidence.place)}`
    case 'example-file':
      return 'it is named as an example'
    case 'ci-values':
      return "the values of a chart's test"
    case 'vendored-ci-values':
      return "the values of a vendored chart's test"
  }
}
