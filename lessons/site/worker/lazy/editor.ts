/** Registers the validation of manifests in the editor. */
import { registerPart } from '../../../../engine/std/part.ts'
import * as problems from '../problems.ts'

registerPart('editor', problems)
