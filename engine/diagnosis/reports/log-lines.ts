/** Picks the line of a real program's log that tells why it has ended. */

/** A frame of a stack trace in Java, JavaScript, Python or Go. */
const STACK_FRAME = /^(?:at |File "|\.\.\. \d+ |goroutine \d|\S+\.go:\d|[\w./*()-]+\(.*\)$)/

const FAILURE =
  /error|exception|fatal|panic|emerg|denied|refused|forbidden|not found|no such|invalid|missing|required|cannot|can't|unable|fail/i

/** @param log Newest first. */
export const tellingLine = (log: readonly string[]): string | undefined =>
  log.find((line) => FAILURE.test(line) && !STACK_FRAME.test(line)) ?? log[0]
