/** What V8 takes for granted of most programs, and is not so of this one. Nothing here changes a result. */
import { setFlagsFromString } from 'node:v8'

export function tuneV8(): void {
  // Every fact makes a new world, and the old one is soon nobody's. V8 takes what once lasted for lasting, and puts the like of it where it
  // is cleared away late, together with all that hangs on it.
  setFlagsFromString('--no-allocation-site-pretenuring')
  // The little that is left is cleared away faster by one thread than by several.
  setFlagsFromString('--no-parallel-scavenge')
  // Objects of every kind pass through the same functions. Where V8 has met more than four forms it would look each field up by its name.
  setFlagsFromString('--max-valid-polymorphic-map-count=24')
  // Time goes evenly into some hundred functions: built into one another they take longer to compile, and run no faster.
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=300')
}
