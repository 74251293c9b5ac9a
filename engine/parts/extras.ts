/**
 * Code that a first command rarely needs: most kubectl commands, kustomize, CEL, Go templates, Go's regular expressions, the
 * larger shell tools, protobuf, podman, kubectl inside a container, and the larger checks of exercises. Also admission
 * policies and webhooks, device allocation, and the validation of CRDs and other kinds that few clusters have.
 */

import * as cel from '../api/expressions/entry-points.ts'
import * as certificateRestriction from '../apiserver/admission/node-certificate-restriction.ts'
import * as dynamicAdmission from '../apiserver/admission/policies/dynamic-admission.ts'
import * as webhooks from '../apiserver/admission/policies/webhooks.ts'
import * as claimStatusAuthorization from '../apiserver/claim-status-authorization.ts'
import * as protobuf from '../apiserver/http/protobuf.ts'
import * as externalClient from '../cluster/external-client.ts'
import * as githubFiles from '../cluster/presets/github-files.ts'
import * as clusterTools from '../cluster/terminal/cluster-tools/cluster-tools.ts'
import * as podman from '../cluster/terminal/podman-command.ts'
import { deliverLosses, serveLocalPort } from '../cluster/terminal/port-forward.ts'
import { checkBystanders } from '../grading/bystanders.ts'
import { checkConnections } from '../grading/connections/connections.ts'
import { checkContainer } from '../grading/containers.ts'
import { checkDrains, checkEvictions, directlyDeletedPods } from '../grading/evictions.ts'
import { checkPermissions } from '../grading/permissions.ts'
import { checkStaysReady, podsOf } from '../grading/running.ts'
import { checkRoutes } from '../grading/service-routes.ts'
import { checkSwitch } from '../grading/service-switch.ts'
import { sendOverNetwork } from '../images/api-transport.ts'
import { tar } from '../images/tar-command.ts'
import * as admissionValidation from '../kinds/admissionregistration/validate.ts'
import * as definitionValidation from '../kinds/apiextensions/customresourcedefinition/validate.ts'
import * as trustBundleValidation from '../kinds/certificates/clustertrustbundle/validate.ts'
import * as podCertificateValidation from '../kinds/certificates/podcertificaterequest/validate.ts'
import * as podCertificateStatusValidation from '../kinds/certificates/podcertificaterequest/validate-status.ts'
import * as flowControlValidation from '../kinds/flowcontrol/validate.ts'
import * as taintRuleValidation from '../kinds/resource/devicetaintrule/validate.ts'
import * as resourceSlices from '../kinds/resource/resource-slice.ts'
import * as deviceValidation from '../kinds/resource/validate.ts'
import * as migrationValidation from '../kinds/storagemigration/storageversionmigration/validate.ts'
import * as kubectlCommands from '../kubectl/commands/index.ts'
import * as kustomize from '../kubectl/kustomize/build.ts'
import { detailedRequestLog } from '../kubectl/request-details.ts'
import * as templates from '../lang/go-template/template.ts'
import * as regexCompiler from '../lang/regexp/compile.ts'
import * as re2 from '../lang/regexp/re2.ts'
import * as certificateProjections from '../node/kubelet/volumes/certificate-projections.ts'
import { apiClientOn } from '../node/programs/tools/api-clients.ts'
import * as deviceAllocator from '../scheduler/plugins/device-allocator.ts'
import * as shellTools from '../shell/commands/large-tools.ts'
import { processSearch } from '../shell/commands/process-search.ts'
import * as scp from '../shell/commands/scp.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('extras', () => [
  cel,
  protobuf,
  externalClient,
  podman,
  certificateProjections,
  clusterTools,
  scp,
  kubectlCommands,
  kustomize,
  templates,
  re2,
  regexCompiler,
  shellTools,
  flowControlValidation,
  resourceSlices,
  deviceValidation,
  taintRuleValidation,
  trustBundleValidation,
  podCertificateValidation,
  podCertificateStatusValidation,
  certificateRestriction,
  claimStatusAuthorization,
  migrationValidation,
  definitionValidation,
  admissionValidation,
  dynamicAdmission,
  deviceAllocator,
  githubFiles,
  webhooks,
  {
    tar,
    detailedRequestLog,
    apiClientOn,
    processSearch,
    sendOverNetwork,
    serveLocalPort,
    deliverLosses,
    checkBystanders,
    checkConnections,
    checkContainer,
    checkDrains,
    checkEvictions,
    checkPermissions,
    checkRoutes,
    checkSwitch,
    directlyDeletedPods,
    checkStaysReady,
    podsOf,
  },
])
