/** The rule `unlisted-file`. */
import { mayBeMeant } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export interface MissingObject {
  readonly target: string
  readonly neededBy: string
}

export interface UnlistedFileCause {
  readonly type: 'not-in-resources'
  readonly fileName: string
  /** An object that only this file defines, and one that refers to it, by their titles. */
  readonly missing?: MissingObject | undefined
}

const describeUnlistedFile = ({ fileName, missing }: UnlistedFileCause): FindingText => ({
  ...(missing
    ? { because: [`It defines ${missing.target}, which ${missing.neededBy} refers to and nothing else defines.`] }
    : { doubt: mayBeMeant('nothing refers to the objects of the file') }),
  message: `${fileName} is in the folder of this kustomization and is not listed, so it is not deployed`,
  fix: 'Add it to resources, or delete it. To keep it without deploying it, list it in a comment.',
})

export const unlistedFileRule: Rule<UnlistedFileCause> = {
  name: 'unlisted-file',
  severity: 'warning',
  description: 'A manifest is in the folder of a kustomization, but the kustomization does not list it.',
  why: 'kustomize builds only the listed files, so the manifest is not deployed.',
  fix: 'Add it to resources, or delete it. To keep it without deploying it, list it in a comment.',
  describe: describeUnlistedFile,
}
