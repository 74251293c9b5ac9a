/** Which applications take objects from anywhere in the input, because they have no environment. */

import { requiredObjectsOf } from '../../load/files/links.ts'
import type { Application } from '../../model/applications/application.ts'
import { objectKey, ownManifests } from './pairs.ts'

function lacksConfigMap(application: Application): boolean {
  const own = ownManifests(application)
  const present = new Set(own.map(objectKey))
  const { objects } = requiredObjectsOf(own.map(({ object }) => object))
  return [...objects].some((key) => key.startsWith('ConfigMap ') && !present.has(key))
}

/** See `otherApplicationsFinder` and `withSharedConfigMaps`. */
export const mayUseAnyObject = (application: Application | undefined): boolean =>
  application !== undefined &&
  application.environment === undefined &&
  (application.type === 'manifests' || application.deployedBy !== undefined || lacksConfigMap(application))
