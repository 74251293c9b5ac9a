/** A runtime collects garbage in earnest only when its heap is nearly full. If the heap may take the whole limit, the kernel acts first. */
import { amountOf } from '../../../api/quantity-units.ts'
import type { Container } from '../../../api/types.generated.ts'
import { withoutTagAndDigest } from '../../../images/registry/image-reference.ts'
import { shellWord } from '../../../std/shell-word.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { Experiment, ExperimentFamily } from '../experiment/experiment.ts'
import { kubectlTarget } from '../experiment/targets.ts'
import { isKnown, type SubjectContainer, someStatus, subjectContainersOf } from './containers.ts'
import { settingsTextOf } from './evidence.ts'

const MEBIBYTE = 2 ** 20

/** The largest heap that the options of a JVM or of Node.js allow, in bytes. It is 0 if they give no size. */
function heapOf(spec: Container): number {
  const settings = settingsTextOf(spec)
  const [, size, unit] = [...settings.matchAll(/-Xmx(\d+)([kmg])\b/gi)].at(-1) ?? []
  if (size) return amountOf(`${size}${unit!.toUpperCase()}i`)
  return Number(/--max[-_]old[-_]space[-_]size[= ](\d+)/.exec(settings)?.[1] ?? 0) * MEBIBYTE
}

/**
 * Stacks, compiled code and buffers lie outside the heap. A JVM usually needs more for them. So the container is killed
 * if the heap that `-Xmx` or `--max-old-space-size` allows, times this factor, exceeds its memory limit. No experiment
 * lets memory grow further, so none shows that a container without a limit can exhaust its node.
 */
const OVERHEAD = 1.1

const mebibytes = (bytes: number): string => `${Math.ceil(bytes / MEBIBYTE)}Mi`

function experimentOf(container: SubjectContainer): readonly Experiment[] {
  const { spec, workload, name, path } = container
  const limit = amountOf(spec.resources?.limits?.memory)
  const heap = heapOf(spec)
  if (limit === 0 || OVERHEAD * heap <= limit || isKnown(container, 'memory')) return []
  const field = [...path, 'resources', 'limits', 'memory']
  // No step changes the memory of a running container, and the Check has to start, so another tag stands for the full heap.
  const image = `${withoutTagAndDigest(spec.image!)}:full-heap`
  const higher = mebibytes(1.5 * heap)
  const suspect = {
    type: 'memory',
    manifest: workload.manifest,
    field,
    cause: `its heap may grow to ${mebibytes(heap)}, and its memory limit of ${mebibytes(limit)} must also hold the rest of the process`,
    fixes: [
      {
        summary: `raise the memory limit of ${name} to ${higher}`,
        caveat: 'A smaller heap has the same effect, and needs no more memory.',
        needsDecision: true as const,
        changes: [setField(workload.manifest, field, higher)],
      },
    ],
  }
  return [
    {
      targets: [workload.model.workload],
      trigger: 'the process needs memory beyond its heap',
      category: 'a full heap',
      operation: 'load',
      interrupts: true,
      condition: { clause: `${name} fills its heap`, evidence: `its options allow a heap of ${mebibytes(heap)}` },
      setup: { images: [{ match: image, memory: mebibytes(OVERHEAD * heap) }], traffic: [] },
      steps: [{ run: `kubectl set image ${kubectlTarget(workload)} ${shellWord(`${spec.name}=${image}`)}` }],
      watches: [
        {
          type: 'outage',
          expect: { never: someStatus(container, "c.?lastState.?terminated.?reason.orValue('') == 'OOMKilled'") },
          effect: 'it is killed for lack of memory',
          suspects: () => [suspect],
        },
      ],
    },
  ]
}

export const fullHeaps: ExperimentFamily = (subject) =>
  subjectContainersOf(subject)
    .filter(({ isReady }) => isReady)
    .flatMap(experimentOf)
