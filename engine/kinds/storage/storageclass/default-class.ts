/**
 * The annotations that mark a StorageClass as the default, and the choice among several defaults.
 *
 * Upstream: pkg/volume/util/storageclass.go
 */

import type { KubeObject } from '../../../api/object.ts'
import { DEFAULT_STORAGE_CLASS_ANNOTATION } from '../../../api/well-known-names.ts'
import { jsonTextAt } from '../../../std/json-value.ts'

const DEFAULT_CLASS_ANNOTATIONS = [DEFAULT_STORAGE_CLASS_ANNOTATION, 'storageclass.beta.kubernetes.io/is-default-class']

/** Also accepts a manifest that has not been validated. */
export const isDefaultStorageClass = (storageClass: unknown): boolean =>
  DEFAULT_CLASS_ANNOTATIONS.some((key) => jsonTextAt(storageClass, 'metadata', 'annotations', key) === 'true')

/** Of classes that were created in the same second, the first wins. They must be sorted by name. */
export const newestClass = (classes: readonly KubeObject[]): KubeObject | undefined =>
  classes.reduce<KubeObject | undefined>(
    (newest, one) => (!newest || one.metadata.creationTimestamp! > newest.metadata.creationTimestamp! ? one : newest),
    undefined,
  )
