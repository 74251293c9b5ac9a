/** Seeded bugs in the controllers of kube-controller-manager. */
import type { SeededBug } from './seed.ts'

export const CONTROLLER_BUGS: readonly SeededBug[] = [
  {
    name: 'Deployment: a rollout stops when the new ReplicaSet has all its replicas',
    patches: [
      {
        file: 'controllers/deployment/rollout.ts',
        replace: 'active.length === 0',
        with: 'active.length === 0 || current?.spec.replicas === deployment.spec.replicas',
      },
    ],
    violates: 'every Deployment completes its rollout',
  },
]
