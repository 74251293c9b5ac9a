import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test, vi } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { liveWorld } from '../simulation/live-world.ts'
import { runInteractive } from './interactive.ts'
import '../../engine/parts/index.ts'

test('an editor fails at once, and the next line goes to the shell', async () => {
  const live = liveWorld(presetWorld('one-node', 1)!, 1)
  onTestFinished(() => {
    live.stop()
    vi.restoreAllMocks()
  })
  const input = new PassThrough()
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as unknown as typeof process.stdin)
  const writes = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true))
  const printed = () => writes.flatMap(({ mock }) => mock.calls.map(([text]) => text)).join('')
  const ended = runInteractive(live)
  input.write('vi f && echo applied\n')
  await expect.poll(printed, { timeout: 10_000 }).toContain('does not model an editor')
  input.write('exit\n')
  expect(await ended).toBe(125)
  expect(printed()).not.toContain('applied')
})
