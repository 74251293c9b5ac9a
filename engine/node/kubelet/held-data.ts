/** Decodes the base64 data of Secrets and the binaryData of ConfigMaps. */
import { textOfBase64 } from '../../std/base64.ts'
import type { DataHolder } from './environment.ts'

type Texts = Readonly<Record<string, string>>

export const decoded = (data: Texts = {}): Texts =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, textOfBase64(value)]))

/** The volume files of a ConfigMap or Secret. */
export const filesIn = ({ kind, data, binaryData }: DataHolder): Texts =>
  kind === 'Secret' ? decoded(data) : { ...data, ...decoded(binaryData) }
