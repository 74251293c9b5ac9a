/**
 * Makes the output of a terminal on an observed world safe to print. Any command can pass on a text of the cluster, as `jq -r` and `echo` do,
 * so control characters are escaped where the output leaves the shell.
 */
import type { Printed } from '../../../shell/interpreter/context.ts'
import type { Notice } from '../../../std/notice.ts'
import { printable } from '../../../std/printable.ts'
import { getSorted, lastKey } from '../../../std/sorted.ts'
import type { Terminal } from '../../terminal/terminal.ts'

const escaped = <Piece extends { readonly text: string }>(piece: Piece): Piece => ({
  ...piece,
  text: piece.text.replaceAll('\r\n', '\n').replace(/[^\t\n]+/g, printable),
})

/** The output of `clear` is a control sequence, and has nothing of the cluster if that command is alone on its line. */
function hasTypedClear({ printed }: Terminal): boolean {
  const last = getSorted(printed, lastKey(printed) ?? 0)
  return last?.stream === 'typed' && /^\S*\$ \s*clear\s*$/.test(last.text)
}

export const printableOutput = (
  terminal: Terminal,
  printed: readonly Printed[],
  notices: readonly Notice[],
): readonly [readonly Printed[], readonly Notice[]] => [
  hasTypedClear(terminal) ? printed : printed.map(escaped),
  notices.map(escaped),
]
