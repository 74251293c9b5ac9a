/** The rule `image-not-checked`: a registry did not say whether it has an image. */
import type { Rule } from '../rule.ts'

export interface ImageNotCheckedCause {
  readonly type: 'no-answer' | 'secret-in-name'
  /** The images of one workload. There is at least one. */
  readonly images: readonly { readonly image: string; readonly reason: string }[]
}

const NO_ANSWER_FIX = 'Log in to the registry, use --mirror, or try again later.'

const ADVICE = {
  'no-answer': {
    fix: NO_ANSWER_FIX,
    gap: {
      reason: 'a registry gave no answer about its image',
      remedy: 'log in, use --mirror or try again; --verbose says why',
    },
  },
  'secret-in-name': {
    fix: 'Such a name is not sent to a registry. If the value is not secret, move it to a ConfigMap.',
    gap: {
      reason: 'the name of its image contains the value of a Secret',
      remedy: 'if the value is not secret, move it to a ConfigMap',
    },
  },
} as const

export const imageNotCheckedRule: Rule<ImageNotCheckedCause> = {
  name: 'image-not-checked',
  severity: 'note',
  description: 'A registry refused the login, limited the rate of requests or did not answer.',
  why: 'It is not known whether the image exists and can start. The workload was checked as if you had not passed --fetch-images.',
  fix: NO_ANSWER_FIX,
  requires: ['fetch-images'],
  describe: ({ type, images }) => ({
    message: images.map(({ image, reason }) => `the image "${image}" was not checked: ${reason}`).join('; '),
    ...ADVICE[type],
  }),
}
