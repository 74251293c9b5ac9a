/** The GitOps tools that the checker follows. */
import type { Manifest } from '../manifests/manifest.ts'
import type { GitOpsTool } from './tool.ts'

const TOOLS: readonly GitOpsTool[] = []

export const toolOf = (manifest: Manifest): GitOpsTool | undefined => TOOLS.find((tool) => tool.isDeployer(manifest))
