/** Runs a build tool on the current Node, without a shell, so that it works on every platform. */
import { spawn } from 'node:child_process'
import { fromRoot } from './targets.js'

interface RunOptions {
  readonly verbose?: boolean
  readonly variables?: NodeJS.ProcessEnv
  /** Gets all output so far. */
  readonly onOutput?: (output: string) => void
}

/** The tool's output is shown only when it fails, unless `verbose` is set. */
export function runNode(
  args: readonly string[],
  { verbose = false, variables, onOutput }: RunOptions = {},
): Promise<void> {
  const env = { ...process.env, ...variables, ASTRO_TELEMETRY_DISABLED: '1' }
  const child = spawn(process.execPath, args, { cwd: fromRoot(), env })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data: Buffer) => {
      if (verbose) process.stderr.write(data)
      output += data.toString()
      onOutput?.(output)
    })
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code, signal) =>
      code === 0 ? resolve() : reject(new Error(`${args[0]} exited with ${code ?? signal}\n${verbose ? '' : output}`)),
    )
  })
}
