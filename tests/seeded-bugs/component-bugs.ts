/** Seeded bugs in the scheduler, the kubelet and the API server. */
import type { SeededBug } from './seed.ts'

export const COMPONENT_BUGS: readonly SeededBug[] = [
  {
    name: 'scheduler: a Pod is not assumed to be on its node while its binding is in flight',
    patches: [
      {
        file: 'scheduler/schedule-one.ts',
        replace: 'assumePod(slice.snapshot, key, node, cachedPodOf(pod), slot)',
        with: 'slice.snapshot',
      },
    ],
    violates: 'CPU requests on a node never exceed',
    workloads: ['priorities'],
  },
  {
    name: 'scheduler: a failed binding is not retried',
    patches: [
      {
        file: 'scheduler/failure.ts',
        replace: '!pod || pod.spec.nodeName',
        with: 'true',
      },
    ],
    violates: 'every Job finishes',
    needs: ['requests/lost'],
  },
  {
    name: 'kubelet: a deletion is ignored while the Pod is still starting',
    patches: [
      {
        file: 'node/kubelet/pod-handlers.ts',
        replace: 'isDeleting(pod) && !wasDeleting',
        with: 'isDeleting(pod) && !wasDeleting && record.worker.step === null',
      },
    ],
    violates: 'no Pod stays Terminating',
  },
  {
    name: 'API server: quota admission does not record what it has admitted',
    patches: [
      {
        file: 'apiserver/admission/resource-quota.ts',
        replace: 'charged === quota || isDryRun(ctx)',
        with: 'true',
      },
    ],
    violates: 'a Pod is admitted only if its ResourceQuota',
    workloads: ['quota'],
  },
]
