/** A mistake in the use of a tool. It is one cause with many variants, whose texts are in `misuse-texts.ts`. */

import type { CauseOf } from '../../model/cause.ts'
import { code, type Language, type Wording } from '../../text/cause-text.ts'
import type { CauseDefinitions } from '../definition.ts'
import { HELM_LESSON } from './helm.ts'
import { MISUSE_TEXTS, type Misuse } from './misuse-texts.ts'

export type MisuseCause = {
  readonly type: 'command-misuse'
  readonly misuse: Misuse
  readonly command: string
  readonly value: string
}

export const KUSTOMIZE_LESSON = 'configuration/kustomize'

/** Finds the lesson for a misuse by its name, which says which tool it is about, as `helm-hook-order` does. The first match is used. */
const LESSONS_OF_MISUSES: readonly (readonly [name: RegExp, lesson: string])[] = [
  [/^helm-/, HELM_LESSON],
  [/kustomiz/, KUSTOMIZE_LESSON],
  [/^docker-/, 'before-the-cluster/images'],
  [/^certificate-(?:untrusted|of-other-host)/, 'security/encryption-in-transit'],
  [/^certificate-|^no-credentials/, 'security/certificates'],
  [/^unit-|^container-id-/, 'troubleshooting/broken-nodes'],
  [/^etcd-/, 'control-plane/etcd-in-operation'],
  [/^(?:sed|jq|shell|tool|empty)-|-on-node$/, 'before-the-cluster/terminal'],
]

const misuseWording =
  (language: Language) =>
  ({ misuse, command, value }: CauseOf<'command-misuse'>): Wording => {
    const [statement, fix] = MISUSE_TEXTS[misuse]({ command: code(command), value: code(value) })[language]
    return { statement, fix }
  }

export const MISUSE_CAUSES: CauseDefinitions<MisuseCause> = {
  'command-misuse': {
    lesson: 'cheat-sheet',
    lessonFor: ({ misuse }) => LESSONS_OF_MISUSES.find(([name]) => name.test(misuse))?.[1],
    en: misuseWording('en'),
    'zh-cn': misuseWording('zh-cn'),
  },
}
