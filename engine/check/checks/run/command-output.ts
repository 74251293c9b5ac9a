/**
 * Reads what the commands of a Check's steps have printed, as typed values.
 *
 * Parses text from: the simulated shell, kubectl and Helm.
 */

/** What a background job prints when it fails, between `step 2: ` and its exit code. */
export const JOB_FAILED = 'background job failed with exit code'

/** The shell's notice about a background job: `[1] 42`. */
export const isJobNotice = (line: string): boolean => /^\[\d+\]/.test(line)

const UNREADABLE_INPUT =
  /the path ".*" does not exist|path ".*" not found|no matches for kind|error (?:parsing|validating) /

/** kubectl reports a file or a document that it cannot read, and goes on with the others. */
export const reportsUnreadableInput = (output: readonly string[]): boolean =>
  output.some((line) => UNREADABLE_INPUT.test(line))

export const reportsNoResources = (output: readonly string[]): boolean =>
  output.some((line) => line.startsWith('No resources found'))

export interface FailedBackgroundJob {
  /** Ends with the step, such as `step 2`. Output without a final newline may precede it. */
  readonly label: string
  readonly exitCode: number
  readonly outputBefore: readonly string[]
}

export function firstFailedJob(output: readonly string[]): FailedBackgroundJob | undefined {
  const index = output.findIndex((line) => line.includes(JOB_FAILED))
  if (index < 0) return undefined
  const [label = '', code] = output[index]!.split(`: ${JOB_FAILED} `)
  return { label, exitCode: Number(code), outputBefore: output.slice(0, index) }
}
