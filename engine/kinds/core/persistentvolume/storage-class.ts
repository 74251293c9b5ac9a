/**
 * The StorageClass of a PersistentVolume or a claim. The deprecated annotation takes precedence over the field.
 *
 * Upstream: staging/src/k8s.io/component-helpers/storage/volume/helpers.go
 */
import { BETA_STORAGE_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'

interface ClassSpec {
  readonly storageClassName?: string
}

/** A volume, a claim or the template of a claim. */
interface WithStorageClass<Spec extends ClassSpec = ClassSpec> {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> }
  readonly spec?: Spec | undefined
}

/** Undefined if the object names no class. Sessions of versions 1–8 ignored the annotation. */
export function storageClassNameOf(
  { metadata, spec }: WithStorageClass,
  ignoresBetaAnnotations = false,
): string | undefined {
  const annotated = ignoresBetaAnnotations ? undefined : metadata?.annotations?.[BETA_STORAGE_CLASS_ANNOTATION]
  return annotated ?? spec?.storageClassName
}

/** The spec, with the class of the annotation in `storageClassName`. */
export function specWithStorageClass<Spec extends ClassSpec>(
  claim: WithStorageClass<Spec> | undefined,
): Spec | undefined {
  if (!claim?.spec) return undefined
  const storageClassName = storageClassNameOf(claim)
  return storageClassName === undefined ? claim.spec : { ...claim.spec, storageClassName }
}
