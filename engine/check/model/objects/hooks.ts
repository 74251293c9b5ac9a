/**
 * Recognises Helm and Argo CD hooks. An application holds only the hooks of a first installation. The others are
 * rendered when an upgrade or another operation on the release is simulated.
 */
import { HELM_HOOK_ANNOTATION, HELM_HOOK_DELETE_POLICY_ANNOTATION } from '../../../api/well-known-names.ts'
import { type JsonObject, withJsonAtPath } from '../../../std/json-value.ts'
import { writtenAnnotation, writtenMetadata } from './metadata.ts'

const INSTALL_EVENT = /^(pre-install|post-install|crd-install|presync|sync|postsync)$/

export function hookEvents(object: JsonObject): readonly string[] {
  const events = writtenAnnotation(object, 'argocd.argoproj.io/hook') ?? writtenAnnotation(object, HELM_HOOK_ANNOTATION)
  return typeof events === 'string' ? events.split(',').map((event) => event.trim().toLowerCase()) : []
}

export const runsOnInstall = (events: readonly string[]): boolean => events.some((event) => INSTALL_EVENT.test(event))

/** A hook that Helm or Argo CD deletes once the installation has succeeded. */
export function isDeletedAfterInstall(object: JsonObject): boolean {
  const policies = ['argocd.argoproj.io/hook-delete-policy', HELM_HOOK_DELETE_POLICY_ANNOTATION].map((key) =>
    writtenAnnotation(object, key),
  )
  return hookEvents(object).length > 0 && /hook-?succeeded/i.test(policies.join())
}

/** Hooks are created, not applied, so they may use `generateName`. The index keeps the names apart. */
export function withHookName(object: JsonObject, index: number): JsonObject {
  const prefix = writtenMetadata(object).generateName
  if (typeof prefix !== 'string' || writtenMetadata(object).name) return object
  // The prefix is cut so that the name stays within 63 characters.
  return withJsonAtPath(object, ['metadata', 'name'], `${prefix.slice(0, 54)}hook${index}`) as JsonObject
}
