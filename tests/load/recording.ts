/** The format of the measurements that `node scripts/load-comparison/record.ts` takes of a real server. */
import { readFileSync } from 'node:fs'

export const RECORDING_VERSION = 1

/** The server and the client of one series of runs. */
export interface Setup {
  /** The CPU time of the request handler. Parsing HTTP and accepting connections add to it. */
  readonly handlerCpuMs: number
  /** How long a request waits after its CPU work, without blocking other requests. */
  readonly waitMs: number
  readonly limitMillicores: number
  /** How many requests may use or wait for the CPU. The server answers any more with 503. */
  readonly queue: number
  /** The client's timeout for each attempt. */
  readonly timeoutMs: number
  readonly seconds: number
  readonly seed: number
}

/** What the load generator observed. A request includes its retries. */
export interface ClientResult {
  readonly requests: number
  readonly served: number
  readonly attempts: number
  readonly rejectedAttempts: number
  readonly timedOutAttempts: number
  /** The latency of served requests, from the start of the first attempt. */
  readonly medianMs: number
  readonly p99Ms: number
  /** How late the generator sent requests. A high value means that the machine disturbed the run. */
  readonly p99SendDelayMs: number
}

export interface Run extends ClientResult {
  /** The request rate as a fraction of the capacity, which is the CPU limit divided by `requestCpuMs`. */
  readonly load: number
  readonly retries: number
  readonly keepAlive: boolean
  /** The cgroup's CPU usage divided by the requests, in a separate calibration run. */
  readonly requestCpuMs: number
  /** The cgroup's CPU usage in this run, until the queue was empty. */
  readonly usedCpuMs: number
  /** The machine's one-minute load average at the end of the run. */
  readonly loadAverage: number
}

export interface Recording {
  readonly version: typeof RECORDING_VERSION
  readonly environment: Readonly<Record<'cpu' | 'kernel' | 'node' | 'generator', string>>
  readonly setup: Setup
  readonly runs: readonly Run[]
}

export const recordingFile = (series: string): URL => new URL(`./recordings/${series}.json`, import.meta.url)

export function readRecording(series: string): Recording {
  const recording: Recording = JSON.parse(readFileSync(recordingFile(series), 'utf8'))
  if (recording.version !== RECORDING_VERSION)
    throw new Error(`recording "${series}" has version ${recording.version}, expected ${RECORDING_VERSION}`)
  return recording
}
