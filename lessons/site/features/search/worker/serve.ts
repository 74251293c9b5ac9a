/** Answers the requests of the page in a worker of a search. The page stops a search by terminating its workers. */

import type { SourceHost } from '#engine/check/checks/playback/source.ts'
import { IN_ORDER } from '#engine/check/model/executor.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { SearchJob, SearchRequest, SearchResponse } from '../protocol.ts'
import { runJob } from './run-job.ts'
import { computeItems, isWorthSharing, type JobState, runPass, type SharingRule } from './shared-job.ts'

import '#engine/parts/index.ts'

const FILE = 'check.yaml'

/** It makes the browser compile the code that every search needs. */
const WARM_UP = `apiVersion: kubefold/v1
kind: Check
metadata: {name: warm-up}
spec: {runs: 1, duration: 10s, steps: [{run: kubectl get pods}], expect: [{always: ready}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
`

export function searchServer(
  post: (response: SearchResponse) => void,
  hostFor: (source: CheckSource) => Promise<SourceHost>,
  rule: SharingRule = isWorthSharing,
): (request: SearchRequest) => Promise<void> {
  let state: JobState
  const begin = async (job: SearchJob, role: Pick<JobState, 'known' | 'shouldShare'>): Promise<void> => {
    state = { job, host: 'source' in job ? await hostFor(job.source) : {}, post, batches: 0, ...role }
    runPass(state)
  }
  return async (request) => {
    switch (request.type) {
      case 'warm':
        return runJob(
          { source: { files: { [FILE]: WARM_UP }, path: FILE } },
          { host: {}, executor: IN_ORDER, report: () => {} },
        )
      case 'start':
        return begin(request.job, { known: [], shouldShare: (timing) => request.hasHelpers && rule(timing) })
      case 'help':
        return begin(request.job, { known: request.known.map((results) => [...results]) })
      case 'compute':
        return computeItems(state, request.from, request.to)
      case 'resume':
        state.known.push([...state.known.pop()!, ...request.results])
        return runPass(state)
    }
  }
}
