// Preloaded into the command, so that a signal arrives at a known moment. TEST_SIGNAL chooses it:
//
// - `interrupt` sends SIGINT, as Ctrl-C does, in the middle of the first write of a file, or at the first output if that comes earlier.
// - `stop` sends SIGTERM shortly after the first output. A server has started by then, and this is its regular end.
const fs = require('node:fs')

/** Calls `action` just before the first call of a method. */
function beforeFirst(object, method, action) {
  const original = object[method]
  let isFirst = true
  object[method] = function (...args) {
    if (isFirst) action()
    isFirst = false
    return original.apply(this, args)
  }
}

if (process.env.TEST_SIGNAL === 'interrupt') {
  // A file is synced when it is written, but not yet in its place.
  let isSent = false
  const interrupt = () => {
    isSent ||= process.kill(process.pid, 'SIGINT')
  }
  beforeFirst(fs, 'fsyncSync', interrupt)
  beforeFirst(process.stdout, 'write', interrupt)
  require('node:module').syncBuiltinESMExports()
} else if (process.env.TEST_SIGNAL === 'stop') {
  beforeFirst(process.stdout, 'write', () => setTimeout(() => process.kill(process.pid, 'SIGTERM'), 200))
}
