/**
 * Adds a doubt to warnings because of their circumstances in the repository: they are in an example or something else that nothing deploys, in code
 * that others wrote, or about NetworkPolicies that the network plugin ignores. This changes only how much room a report gives them.
 */

import { isExamplePath } from '../../../links/names/tier.ts'
import { mayBeMeant, unseen } from '../../findings/doubts.ts'
import { isRecordedState } from '../../load/files/recorded-state.ts'
import { fileText } from '../../load/files/text.ts'
import { type FileTree, isFolder } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import { isDeployed } from '../../model/findings/deployment-evidence.ts'
import type { OptionalDoubt } from '../../model/findings/doubt.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'

/** A vendored folder, a packaged or unpacked chart with its version, or a release bundle such as `cnpg-1.22.1.yaml`. */
const THIRD_PARTY_PATH =
  /(?:^|\/)(?:vendor(?:ed)?|upstream|third[-_]party)\/|\.tgz\b|-v?\d+\.\d+\.\d+(?:\.ya?ml$|\/)|gotk-components\.yaml$/

const isThirdPartyPath = (path: string): boolean => THIRD_PARTY_PATH.test(path)

/** The part of a path below what the user asked to check. */
const pathBelow = (inputs: readonly string[], path: string): string =>
  inputs.map((input) => relative(input, path)).find((inner) => !inner.startsWith('..')) ?? ''

/** Rules about how a chart or a bundle is written. Broken references are not among them, because the user's settings cause those. */
const AUTHORING_RULES: ReadonlySet<string> = new Set([
  'duplicate-key',
  'missing-role',
  'not-upgradable',
  'replicas-and-autoscaler',
  'service-selects-other-pods',
  'undeclared-target-port',
  'unknown-policy-port',
  'unknown-resource',
  'unreadable-custom-resources',
  'unserved-probe-port',
  'webhook-deadlock',
])

const NETWORK_POLICY_RULES: ReadonlySet<string> = new Set([
  'blocked-connection',
  'blocked-dns',
  'blocked-ingress-controller',
  'blocked-port',
  'blocked-webhook',
  'policy-selects-no-pods',
  'unknown-policy-port',
])

/** Flannel's own manifest enforces no NetworkPolicy. */
const PLAIN_FLANNEL = /kube-flannel/
const POLICY_ENFORCER = /calico|canal|cilium|antrea|kube-router|kube-network-policies|k3s|rke2/i

/** The network plugin is often installed by hand, so the README counts too. */
function ignoresNetworkPolicies({ applications }: Report, files: FileTree, folders: readonly string[]): boolean {
  const texts = [
    ...applications.flatMap(({ objects }) => objects.map(({ object }) => object)),
    ...folders.map((folder) => fileText(files.outsideShardInputs ?? files, join(folder, 'README.md'))),
  ]
  return texts.some((text) => PLAIN_FLANNEL.test(text)) && !texts.some((text) => POLICY_ENFORCER.test(text))
}

const ruleAndPlace = ({ rule, place }: Finding): string => `${rule} ${placeText(place)}`

/** The user's answer about the deployment settles such a finding, whatever its circumstances are. */
const isAskedAbout = ({ doubts = [] }: Finding): boolean =>
  doubts.some(({ about }) => about === 'use' || about === 'content')

/** @param paths What the user asked to check. The folders in these paths themselves say nothing. */
export function withCircumstances(report: Report, files: FileTree, paths: readonly string[]): Report {
  const folders = paths.filter((path) => isFolder(files, path))
  const belowInput = (path: string): string => pathBelow(paths, path)
  const isExample = ({ evidence, deployedBy, environment, path }: ApplicationResult): boolean => {
    if (evidence) return !isDeployed(evidence) && evidence.type !== 'ci-values'
    return deployedBy === undefined && environment === undefined && isExamplePath(belowInput(path))
  }
  const others = report.applications.filter((application) => !isExample(application))
  // If there are only examples, they are what the repository offers.
  const relevant = (others.length > 0 ? others : report.applications).flatMap(({ findings }) => findings)
  const relevantPlaces = new Set(relevant.map(ruleAndPlace))
  const ignoresPolicies =
    relevant.some(({ rule }) => NETWORK_POLICY_RULES.has(rule)) && ignoresNetworkPolicies(report, files, folders)
  const filesWithDuplicates = new Set(
    relevant.filter(({ rule }) => rule === 'duplicate-key').map(({ place }) => place.file),
  )
  const dumps = new Set([...filesWithDuplicates].filter((file) => isRecordedState(files, file)))
  const doubtOf = (finding: Finding): OptionalDoubt => {
    const { rule, place } = finding
    if (!relevantPlaces.has(ruleAndPlace(finding)))
      return mayBeMeant('it is in an example, or in something else that nothing deploys')
    if (rule === 'duplicate-key' && dumps.has(place.file)) return mayBeMeant('the file records the state of a cluster')
    if (ignoresPolicies && NETWORK_POLICY_RULES.has(rule)) return unseen('Flannel alone enforces no NetworkPolicy')
    return AUTHORING_RULES.has(rule) && isThirdPartyPath(belowInput(place.file)) && mayBeMeant('others wrote the file')
  }
  const marked = (finding: Finding): Finding => {
    const doubt = finding.severity === 'warning' && !isAskedAbout(finding) && doubtOf(finding)
    return doubt ? withDoubts(finding, [doubt]) : finding
  }
  return {
    ...report,
    applications: report.applications.map((application) => ({
      ...application,
      findings: application.findings.map(marked),
    })),
  }
}
