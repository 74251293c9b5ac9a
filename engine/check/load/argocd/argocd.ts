/**
 * Tells the checker how to render Argo CD's Applications and ApplicationSets into the objects that they deploy, and in which order.
 *
 * Directory, Helm and kustomize sources take effect with their options. So do multiple `sources`, the files `.argocd-source*.yaml`,
 * `CreateNamespace`, `managedNamespaceMetadata`, and the variables `$ARGOCD_APP_*`, whose commit is made up. Root Applications that share a
 * name are separate environments. `../gitops/understood-fields.ts` lists every known field.
 *
 * Of Argo CD's settings, `resource.exclusions`, `resource.inclusions`, `globalProjects`, the tracking method and the options of kustomize
 * take effect.
 *
 * Left out: health checks in Lua, other versions of Helm and kustomize, and the limits on OCI layers.
 */

import { kindOf } from '../../model/objects/identity.ts'
import type { GitOpsTool } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'
import { renderApplication } from './application.ts'
import { renderApplicationSet } from './application-set.ts'
import { isApplicationOrSet } from './repositories.ts'
import { declaredSettingValues } from './settings.ts'
import { checkSync } from './sync-checks.ts'

export const ARGO_CD: GitOpsTool = {
  reconciles: isApplicationOrSet,
  // An Application may still deploy the Secrets of the clusters that a generator lists.
  shouldRenderLater: (gitOpsObject, _, pending) =>
    kindOf(gitOpsObject) === 'ApplicationSet' && pending.some((queued) => kindOf(queued) === 'Application'),
  render: (gitOpsObject, scope) => [
    (kindOf(gitOpsObject) === 'Application' ? renderApplication : renderApplicationSet)(gitOpsObject, scope),
  ],
  checkObjects: checkSync,
  // If `--base` skips rendering, it compares this instead: what the result depends on outside the object's own entry point.
  outlineInputs: (gitOpsObject, scope) => [
    toolVersion(scope, 'argocd', gitOpsObject).minor,
    declaredSettingValues(scope),
  ],
}
