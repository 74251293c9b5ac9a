/**
 * What kubefold does not model. A chain that reaches such a gap ends there and blames no field, because a real cluster may behave
 * differently from that point on.
 */

import type { Bilingual } from '../../../std/bilingual.ts'

export type ControllerRole =
  | 'provisioner'
  | 'volume-driver'
  | 'scheduler'
  | 'device-plugin'
  | 'ingress'
  | 'gateway'
  | 'operator'

export type GapCause =
  | {
      readonly type: 'gap-in-program'
      readonly container: string
      readonly image: string
      /** The port on which the program was expected, and those on which the stand-in listens. */
      readonly ports?: { readonly tried: number; readonly listening: readonly number[] }
    }
  /** `notice` is what a simulated program has said of its own limits. Without a container, it is about the link's object, or else the typed command. */
  | { readonly type: 'gap-reported'; readonly notice: string; readonly container?: string }
  | { readonly type: 'gap-in-controller'; readonly role: ControllerRole; readonly name: string }
  | { readonly type: 'gap-in-setting'; readonly note: Bilingual }
  | { readonly type: 'gap-in-enforcement' }
