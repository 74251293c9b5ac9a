/**
 * Everything that can happen, about thirty kinds in all, however many kinds of object there are: creating a ConfigMap and
 * creating a Pod are both a request that arrives. Facts are past tense and cannot fail; what is asked for may be
 * refused, and the refusal is a fact too.
 */
import type { Key } from '../api/object.ts'
import type { Ask } from '../client/controller.ts'
import type { ImageSettings } from '../images/registry/image-settings.ts'
import type { MachineFact } from '../node/fact.ts'
import type { MachineSpecification } from '../node/slice.ts'
import type { SchedulerFact } from '../scheduler/fact.ts'
import type { Millis } from '../std/time.ts'
import type { ControlPlaneFact } from './control-plane/slice.ts'
import type { HttpFact } from './front-door.ts'
import type { Page } from './internet.ts'

/** What happens to a controller and its client. */
export type ControllerFact =
  /** Everything up to now reaches this client. */
  | { readonly type: 'changes/delivered'; readonly client: string }
  /** A worker takes the next key in line and makes a plan. */
  | { readonly type: 'key/taken'; readonly client: string }
  /** A key that was to be looked at again comes due. */
  | { readonly type: 'key/due'; readonly client: string; readonly key: Key }
  /** The next requests of the plan for a key, so many of them, reach the API server. */
  | { readonly type: 'request/arrived'; readonly client: string; readonly key: Key; readonly asks: number }

/** What a component (the scheduler, a kubelet) asked for reaches the API server. */
export interface AskFact {
  readonly type: 'ask/arrived'
  readonly from: string
  readonly ask: Ask
  readonly tag?: string
}

/** What a person does at a terminal or in the editor. */
export type PersonFact =
  /** `inPause`: as time stands still, programs take none to start. */
  | { readonly type: 'line/entered'; readonly terminal: string; readonly line: string; readonly inPause?: true }
  | { readonly type: 'key/pressed'; readonly terminal: string; readonly press: 'interrupt' | 'endOfInput' }
  | { readonly type: 'file/saved'; readonly terminal: string; readonly path: string; readonly text: string }
  /** What the internet has at this address, for the command that asks for it next. */
  | { readonly type: 'page/fetched'; readonly address: string; readonly page: Page }
  /** A program that runs at a terminal (`sleep`, `-w`, `rollout status`) looks again. */
  | { readonly type: 'program/woke'; readonly terminal: string }

/** What is done at the provider of the machines, by a person or by an accident. */
export type CloudDeed =
  | { readonly do: 'rent' }
  | { readonly do: 'stop' | 'start' | 'giveBack'; readonly machine: string }
  /** Its API answers everybody with this, until it is mended. */
  | { readonly do: 'fail'; readonly saying: string }
  /** From now on a balancer takes so long. */
  | { readonly do: 'slowDown'; readonly to: Millis }
  | { readonly do: 'mend' }

/** What breaks, and what heals it. Drawn by a search, typed by a teacher, chosen in the page. */
export type FaultFact =
  /**
   * A controller, the scheduler or a machine's kubelet is killed: it forgets all it had seen and starts again after `restartAfter`. With
   * `afterWrites` it first writes so many times, and dies before it can do what should come next.
   */
  | {
      readonly type: 'component/crashed'
      readonly client: string
      readonly restartAfter: Millis
      readonly afterWrites?: number
    }
  | { readonly type: 'component/started'; readonly client: string }
  /** News no longer reaches a client, until its watch resumes. */
  | { readonly type: 'watch/stalled'; readonly client: string }
  | { readonly type: 'watch/resumed'; readonly client: string }
  /** A client no longer knows how far it had read: it lists everything again, and sees only what has come of the changes. */
  | { readonly type: 'watch/dropped'; readonly client: string }
  /** The next requests of a client are lost on the way; with `answer`, they happen and only the answer is lost. */
  | { readonly type: 'requests/lost'; readonly client: string; readonly count: number; readonly answer?: true }
  | { readonly type: 'machine/crashed'; readonly machine: string }
  | { readonly type: 'machine/booted'; readonly machine: string }
  | { readonly type: 'link/cut'; readonly between: readonly [string, string] }
  | { readonly type: 'link/healed'; readonly between: readonly [string, string] }
  | { readonly type: 'cloud/touched'; readonly deed: CloudDeed }
  | { readonly type: 'calm/restored' }

/** Sets how container images behave, on all machines. It replaces earlier settings. */
export interface ImagesFact {
  readonly type: 'images/configured'
  readonly settings: ImageSettings
}

/** A new machine boots and joins the cluster. */
export interface MachineAddedFact {
  readonly type: 'machine/added'
  readonly specification: MachineSpecification
}

export type Fact =
  | MachineAddedFact
  | ImagesFact
  | ControllerFact
  | HttpFact
  | ControlPlaneFact
  | AskFact
  | PersonFact
  | FaultFact
  | (SchedulerFact & { readonly client: 'kube-scheduler' })
  | (MachineFact & { readonly machine: string })
