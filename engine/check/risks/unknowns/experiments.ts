/** The experiments about what the manifests do not say: how a program starts, stops and answers its probes, and how busy it is. */
import type { ExperimentFamily } from '../experiment/experiment.ts'
import { connectionLimits } from './connection-limit.ts'
import { growingLoad } from './growing-load.ts'
import { fullHeaps } from './heap.ts'
import { probeDependencies } from './probe-dependencies.ts'
import { slowShutdowns } from './slow-shutdown.ts'
import { slowStarts } from './slow-start.ts'
import { startupCpu } from './startup-cpu.ts'
import { strictProbes } from './strict-probes.ts'

export const UNKNOWN_FAMILIES: readonly ExperimentFamily[] = [
  probeDependencies,
  slowStarts,
  slowShutdowns,
  strictProbes,
  growingLoad,
  connectionLimits,
  startupCpu,
  fullHeaps,
]
