/** What Secrets hold, and ConfigMaps beside their texts, as files and variables have it: decoded. */
import { textOfBase64 } from '../../std/base64.ts'
import type { DataHolder } from './environment.ts'

type Texts = Readonly<Record<string, string>>

export const decoded = (data: Texts = {}): Texts =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, textOfBase64(value)]))

/** The files of a volume. */
export const filesIn = ({ kind, data, binaryData }: DataHolder): Texts =>
  kind === 'Secret' ? decoded(data) : { ...data, ...decoded(binaryData) }
