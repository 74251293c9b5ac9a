/** Connects the server of searches to its web worker. */
import { hostFor } from '../../session/worker/check-host.ts'
import { searchServer } from './worker/serve.ts'

export const handleSearchRequest = searchServer((response) => self.postMessage(response), hostFor)
