/**
 * Runs kubectl or a login plugin, without a shell, and puts the reason for a failure into words. The standard output is never printed.
 *
 * Parses text from: kubectl
 */

import { spawn } from 'node:child_process'
import type { Socket } from 'node:net'
import { withoutUrlCredentials } from '../../engine/check/load/secrets/credentials.ts'
import { isMap, type JsonObject } from '../../engine/std/json-value.ts'
import { unique } from '../../engine/std/lists.ts'
import { printable } from '../process/printable.ts'
import { MAX_TIMER_DELAY } from '../process/timer-limit.ts'
import type { KubectlProgram } from './find-kubectl.ts'

const MAX_ERROR_LENGTH = 4000

/** How long the standard error may stay open after the program has ended. */
const ERROR_DRAIN_MS = 200

export interface Outcome {
  readonly isOk: boolean
  readonly stdout: string
  readonly stderr: string
  readonly endedBy?: 'timeout' | 'size' | 'not-started'
}

export interface RunOptions {
  readonly timeoutMs: number
  readonly maxBytes: number
  /** If there is a terminal, the user sees the standard error of the program, and can answer it. */
  readonly mayPrompt?: boolean
  /** It gets no standard input, even if there is a terminal. The user still sees what it says, such as a URL to open. */
  readonly ignoresInput?: boolean
}

/** The limits for a program that does not read the cluster, and so prints little. */
export const LOCAL_COMMAND: RunOptions = { timeoutMs: 60_000, maxBytes: 16 * 2 ** 20 }

function start({ path, env, cwd }: KubectlProgram, args: readonly string[], options: RunOptions): Promise<Outcome> {
  const hasInput = options.mayPrompt && !options.ignoresInput && process.stdin.isTTY
  const showsErrors = options.mayPrompt && (hasInput || process.stderr.isTTY)
  const child = spawn(path, args, { env, cwd, stdio: [hasInput ? 'inherit' : 'ignore', 'pipe', 'pipe'] })
  const chunks: Buffer[] = []
  let bytes = 0
  let stderr = ''
  return new Promise((resolve) => {
    // A process that the program has started may keep its pipes open, so this does not wait for them to close.
    const stop = (endedBy: NonNullable<Outcome['endedBy']>): void => {
      clearTimeout(timer)
      child.kill('SIGKILL')
      child.stdout.destroy()
      child.stderr.destroy()
      resolve({ isOk: false, stdout: '', stderr, endedBy })
    }
    const timer = setTimeout(() => stop('timeout'), Math.min(options.timeoutMs, MAX_TIMER_DELAY))
    child.stdout.on('data', (chunk: Buffer) => {
      bytes += chunk.length
      if (bytes > options.maxBytes) stop('size')
      else chunks.push(chunk)
    })
    child.stderr.on('data', (chunk: Buffer) => {
      if (showsErrors) process.stderr.write(chunk)
      stderr = (stderr + chunk).slice(-MAX_ERROR_LENGTH)
    })
    child.on('error', ({ message }) => {
      stderr = message
      stop('not-started')
    })
    const finish = (): void => {
      clearTimeout(timer)
      resolve({ isOk: child.exitCode === 0, stdout: Buffer.concat(chunks).toString(), stderr })
    }
    child.on('close', finish)
    // A login plugin may leave a browser or an agent behind, which has inherited its standard error. kubectl does not wait for that either.
    const finishWithoutErrors = (): void => {
      const errors = child.stderr as Socket
      errors.unref()
      finish()
    }
    const finishSoonIfEnded = (): void => {
      const hasExited = child.exitCode !== null || child.signalCode !== null
      if (hasExited && child.stdout.readableEnded) setTimeout(finishWithoutErrors, ERROR_DRAIN_MS).unref()
    }
    child.on('exit', finishSoonIfEnded)
    child.stdout.on('end', finishSoonIfEnded)
  })
}

export async function run(program: KubectlProgram, args: readonly string[], options: RunOptions): Promise<Outcome> {
  try {
    return await start(program, args, options)
  } catch (error) {
    // `spawn` throws some errors instead of emitting them, such as that for a batch file on Windows.
    return { isOk: false, stdout: '', stderr: (error as Error).message, endedBy: 'not-started' }
  }
}

/** The parser's message may quote a Secret, so it is dropped. */
export function parsedOutput({ stdout }: Outcome): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(stdout)
    return isMap(value) ? value : undefined
  } catch {
    return undefined
  }
}

/** `E0105 09:00:00.000000   812 memcache.go:265] …`. kubectl logs each attempt in this form, and then prints the error itself. */
const LOG_LINE = /^[IWEF]\d{4} [\d:.]+ +\d+ \S+\] /

/** No single line has the cause: a login plugin writes it before kubectl's error, and kubectl adds advice after its own. */
export function failureText({ stderr, endedBy }: Outcome, program = 'kubectl'): string {
  const lines = unique(stderr.split('\n').map((line) => line.trim())).filter((line) => line !== '')
  const messages = lines.filter((line) => !LOG_LINE.test(line))
  const said = (messages.length > 0 ? messages : lines.slice(-1)).map(withoutUrlCredentials).join(' ')
  const text = printable(said).replace(/\.$/, '')
  if (endedBy !== 'timeout') return text || `${program} gave no valid answer`
  return text ? `${program} did not finish in time: ${text}` : `${program} did not finish in time`
}
