/** Every rule that is not a lint, by group. Each group is a folder, with one file for each rule. */

import { changeNotCheckedRule } from '../findings/changes/change-not-checked.ts'
import { connectionClosedRule } from '../findings/changes/connection-closed.ts'
import { dataLossRule } from '../findings/changes/data-loss.ts'
import { leftBehindRule } from '../findings/changes/left-behind.ts'
import { replicasRemovedRule } from '../findings/changes/replicas-removed.ts'
import { rolloutStuckRule } from '../findings/changes/rollout-stuck.ts'
import { secretRegeneratedRule } from '../findings/changes/secret-regenerated.ts'
import { staleConfigRule } from '../findings/changes/stale-config.ts'
import { upgradeOutageRule } from '../findings/changes/upgrade-outage.ts'
import { upgradeRejectedRule } from '../findings/changes/upgrade-rejected.ts'
import { volumeUnreachableRule } from '../findings/changes/volume-unreachable.ts'
import { checkBrokenRule } from '../findings/checks/check-broken.ts'
import { checkConditionalRule } from '../findings/checks/check-conditional.ts'
import { checkInconclusiveRule } from '../findings/checks/check-inconclusive.ts'
import { checkNotRunRule } from '../findings/checks/check-not-run.ts'
import { checkNotStartedRule } from '../findings/checks/check-not-started.ts'
import { checkStepFailedRule } from '../findings/checks/check-step-failed.ts'
import { checkTimeBudgetRule } from '../findings/checks/check-time-budget.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { assumptionRule } from '../findings/cluster/assumption.ts'
import { clusterNotReadRule } from '../findings/cluster/cluster-not-read.ts'
import { failingInClusterRule } from '../findings/cluster/failing-in-cluster.ts'
import { hookFailedRule } from '../findings/cluster/hook-failed.ts'
import { imageNotCheckedRule } from '../findings/cluster/image-not-checked.ts'
import { imagePlatformRule } from '../findings/cluster/image-platform.ts'
import { imagePortRule } from '../findings/cluster/image-port.ts'
import { missingKeyRule } from '../findings/cluster/missing-key.ts'
import { missingObjectRule } from '../findings/cluster/missing-object.ts'
import { noEndpointsRule } from '../findings/cluster/no-endpoints.ts'
import { notReadyRule } from '../findings/cluster/not-ready.ts'
import { notWorkingRule } from '../findings/cluster/not-working.ts'
import { tooLargeRule } from '../findings/cluster/too-large.ts'
import { invalidConfigRule } from '../findings/config/invalid-config.ts'
import { invalidIgnoreAnnotationRule } from '../findings/config/invalid-ignore-annotation.ts'
import { invalidSchemaRule } from '../findings/config/invalid-schema.ts'
import { lintFailedRule } from '../findings/config/lint-failed.ts'
import { staleBaselineRule } from '../findings/config/stale-baseline.ts'
import { unusedIgnoreRule } from '../findings/config/unused-ignore.ts'
import { addressConflictRule } from '../findings/gitops/address-conflict.ts'
import { ciphertextAppliedRule } from '../findings/gitops/ciphertext-applied.ts'
import { dependencyCycleRule } from '../findings/gitops/dependency-cycle.ts'
import { excludedResourceRule } from '../findings/gitops/excluded-resource.ts'
import { fluxBuildRule } from '../findings/gitops/flux-build.ts'
import { fluxSubstitutionRule } from '../findings/gitops/flux-substitution.ts'
import { invalidDestinationRule } from '../findings/gitops/invalid-destination.ts'
import { invalidFluxSourceRule } from '../findings/gitops/invalid-flux-source.ts'
import { invalidGeneratorRule } from '../findings/gitops/invalid-generator.ts'
import { invalidResourceSetRule } from '../findings/gitops/invalid-resource-set.ts'
import { invalidSourceRule } from '../findings/gitops/invalid-source.ts'
import { invalidTemplateRule } from '../findings/gitops/invalid-template.ts'
import { invalidValuesRule } from '../findings/gitops/invalid-values.ts'
import { missingChartRule } from '../findings/gitops/missing-chart.ts'
import { missingDependencyRule } from '../findings/gitops/missing-dependency.ts'
import { missingSourceRule } from '../findings/gitops/missing-source.ts'
import { namespaceNotSpecifiedRule } from '../findings/gitops/namespace-not-specified.ts'
import { notFollowedRule } from '../findings/gitops/not-followed.ts'
import { notGeneratedRule } from '../findings/gitops/not-generated.ts'
import { notRenderedRule } from '../findings/gitops/not-rendered.ts'
import { pathNotFoundRule } from '../findings/gitops/path-not-found.ts'
import { policyNotEvaluatedRule } from '../findings/gitops/policy-not-evaluated.ts'
import { projectViolationRule } from '../findings/gitops/project-violation.ts'
import { reconciliationBlockedRule } from '../findings/gitops/reconciliation-blocked.ts'
import { sharedObjectRule } from '../findings/gitops/shared-object.ts'
import { syncBlockedRule } from '../findings/gitops/sync-blocked.ts'
import { unlistedFileRule } from '../findings/gitops/unlisted-file.ts'
import { unsetVariableRule } from '../findings/gitops/unset-variable.ts'
import { valuesNotKnownRule } from '../findings/gitops/values-not-known.ts'
import { assumedReleaseNameRule } from '../findings/helm/assumed-release-name.ts'
import { fixedNameRule } from '../findings/helm/fixed-name.ts'
import { gluedSeparatorRule } from '../findings/helm/glued-separator.ts'
import { helmRenderRule } from '../findings/helm/helm-render.ts'
import { notUpgradableRule } from '../findings/helm/not-upgradable.ts'
import { releaseTooLargeRule } from '../findings/helm/release-too-large.ts'
import { scientificNotationRule } from '../findings/helm/scientific-notation.ts'
import { undefinedFieldRule } from '../findings/helm/undefined-field.ts'
import { undefinedTemplateRule } from '../findings/helm/undefined-template.ts'
import { apiWarningRule } from '../findings/manifests/api-warning.ts'
import { duplicateKeyRule } from '../findings/manifests/duplicate-key.ts'
import { duplicateObjectRule } from '../findings/manifests/duplicate-object.ts'
import { ignoredContentRule } from '../findings/manifests/ignored-content.ts'
import { invalidEmbeddedFileRule } from '../findings/manifests/invalid-embedded-file.ts'
import { invalidManifestRule } from '../findings/manifests/invalid-manifest.ts'
import { invalidPromqlRule } from '../findings/manifests/invalid-promql.ts'
import { invalidYamlRule } from '../findings/manifests/invalid-yaml.ts'
import { notAnObjectRule } from '../findings/manifests/not-an-object.ts'
import { statusIgnoredRule } from '../findings/manifests/status-ignored.ts'
import { unknownFieldRule } from '../findings/manifests/unknown-field.ts'
import { unknownKindRule } from '../findings/manifests/unknown-kind.ts'
import { unknownValueRule } from '../findings/manifests/unknown-value.ts'
import type { Rule } from '../findings/rule.ts'
import { scenarioDrainRule } from '../findings/scenarios/scenario-drain.ts'
import { FAULT_SCENARIO_RULES } from '../findings/scenarios/scenario-fault.ts'
import { scenarioNodeLossRule } from '../findings/scenarios/scenario-node-loss.ts'
import { scenarioNodeUpgradeRule } from '../findings/scenarios/scenario-node-upgrade.ts'
import { scenarioReApplyRule } from '../findings/scenarios/scenario-re-apply.ts'
import { scenarioRollbackRule } from '../findings/scenarios/scenario-rollback.ts'
import { scenarioRolloutRule } from '../findings/scenarios/scenario-rollout.ts'
import { scenarioZoneLossRule } from '../findings/scenarios/scenario-zone-loss.ts'
import { dockerfileMismatchRule } from '../findings/sources/dockerfile-mismatch.ts'
import { fetchFailedRule } from '../findings/sources/fetch-failed.ts'
import { internalErrorRule } from '../findings/sources/internal-error.ts'
import { kustomizeBuildRule } from '../findings/sources/kustomize-build.ts'
import { notEvaluatedRule } from '../findings/sources/not-evaluated.ts'
import { notFetchedRule } from '../findings/sources/not-fetched.ts'
import { pathNotAllowedRule } from '../findings/sources/path-not-allowed.ts'
import { sourceNotFoundRule } from '../findings/sources/source-not-found.ts'
import { unmatchedKustomizeEntryRule } from '../findings/sources/unmatched-kustomize-entry.ts'
import { ignoredValueRule } from '../findings/values/ignored-value.ts'
import { ineffectiveValueRule } from '../findings/values/ineffective-value.ts'
import { misspeltValueRule } from '../findings/values/misspelt-value.ts'
import { namespaceOverrideRule } from '../findings/values/namespace-override.ts'
import { uncheckedValuesRule } from '../findings/values/unchecked-values.ts'
import { unreadValueRule } from '../findings/values/unread-value.ts'
import { unusedValuesRule } from '../findings/values/unused-values.ts'
import { deprecatedApiRule } from '../findings/versions/deprecated-api.ts'
import { featureGateRule } from '../findings/versions/feature-gate.ts'
import { notInVersionRule } from '../findings/versions/not-in-version.ts'

export interface RuleGroup {
  readonly name: string
  /** What its rules are about. */
  readonly title: string
  /** `never` admits the rule of any cause. */
  readonly rules: readonly Rule<never>[]
}

export const RULE_GROUPS: readonly RuleGroup[] = [
  {
    name: 'manifests',
    title: "Reading manifests, and the API server's verdict on them",
    rules: [
      invalidYamlRule,
      notAnObjectRule,
      ignoredContentRule,
      statusIgnoredRule,
      duplicateKeyRule,
      duplicateObjectRule,
      invalidManifestRule,
      unknownKindRule,
      unknownFieldRule,
      unknownValueRule,
      apiWarningRule,
      invalidEmbeddedFileRule,
      invalidPromqlRule,
    ],
  },
  {
    name: 'sources',
    title: 'Building and downloading the input',
    rules: [
      kustomizeBuildRule,
      unmatchedKustomizeEntryRule,
      dockerfileMismatchRule,
      notEvaluatedRule,
      notFetchedRule,
      fetchFailedRule,
      sourceNotFoundRule,
      pathNotAllowedRule,
      internalErrorRule,
    ],
  },
  {
    name: 'helm',
    title: 'Rendering Helm charts',
    rules: [
      helmRenderRule,
      undefinedFieldRule,
      undefinedTemplateRule,
      gluedSeparatorRule,
      notUpgradableRule,
      releaseTooLargeRule,
      scientificNotationRule,
      fixedNameRule,
      assumedReleaseNameRule,
    ],
  },
  {
    name: 'values',
    title: 'The values of Helm charts',
    rules: [
      misspeltValueRule,
      unreadValueRule,
      ineffectiveValueRule,
      ignoredValueRule,
      namespaceOverrideRule,
      unusedValuesRule,
      uncheckedValuesRule,
    ],
  },
  {
    name: 'gitops',
    title: 'Flux and Argo CD',
    rules: [
      pathNotFoundRule,
      unlistedFileRule,
      ciphertextAppliedRule,
      sharedObjectRule,
      addressConflictRule,
      policyNotEvaluatedRule,
      invalidValuesRule,
      missingSourceRule,
      missingChartRule,
      invalidFluxSourceRule,
      missingDependencyRule,
      dependencyCycleRule,
      fluxBuildRule,
      reconciliationBlockedRule,
      fluxSubstitutionRule,
      unsetVariableRule,
      namespaceNotSpecifiedRule,
      notFollowedRule,
      valuesNotKnownRule,
      invalidSourceRule,
      invalidDestinationRule,
      projectViolationRule,
      syncBlockedRule,
      excludedResourceRule,
      invalidGeneratorRule,
      invalidTemplateRule,
      invalidResourceSetRule,
      notGeneratedRule,
      notRenderedRule,
    ],
  },
  {
    name: 'versions',
    title: 'The target version of Kubernetes',
    rules: [notInVersionRule, deprecatedApiRule, featureGateRule],
  },
  {
    name: 'cluster',
    title: 'Installing in the simulated cluster',
    rules: [
      missingObjectRule,
      missingKeyRule,
      noEndpointsRule,
      notReadyRule,
      notWorkingRule,
      hookFailedRule,
      imagePlatformRule,
      imagePortRule,
      imageNotCheckedRule,
      tooLargeRule,
      failingInClusterRule,
      clusterNotReadRule,
      assumptionRule,
    ],
  },
  {
    name: 'scenarios',
    title: 'Routine operations and failures, with --scenarios',
    rules: [
      scenarioDrainRule,
      scenarioRolloutRule,
      scenarioNodeLossRule,
      scenarioZoneLossRule,
      scenarioNodeUpgradeRule,
      scenarioReApplyRule,
      scenarioRollbackRule,
      ...FAULT_SCENARIO_RULES.values(),
    ],
  },
  {
    name: 'changes',
    title: 'Deploying a change, with --base',
    rules: [
      upgradeRejectedRule,
      upgradeOutageRule,
      rolloutStuckRule,
      volumeUnreachableRule,
      dataLossRule,
      secretRegeneratedRule,
      staleConfigRule,
      connectionClosedRule,
      replicasRemovedRule,
      leftBehindRule,
      changeNotCheckedRule,
    ],
  },
  {
    name: 'checks',
    title: 'Check files',
    rules: [
      invalidCheckRule,
      checkBrokenRule,
      checkStepFailedRule,
      checkNotStartedRule,
      checkInconclusiveRule,
      checkConditionalRule,
      checkNotRunRule,
      checkTimeBudgetRule,
    ],
  },
  {
    name: 'config',
    title: 'kubefold.yaml, accepted findings and lints',
    rules: [
      invalidConfigRule,
      invalidSchemaRule,
      invalidIgnoreAnnotationRule,
      unusedIgnoreRule,
      staleBaselineRule,
      lintFailedRule,
    ],
  },
]
