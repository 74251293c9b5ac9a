/** Recognises a container that runs the server of a well-known image. */

import type { Container } from '../../api/types.generated.ts'
import { baseName } from '../file-tree.ts'
import { isServerArgument, type RegistryImage } from './image-content.ts'
import { isInvalidReference, parseImage } from './image-reference.ts'
import type { ImageSettings } from './image-settings.ts'
import { resolveImage } from './resolve-image.ts'

export const NO_IMAGE_RULES: ImageSettings = { unknownImages: 'stand-in', rules: [] }

/** The definition of a well-known image, if the container runs its server and not a client or a script. */
export function serverImageOf({ image = '', command = [], args = [] }: Container): RegistryImage | undefined {
  const reference = parseImage(image)
  // A digest alone does not tell the version.
  if (isInvalidReference(reference) || (reference.digest && !reference.tag)) return undefined
  const resolved = resolveImage(reference, NO_IMAGE_RULES)
  if (!('image' in resolved) || !resolved.image.handsOver) return undefined
  const { entrypoint = [], command: defaultCommand = [] } = resolved.image
  const [first = '-'] = [...command, ...args]
  const runsServer =
    isServerArgument(resolved.image, first) ||
    [...entrypoint, ...defaultCommand].map(baseName).includes(baseName(first))
  return runsServer ? resolved.image : undefined
}
