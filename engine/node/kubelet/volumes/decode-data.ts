/** Decodes the base64 data of Secrets and the binaryData of ConfigMaps. */
import type { KubeObject } from '../../../api/object.ts'
import { textOfBase64 } from '../../../std/base64.ts'

type Texts = Readonly<Record<string, string>>

export const decodeData = (data: Texts = {}): Texts =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, textOfBase64(value)]))

/** The volume files of a ConfigMap or Secret. */
export const dataFilesOf = ({ kind, data, binaryData }: ConfigMapOrSecret): Texts =>
  kind === 'Secret' ? decodeData(data) : { ...data, ...decodeData(binaryData) }

export interface ConfigMapOrSecret extends KubeObject {
  readonly data?: Readonly<Record<string, string>>
  readonly binaryData?: Readonly<Record<string, string>>
}
