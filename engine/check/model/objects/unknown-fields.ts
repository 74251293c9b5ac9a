/** Whether the API server drops an unknown field with a warning, instead of rejecting the object. */
import type { Manifest } from './manifest.ts'

/** A function if the deployment tool decides for each object. */
export type UnknownFieldPolicy = boolean | ((manifest: Manifest) => boolean)

export const dropsUnknownFields = (policy: UnknownFieldPolicy | undefined, manifest: Manifest): boolean =>
  typeof policy === 'function' ? policy(manifest) : policy === true
