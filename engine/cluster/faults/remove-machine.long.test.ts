import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

test.each([{}, { cloud: true, addOns: ['cloud-controller-manager'] }, { controlPlanes: 1 }])(
  'a removed machine loses its Node and its Pods, with %j',
  (options) => {
    const k8s = cluster({ nodes: 2, ...options })
    const nodeOfPod = (): string => k8s.run('kubectl get pods -o jsonpath={.items[*].spec.nodeName}').out
    k8s.run('kubectl create deployment web --image=nginx')
    k8s.advance('30s')
    const machine = nodeOfPod()
    k8s.act({ type: 'machine/removed', machine })
    k8s.advance('30s')
    expect(k8s.run('kubectl get nodes').out).toContain(machine)
    k8s.act({ type: 'machine/booted', machine })
    k8s.advance('2m')
    expect(k8s.run('kubectl get nodes').out).not.toContain(machine)
    expect(k8s.run('kubectl get events').out).toContain(`Deleting node ${machine} because`)
    expect(nodeOfPod()).not.toContain(machine)
    expect(k8s.run('kubectl get deployment web').out).toContain('1/1')
  },
)
