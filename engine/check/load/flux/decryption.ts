/**
 * Models a Flux Kustomization that has SOPS-encrypted Secrets and no `spec.decryption`. Flux then either refuses a Secret, or applies it
 * with the ciphertext as its data. Both are reported.
 */
import { jsonMapAt, withoutKey } from '../../../std/json-value.ts'
import { ciphertextAppliedRule } from '../../findings/gitops/ciphertext-applied.ts'
import { createFinding } from '../../findings/rule.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import { isBuiltIn, locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { annotationText } from '../../model/objects/metadata.ts'
import { withObject } from '../files/positions.ts'
import { isCiphertext, isEncrypted } from '../files/sops.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import { isReachedFromClusterRoot, optionalTextAt } from './objects.ts'
import { blockedFinding } from './rendered-cluster.ts'

const needsDecryption = (manifest: Manifest): boolean =>
  isEncrypted(manifest.object) &&
  isBuiltIn(manifest, 'Secret') &&
  annotationText(manifest.object, 'kustomize.toolkit.fluxcd.io/decrypt')?.toLowerCase() !== 'disabled'

/** @param built The output of kustomize, before encrypted values are replaced. */
export function withUndecryptedSecrets(kustomization: GitOpsObject, built: SourceLoadResult): SourceLoadResult {
  // A parent outside the input could add the field.
  const mayDecrypt =
    optionalTextAt(kustomization, 'spec', 'decryption', 'provider') || !isReachedFromClusterRoot(kustomization)
  const secrets = mayDecrypt ? [] : built.manifests.filter(needsDecryption)
  if (secrets.length === 0) return built

  // Flux refuses a Secret that has the `sops` field, but looks only after decoding it, which removes the field. Decoding fails if `data`
  // has ciphertext, which is not base64, so only such a Secret is refused.
  const refused = secrets.find(({ object }) => Object.values(jsonMapAt(object, 'data')).some(isCiphertext))
  const finding = refused
    ? blockedFinding(kustomization, locationIn(refused), { type: 'no-decryption', isCertain: true })
    : createFinding(ciphertextAppliedRule, locationIn(secrets[0]!), {
        type: 'no-decryption',
        kustomization: titleOf(kustomization),
      })
  const asApplied = (manifest: Manifest): Manifest =>
    !refused && needsDecryption(manifest) ? withObject(manifest, withoutKey(manifest.object, 'sops')) : manifest
  return { ...built, manifests: built.manifests.map(asApplied), findings: [...built.findings, finding] }
}
