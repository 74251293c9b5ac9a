/** The field managers of the deployment tools. */
import type { ToolName } from '../../model/applications/delivery.ts'

export const KUBECTL_MANAGER = 'kubectl-client-side-apply'
export const FLUX_MANAGER = 'kustomize-controller'
export const ARGOCD_MANAGER = 'argocd-controller'

export function toolOfManager(manager: string): ToolName {
  if (manager === FLUX_MANAGER) return 'Flux'
  if (manager === ARGOCD_MANAGER) return 'Argo CD'
  return manager.startsWith('helm') ? 'Helm' : 'kubectl'
}
