/** The worker that finds the Services in the learner's files, writes the Check for one of them, and reads that Check after an edit. */
import '#engine/parts/index.ts'

export { offerFor, sourceFor } from './offers.ts'
export { readOwnPromise } from './read-promise.ts'
