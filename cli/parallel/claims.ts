/**
 * Keeps the counters in shared memory with which threads divide work. A thread claims the next item by incrementing the batch's counter,
 * until the batch is closed.
 */

/** Further batches are not shared: each thread sees them as closed to workers. */
const MAX_BATCHES = 1 << 16

/** More than any batch has items. */
const CLOSED = 1 << 30

/** Slot 0 is the batch that the main thread has reached. Slot 1 + id is the next item of a batch. */
export type Claims = Int32Array

export const newClaims = (): Claims => new Int32Array(new SharedArrayBuffer(4 * (1 + MAX_BATCHES)))

export const canShare = (id: number): boolean => id < MAX_BATCHES

/** The next item that no thread has taken. It may be beyond the end of the batch. */
export const claim = (claims: Claims, id: number): number => Atomics.add(claims, 1 + id, 1)

export const claimedCount = (claims: Claims, id: number): number => Atomics.load(claims, 1 + id)

/** Ends the claims of a batch. Returns how many items were taken, or more than any count if it was closed before. */
export const close = (claims: Claims, id: number): number => Atomics.exchange(claims, 1 + id, CLOSED)

export function reach(claims: Claims, id: number): void {
  Atomics.store(claims, 0, id)
}

export const isClosed = (claims: Claims, id: number): boolean =>
  !canShare(id) || id < Atomics.load(claims, 0) || claimedCount(claims, id) >= CLOSED
