/** What the runs of an Exploration start from, and the server and process of one run. */

import type { Manifest } from '../../../engine/check/model/objects/manifest.ts'
import type { World } from '../../../engine/cluster/world.ts'
import type { HostKeys } from '../../../engine/std/host-keys.ts'
import type { Certificates } from '../../serve/certificates.ts'
import type { Server } from '../../serve/server.ts'
import type { Exploration, ExplorationStep, NamespacedName } from './spec.ts'

/** The `clientConfig` of an admission or conversion webhook that the process serves. */
export interface WebhookTarget {
  /** The API path of the object. */
  readonly object: string
  /** The JSON Pointer of the `clientConfig`. */
  readonly pointer: string
  readonly urlPath: string
}

/** Consecutive manifests of a step that come from one file. */
export interface ManifestFile {
  readonly step: string
  /** The path in the simulated terminal. */
  readonly path: string
  /** The user's file, for messages. */
  readonly source: string
  readonly items: Manifest['object'][]
}

/** The folder for the logs of one search. It is created with the first file. */
export interface LogFolder {
  /** By default, the system's temporary folder. */
  parent?: string | undefined
  path?: string
  files: number
}

/** Generating keys is slow, so all sessions share them. */
export interface Credentials {
  readonly apiServer: Certificates
  readonly webhook: Certificates
  readonly keys: HostKeys
}

/** The cluster with the controller's manifests installed. It is built once, and no run changes it. */
export interface Prepared {
  readonly spec: Exploration
  readonly world: World
  readonly serviceAccount: NamespacedName
  /** The name under which the process authenticates: `system:serviceaccount:NAMESPACE:NAME`. */
  readonly user: string
  /** What the preparation changed or left out, for the report. */
  readonly notes: readonly string[]
  /** The certificate folder is fixed, so only one session can be open at a time. */
  readonly isExclusive: boolean
  /** The environment variables of the replaced Deployment. */
  readonly inheritedEnv: Readonly<Record<string, string>>
  readonly webhooks: readonly WebhookTarget[]
  /** The files of the simulated terminal in which steps run. */
  readonly stepFiles: Readonly<Record<string, string>>
  readonly manifestFiles: readonly ManifestFile[]
  readonly logs: LogFolder
  readonly credentials: Credentials
}

export interface LogLine {
  /** The simulated time. */
  readonly at: number
  /** The real time, from `performance.now()`. */
  readonly wall: number
  readonly text: string
}

export interface Exit {
  readonly code: number | null
  readonly signal: string | null
  /** Whether `kill` or `close` ended the process. */
  readonly wasKilled: boolean
}

export interface StepResult {
  readonly ok: boolean
  /** What kubectl printed, on both streams. */
  readonly output: string
}

export interface Session {
  /** Its clock stands still (speed 0) until the caller advances it. */
  readonly server: Server
  readonly user: string
  /** Starts the process, unless it is running. Resolves once it has been spawned, which is before it is ready. */
  readonly start: () => Promise<void>
  /** Sends SIGKILL to the process group before it returns, and resolves when the process has ended. */
  readonly kill: () => Promise<void>
  readonly isRunning: () => boolean
  /** How the latest process ended. Undefined before the first start and while it runs. */
  readonly exit: Exit | undefined
  /** Undefined unless the process runs. */
  readonly pid: number | undefined
  /** Standard output and standard error of every start. */
  readonly log: readonly LogLine[]
  /** Passes on all output of later starts as it arrives. */
  readonly onOutput: (listener: (text: string) => void) => void
  /** How to fix the Exploration, if the log shows a common mistake. */
  readonly advice: () => string | undefined
  readonly metricsUrl: string | undefined
  /** Whether the process accepts connections on its webhook port. True if no webhook points at it. */
  readonly servesWebhooks: () => Promise<boolean>
  /** Performs a step as an administrator. Its requests wait for the process's webhooks, and it advances the clock while kubectl runs. */
  readonly performStep: (step: ExplorationStep, isRepeated?: boolean) => Promise<StepResult>
  /** Kills the process, stops the server and removes the temporary folder. */
  readonly close: () => Promise<void>
}
