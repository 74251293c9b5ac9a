/** Runs a subcommand in this process, and captures what it prints. */
import { vi } from 'vitest'
import { parseFlags, type Subcommand } from '../../cli/arguments/command.ts'

export async function runCommand(
  command: Subcommand,
  ...argv: readonly string[]
): Promise<{ code: number; text: string; errors: string }> {
  const [log, error] = [vi.spyOn(console, 'log'), vi.spyOn(console, 'error')].map((spy) =>
    spy.mockImplementation(() => {}),
  )
  try {
    const code = await command.run(parseFlags(command, argv))
    return { code, text: log!.mock.calls.join('\n'), errors: error!.mock.calls.join('\n') }
  } finally {
    log!.mockRestore()
    error!.mockRestore()
  }
}

/** The JSON report of `kubefold explore` without the figures that depend on the clock. */
export const withoutTimes = (json: string): string => json.replace(/"(seconds|runsPerSecond)": .*/g, '')
