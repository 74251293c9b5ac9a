/** Computes the data of a picture. The module of each picture is loaded when it is first needed. */
import { part, registerPart } from '../../../engine/std/part.ts'
import type { PictureName } from '../pictures/names.ts'
import type { PictureData } from '../pictures/picture.ts'

interface DataModule {
  readonly pictureData: PictureData<unknown>
}

const MODULES = import.meta.glob<DataModule>('../pictures/*/data.ts')
const PREFIX = 'picture/'

export const isPicturePart = (name: string): boolean => name.startsWith(PREFIX)

export async function loadPicturePart(name: string): Promise<void> {
  registerPart(name, await MODULES[`../pictures/${name.slice(PREFIX.length)}/data.ts`]!())
}

export const pictureDataOf = (name: PictureName): PictureData<unknown> => part<DataModule>(PREFIX + name)().pictureData
