/** How much of a container's log is kept. */

export const LOG_LINES = 30

export const LOG_BYTES = 65_536

export const logEnd = (log: string): string => log.trimEnd().slice(-LOG_BYTES).split('\n').slice(-LOG_LINES).join('\n')
