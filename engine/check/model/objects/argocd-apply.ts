/**
 * How Argo CD writes an object, by the sync options of its Application and of its annotation.
 *
 * Upstream: github.com/argoproj/argo-cd/gitops-engine/pkg/sync/sync_context.go
 */
import type { Manifest } from './manifest.ts'
import { annotationText } from './metadata.ts'

export function syncOptionsOn({ object }: Manifest): readonly string[] {
  const text = annotationText(object, 'argocd.argoproj.io/sync-options')
  return text?.split(',').map((option) => option.trim()) ?? []
}

/** An object can opt out of server-side apply, but not out of `Replace=true`. */
export function argoWriteType(
  applicationOptions: readonly unknown[],
  manifest: Manifest,
): 'replace' | 'server-side' | 'client-side' {
  const own = syncOptionsOn(manifest)
  const options = [...applicationOptions, ...own]
  if (options.includes('Replace=true')) return 'replace'
  return options.includes('ServerSideApply=true') && !own.includes('ServerSideApply=false')
    ? 'server-side'
    : 'client-side'
}
