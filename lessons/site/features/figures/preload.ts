/**
 * Tries each control of a figure on a copy. That loads and compiles the code that it needs, so the reader's first
 * touch is answered as quickly as later ones. The figure keeps running meanwhile.
 */

import { isMissingPart } from '#engine/std/part.ts'
import { loadPart } from '../../platform/parts.ts'
import type { Setting } from './file/figure.ts'
import type { Input } from './protocol.ts'
import { applyCommand } from './run/commands.ts'
import { frameOf } from './run/frame.ts'
import type { FigureRun } from './run/state.ts'

const MAX_RESTARTS = 3

/** An option that restarts the figure has a cluster of its own, which is kept. The nearest ones come first. */
function optionsToTry({ initial, options, restart }: Setting): readonly number[] {
  const others = [...options.keys()].filter((option) => option !== initial)
  const nearestFirst = others.toSorted((a, b) => Math.abs(a - initial) - Math.abs(b - initial) || b - a)
  return nearestFirst.slice(0, restart ? MAX_RESTARTS : 1)
}

const inputsOf = ({ figure }: FigureRun): readonly Input[] => [
  ...figure.buttons.map(({ name }): Input => ({ type: 'press', control: name })),
  ...figure.settings.flatMap((setting) =>
    optionsToTry(setting).map((option): Input => ({ type: 'choose', control: setting.name, option })),
  ),
]

async function tryInput(run: FigureRun, input: Input): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve))
  try {
    frameOf(applyCommand(run, input))
  } catch (error) {
    if (!isMissingPart(error)) throw error
    await loadPart(error.part)
    await tryInput(run, input)
  }
}

export async function preloadControls(run: FigureRun): Promise<void> {
  for (const input of inputsOf(run)) await tryInput(run, input)
}
