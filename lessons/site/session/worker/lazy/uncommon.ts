/**
 * The files of the engine that a new cluster and the first commands rarely run. The site's build takes them out of the
 * first download, and makes this file register them as a part (scripts/build/uncommon-part.ts). Elsewhere it does nothing.
 *
 * Only the functions of a listed file leave the first download, and its exported values stay. So do the functions named
 * after `except`, which every cluster runs. No other function may be called while another file is evaluated, or inside a
 * `try` that does not rethrow `MissingPart`.
 */
import '#engine/api/custom/coerce.ts'
import '#engine/api/custom/custom-resources.ts'
import '#engine/api/custom/scale.ts'
import '#engine/api/custom/shape.ts'
import '#engine/api/custom/strategy.ts'
import '#engine/api/decode-bytes.ts'
import '#engine/api/decode-time.ts'
import '#engine/api/json-patch.ts'
import '#engine/api/openapi-v2.ts'
import '#engine/api/openapi.ts'
import '#engine/api/patched-text.ts'
import '#engine/api/schema-later-groups.ts'
import '#engine/api/selector-parser.ts'
import '#engine/api/validate/internal-form.ts'
import '#engine/api/validate/resource-names.ts'
import '#engine/apiserver/admission/certificates.ts'
import '#engine/apiserver/admission/limit-ranger.ts'
import '#engine/apiserver/admission/node-restriction.ts' // except requireNodeName, admitMirrorPod, restrictNode
import '#engine/apiserver/admission/node-token-restriction.ts'
import '#engine/apiserver/admission/owner-references.ts'
import '#engine/apiserver/admission/pod-resize.ts'
import '#engine/apiserver/admission/pod-security/pod-security.ts'
import '#engine/apiserver/admission/policies/connect-options.ts'
import '#engine/apiserver/admission/policies/conversion-webhook.ts'
import '#engine/apiserver/admission/resource-quota.ts'
import '#engine/apiserver/admission/runtime-class.ts'
import '#engine/apiserver/audit-and-encryption.ts' // except applyAuditAndEncryption
import '#engine/apiserver/authenticators.ts'
import '#engine/apiserver/bootstrap/materialize.ts'
import '#engine/apiserver/continue-token.ts'
import '#engine/apiserver/deleted-namespaces.ts' // except generationKey, generationOf
import '#engine/apiserver/generic-strategy.ts'
import '#engine/apiserver/http/endpoints.ts' // except hooks, etag, aggregated, serveNonResource
import '#engine/apiserver/http/http-request.ts' // except optionFields, bodyFields, writePart, readPart, partFor, requestFrom
import '#engine/apiserver/http/impersonate.ts' // except listOf, requestedIdentityOf, applyImpersonation
import '#engine/apiserver/http/proxy-request.ts'
import '#engine/apiserver/http/transform-watch.ts'
import '#engine/apiserver/managed-fields-versions.ts'
import '#engine/apiserver/node-authorizer.ts' // except nodeOf, isMirror
import '#engine/apiserver/rbac-escalation.ts' // except rejectEscalation
import '#engine/apiserver/service-account-claims.ts' // except apiAudiencesOf, base64Url
import '#engine/apiserver/stages/apply.ts'
import '#engine/apiserver/stages/as-sent.ts' // except validateAsSent
import '#engine/apiserver/stages/decode.ts' // except validationOf, applyFieldValidation, decodeRequestBody, syncPodAddresses, decode
import '#engine/apiserver/stages/delete.ts'
import '#engine/apiserver/stages/validate-metadata-update.ts'
import '#engine/apiserver/stages/watch.ts'
import '#engine/apiserver/subresources/access-reviews.ts'
import '#engine/apiserver/subresources/binding.ts'
import '#engine/apiserver/subresources/component-status.ts'
import '#engine/apiserver/subresources/eviction-budget.ts'
import '#engine/apiserver/subresources/eviction.ts'
import '#engine/apiserver/subresources/kubelet.ts'
import '#engine/apiserver/subresources/proxy.ts'
import '#engine/apiserver/subresources/review-selectors.ts'
import '#engine/apiserver/subresources/scale-managed-fields.ts'
import '#engine/apiserver/subresources/scale.ts'
import '#engine/apiserver/subresources/service-account-token.ts' // except authenticateToken, userOfToken
import '#engine/apiserver/uid-precondition.ts'
import '#engine/cluster/cloud-provider.ts'
import '#engine/cluster/faults/component-faults.ts'
import '#engine/cluster/faults/machine-faults.ts'
import '#engine/cluster/faults/remove-machine.ts'
import '#engine/cluster/host-webhooks.ts' // except apiServerAtOf
import '#engine/cluster/kubelet-logs.ts'
import '#engine/cluster/scheduling-explanation.ts'
import '#engine/cluster/steered-scheduler.ts'
import '#engine/cluster/terminal/cloud-command.ts' // except cloudCommand
import '#engine/cluster/terminal/completion.ts'
import '#engine/cluster/terminal/exec-attach.ts'
import '#engine/cluster/terminal/explain-scheduling-command.ts'
import '#engine/cluster/terminal/help-commands.ts' // except helpCommands
import '#engine/cluster/terminal/help-texts.ts'
import '#engine/cluster/terminal/imported-files.ts'
import '#engine/cluster/terminal/remote-help.ts'
import '#engine/cluster/terminal/ssh-arguments.ts'
import '#engine/cluster/terminal/ssh-command.ts' // except sshCommand
import '#engine/cluster/terminal/teaching-commands.ts' // except teachingCommands
import '#engine/cluster/terminal/workstation.ts' // except identityCommand, workstationCommands
import '#engine/controllers/apiextensions/sync.ts'
import '#engine/controllers/apiservice/controller.ts'
import '#engine/controllers/bootstrap/controller.ts'
import '#engine/controllers/certificates/approver.ts'
import '#engine/controllers/certificates/controller.ts'
import '#engine/controllers/cloud/node-controller.ts'
import '#engine/controllers/cloud/node-lifecycle-controller.ts'
import '#engine/controllers/cloud/provider.ts'
import '#engine/controllers/cloud/route-controller.ts'
import '#engine/controllers/cloud/service-controller.ts'
import '#engine/controllers/csi/disk-driver-sync.ts'
import '#engine/controllers/csi/disk-driver.ts'
import '#engine/controllers/csi/local-path-config.ts'
import '#engine/controllers/csi/local-path-sync.ts'
import '#engine/controllers/csi/provisioning.ts'
import '#engine/controllers/csi/snapshots/data-source.ts'
import '#engine/controllers/csi/topology.ts'
import '#engine/controllers/daemon/daemon-pod.ts'
import '#engine/controllers/daemon/sync.ts'
import '#engine/controllers/deployment/proportional-scaling.ts'
import '#engine/controllers/disruption/sync.ts'
import '#engine/controllers/endpoint/repack.ts'
import '#engine/controllers/endpointslice/zone-hints.ts'
import '#engine/controllers/endpointslicemirroring/reconciler.ts'
import '#engine/controllers/flowcontrol/controller.ts'
import '#engine/controllers/garbagecollector/controller.ts' // except waitsForDependents, ownerLocation, classifyReference, waitingOwners, hasStaleOwner, resumedForegroundDeletions, keysOf
import '#engine/controllers/gateway/controller.ts'
import '#engine/controllers/gateway/references.ts'
import '#engine/controllers/history/revision.ts'
import '#engine/controllers/ingress/controller.ts' // except allIngressKeys, configMapKeys
import '#engine/controllers/ingress/routes.ts'
import '#engine/controllers/namespace/controller.ts'
import '#engine/controllers/nodelifecycle/unreachable.ts'
import '#engine/controllers/replicaset/scale-down.ts'
import '#engine/controllers/replication/controller.ts'
import '#engine/controllers/resourceclaim/sync.ts'
import '#engine/controllers/resourcequota/controller.ts'
import '#engine/controllers/serviceaccount/tokens-controller.ts'
import '#engine/controllers/servicecidrs/controller.ts'
import '#engine/controllers/statefulset/sync.ts'
import '#engine/controllers/tainteviction/evict.ts' // except noExecuteTaints
import '#engine/controllers/validatingadmissionpolicystatus/controller.ts'
import '#engine/controllers/volume/attachdetach-sync.ts'
import '#engine/controllers/volume/ephemeral.ts'
import '#engine/controllers/volume/persistentvolume/sync.ts'
import '#engine/controllers/volume/unused-condition.ts'
import '#engine/etcd/event-store-reader.ts'
import '#engine/etcd/expiry.ts' // except nextCheckOf
import '#engine/grading/background-activity.ts' // except scheduleIncidents
import '#engine/grading/what-if.ts'
import '#engine/images/bind-address.ts'
import '#engine/images/stand-in/command-results.ts'
import '#engine/images/stand-in/configuration.ts'
import '#engine/images/stand-in/failing-command.ts' // except isCommandLine
import '#engine/kinds/apiextensions/customresourcedefinition/kind.ts'
import '#engine/kinds/apiextensions/customresourcedefinition/warnings.ts'
import '#engine/kinds/apps/daemonset/kind.ts'
import '#engine/kinds/apps/daemonset/validate.ts'
import '#engine/kinds/apps/deployment/validate.ts' // except validateNotMoreThan
import '#engine/kinds/apps/statefulset/kind.ts'
import '#engine/kinds/apps/statefulset/validate.ts'
import '#engine/kinds/autoscaling/horizontalpodautoscaler/convert.ts'
import '#engine/kinds/autoscaling/horizontalpodautoscaler/kind.ts'
import '#engine/kinds/autoscaling/horizontalpodautoscaler/table.ts'
import '#engine/kinds/autoscaling/horizontalpodautoscaler/validate.ts'
import '#engine/kinds/batch/cronjob/validate.ts'
import '#engine/kinds/batch/job/kind.ts'
import '#engine/kinds/batch/job/table.ts'
import '#engine/kinds/batch/job/validate-policies.ts'
import '#engine/kinds/batch/job/validate.ts'
import '#engine/kinds/certificates/request.ts'
import '#engine/kinds/certificates/signer-name.ts'
import '#engine/kinds/core/endpoints/validate.ts'
import '#engine/kinds/core/event/expand.ts'
import '#engine/kinds/core/event/validate.ts'
import '#engine/kinds/core/limitrange/validate.ts'
import '#engine/kinds/core/namespace/validate.ts'
import '#engine/kinds/core/node/validate.ts'
import '#engine/kinds/core/persistentvolume/kind.ts'
import '#engine/kinds/core/persistentvolume/match.ts'
import '#engine/kinds/core/persistentvolume/validate.ts'
import '#engine/kinds/core/persistentvolumeclaim/validate-spec.ts'
import '#engine/kinds/core/persistentvolumeclaim/validate.ts'
import '#engine/kinds/core/pod/label-keys.ts'
import '#engine/kinds/core/pod/subresource-updates.ts'
import '#engine/kinds/core/pod/validate-affinity.ts' // except validateLabelRequirement, validateNodeTerm, validateTolerationValue, validateToleration
import '#engine/kinds/core/pod/validate-certificate-projections.ts' // except validateTrustBundleProjection, validatePodCertificateProjection
import '#engine/kinds/core/pod/validate-security.ts' // except validateProfileType, validateProcMount, validateSecurityContext, validateSysctls, validatePodSecurityContext
import '#engine/kinds/core/pod/validate-update.ts'
import '#engine/kinds/core/pod/validate-volume-sources.ts' // except validateFieldOrResource
import '#engine/kinds/core/replicationcontroller/validate.ts'
import '#engine/kinds/core/resourcequota/kind.ts'
import '#engine/kinds/core/resourcequota/usage.ts'
import '#engine/kinds/core/resourcequota/validate.ts'
import '#engine/kinds/core/secret/bootstrap-token.ts'
import '#engine/kinds/core/secret/validate.ts'
import '#engine/kinds/core/service/port-allocator.ts'
import '#engine/kinds/core/service/update-strategy.ts'
import '#engine/kinds/core/service/validate.ts'
import '#engine/kinds/core/service/warnings.ts'
import '#engine/kinds/discovery/endpointslice/validate.ts'
import '#engine/kinds/events/event/validate.ts'
import '#engine/kinds/networking/ingress/kind.ts'
import '#engine/kinds/networking/ingress/validate.ts'
import '#engine/kinds/networking/ingressclass/validate.ts'
import '#engine/kinds/networking/networkpolicy/validate.ts'
import '#engine/kinds/partial-strategies.ts'
import '#engine/kinds/policy/poddisruptionbudget/validate.ts'
import '#engine/kinds/rbac/role/validate.ts'
import '#engine/kinds/rbac/rolebinding/validate.ts'
import '#engine/kinds/scheduling/priorityclass/validate.ts'
import '#engine/kinds/storage/storageclass/validate.ts'
import '#engine/kubectl/attach.ts'
import '#engine/kubectl/commands/apply.ts'
import '#engine/kubectl/commands/apply/apply-set.ts' // except applySetOf
import '#engine/kubectl/commands/apply/client-side.ts' // except withoutNulls, keepsVersion, createMissing, applyClientSide
import '#engine/kubectl/commands/apply/delete-options.ts'
import '#engine/kubectl/commands/apply/last-applied.ts'
import '#engine/kubectl/commands/apply/migration.ts'
import '#engine/kubectl/commands/apply/prune.ts'
import '#engine/kubectl/commands/create.ts'
import '#engine/kubectl/commands/create/edit-on-create.ts'
import '#engine/kubectl/commands/create/generator.ts' // except fieldManagerFlag, managerOf, generatorCommand
import '#engine/kubectl/commands/create/subcommands.ts'
import '#engine/kubectl/commands/raw.ts'
import '#engine/kubectl/complete-plugin.ts'
import '#engine/kubectl/complete-values.ts'
import '#engine/kubectl/complete.ts'
import '#engine/kubectl/editor.ts'
import '#engine/kubectl/help.ts'
import '#engine/kubectl/kuberc.ts' // except defaultKubercPath, kubercFlagValue, load, validatePreferences, applyPreferences
import '#engine/kubectl/local-patch.ts'
import '#engine/kubectl/manifests.ts'
import '#engine/kubectl/openapi.ts'
import '#engine/kubectl/planted-mistake.ts' // except plantedMistakeOf, withPlantedMistake
import '#engine/kubectl/printers/custom-columns.ts'
import '#engine/kubectl/printers/kyaml.ts'
import '#engine/kubectl/request-log.ts'
import '#engine/kubectl/sort-by.ts'
import '#engine/kubectl/strategic-diff.ts'
import '#engine/kubectl/validation.ts'
import '#engine/lang/jsonpath/evaluate.ts'
import '#engine/lang/jsonpath/jsonpath.ts'
import '#engine/lang/jsonpath/parse.ts'
import '#engine/library/facts.ts'
import '#engine/links/backends.ts'
import '#engine/links/resolve.ts'
import '#engine/node/daemons.ts'
import '#engine/node/kubelet/allocation/resize.ts' // except needsRestart, completeResize, actuateResize
import '#engine/node/kubelet/config/static-pods.ts'
import '#engine/node/kubelet/envvars/downward-api.ts'
import '#engine/node/kubelet/envvars/environment-reference.ts'
import '#engine/node/kubelet/eviction/local-storage.ts'
import '#engine/node/kubelet/images/pull-credentials.ts'
import '#engine/node/kubelet/kuberuntime/mount-error.ts' // except kindInModel, knownFilesOf, mountError
import '#engine/node/kubelet/kuberuntime/process-finished.ts'
import '#engine/node/kubelet/kuberuntime/restart-all.ts'
import '#engine/node/kubelet/kuberuntime/seccomp.ts'
import '#engine/node/kubelet/kuberuntime/stop-container.ts'
import '#engine/node/kubelet/kuberuntime/termination-message.ts'
import '#engine/node/kubelet/lifecycle/admission-predicates.ts'
import '#engine/node/kubelet/lifecycle/hook-outcome.ts'
import '#engine/node/kubelet/lifecycle/hooks.ts'
import '#engine/node/kubelet/pod-handlers.ts' // except handlePodAddition, isDeleting
import '#engine/node/kubelet/prober/exec-tcp-grpc.ts'
import '#engine/node/kubelet/prober/interruption.ts'
import '#engine/node/kubelet/prober/local-request.ts' // except listenerOn
import '#engine/node/kubelet/status/status-patch.ts'
import '#engine/node/kubelet/terminate-pod.ts'
import '#engine/node/kubelet/volumes/csi-and-pvc.ts'
import '#engine/node/kubelet/volumes/fs-group.ts' // except withGroup
import '#engine/node/kubelet/volumes/host-path.ts'
import '#engine/node/kubelet/volumes/persist-mount.ts'
import '#engine/node/kubelet/volumes/refresh-volumes.ts' // except requestRemount, refreshVolumes
import '#engine/node/kubelet/volumes/sub-path.ts'
import '#engine/node/kubelet/volumes/volume-content.ts' // except fieldContextFor, filesOf, objectContent, requestCertificates, contentOf
import '#engine/node/network/cni/flannel.ts' // except flannelMtu, vtepData, flannelAnnotations, withSubnetFile, withFlannelStarted, gatewayOf
import '#engine/node/session.ts'
import '#engine/scheduler/binding-cycle.ts'
import '#engine/scheduler/configured/profiles.ts'
import '#engine/scheduler/configured/scoring-strategies.ts'
import '#engine/scheduler/eviction.ts'
import '#engine/scheduler/nominator.ts' // except simulator
import '#engine/scheduler/plugins/claims.ts'
import '#engine/scheduler/plugins/devices.ts'
import '#engine/scheduler/plugins/inter-pod-affinity-terms.ts'
import '#engine/scheduler/plugins/node-volume-limits.ts'
import '#engine/scheduler/plugins/storage-capacity-score.ts'
import '#engine/scheduler/plugins/topology-spread-filter.ts'
import '#engine/scheduler/plugins/volume-binding.ts'
import '#engine/scheduler/plugins/volume-restrictions.ts'
import '#engine/scheduler/plugins/volume-zone.ts'
import '#engine/scheduler/preemption.ts' // except formatPreemptionFailure
import '#engine/search/faults/catalogue.ts'
import '#engine/search/faults/find-target.ts'
import '#engine/shell/arithmetic.ts'
import '#engine/shell/arrays.ts' // except charge, variableNames
import '#engine/shell/braces.ts' // except isUnquotedText, expandBraces
import '#engine/shell/builtins.ts' // except leaveLoop, testAs, echo, print, childShell
import '#engine/shell/builtins/declare.ts' // except declare
import '#engine/shell/builtins/getopts.ts'
import '#engine/shell/builtins/read.ts'
import '#engine/shell/builtins/signals.ts'
import '#engine/shell/commands/arguments.ts'
import '#engine/shell/commands/c-format.ts'
import '#engine/shell/commands/files.ts' // except commandWithOptions
import '#engine/shell/commands/filter.ts' // except filter
import '#engine/shell/commands/generators.ts'
import '#engine/shell/commands/head-tail.ts'
import '#engine/shell/commands/strftime.ts'
import '#engine/shell/commands/text.ts'
import '#engine/shell/commands/time.ts'
import '#engine/shell/conditionals.ts'
import '#engine/shell/format.ts'
import '#engine/shell/interpreter/assignments.ts'
import '#engine/shell/interpreter/caught-signals.ts'
import '#engine/shell/interpreter/control-flow.ts' // except advanceScript, endScript, advancePipeline, startPipeline
import '#engine/shell/interpreter/failure.ts'
import '#engine/shell/interpreter/lookup.ts' // except startCommand, startProgram, isInteractiveShell, withDeviceAsInput, isExpandingAlias, assignTemporarily, commandName
import '#engine/shell/interpreter/pipes.ts' // except isOutputFull, write, isTerminal, isTty
import '#engine/shell/interpreter/programs.ts' // except nextInput, chargingReads, hostFor, holdingNotices, advanceProgram
import '#engine/shell/interpreter/redirects.ts' // except wordsOf, applyRedirects
import '#engine/shell/interpreter/tasks.ts' // except topOf, isRunning, nodeFrame, popWith, jobsOf
import '#engine/shell/interpreter/variables.ts' // except expansionFor, runSubstitutions, exportedVariables
import '#engine/shell/invocation.ts'
import '#engine/shell/options/not-modelled.ts'
import '#engine/shell/pattern.ts'
import '#engine/shell/shebang.ts'
import '#engine/shell/unmodelled-programs.ts'
import '#engine/std/digests.ts'
import '#engine/std/unified-diff.ts'
import '#engine/std/ustar.ts'
import '#engine/std/yaml/properties.ts'
