/** Finds the GitOps tool, Flux or Argo CD, that acts on a manifest. */
import type { Manifest } from '../../model/objects/manifest.ts'
import { ARGO_CD } from '../argocd/argocd.ts'
import { FLUX } from '../flux/flux.ts'
import type { GitOpsTool } from '../gitops/tool.ts'

const GITOPS_TOOLS: readonly GitOpsTool[] = [FLUX, ARGO_CD]

export const gitOpsToolOf = (manifest: Manifest): GitOpsTool | undefined =>
  GITOPS_TOOLS.find((tool) => tool.reconciles(manifest))
