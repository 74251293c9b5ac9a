/** Tells custom resources, their definitions, Checks and the configuration files of programs from built-in objects. */
import { isBuiltInGroup, isConfigurationGroup } from '../../../diagnosis/manifests/groups.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { groupOf, isBuiltIn, kindOf } from './identity.ts'
import type { Manifest } from './manifest.ts'

export const isConfigurationFile = (manifest: Manifest): boolean => isConfigurationGroup(groupOf(manifest))

export const isMeantAsBuiltIn = (manifest: Manifest): boolean => isBuiltInGroup(groupOf(manifest), kindOf(manifest))

/** Whether a CustomResourceDefinition could define this manifest's kind. */
export const isCustomResource = (manifest: Manifest): boolean =>
  kindOf(manifest) !== '' && !isMeantAsBuiltIn(manifest) && !isConfigurationFile(manifest)

export const isCrd = (manifest: Manifest): boolean => isBuiltIn(manifest, 'CustomResourceDefinition')

export const isCheck = ({ apiVersion, kind }: JsonObject): boolean =>
  kind === 'Check' && String(apiVersion).startsWith('kubefold')
