/**
 * flanneld running in a Pod: it reads the Node's `spec.podCIDR` and joins the machine to the overlay network.
 *
 * Upstream: flannel-io/flannel, main.go and pkg/subnet/kube
 * Left out: net-conf.json (the network is always 10.244.0.0/16 with VXLAN); logs of a successful start.
 */

import type { Node } from '../../api/types.generated.ts'
import { defaultSignalAction, type ProgramOutput } from '../../images/program.ts'
import { klogLine } from '../../std/klog.ts'
import { EPOCH } from '../../std/time.ts'
import { startFlannel } from '../node-registration.ts'
import type { NodeHost, NodeProgram } from './node-host.ts'

function joinOverlay(host: NodeHost): ProgramOutput {
  const { ctx } = host.kernel()
  const { name, network } = ctx.machine
  const podCidr = ctx.at.view.get<Node>('nodes', name)?.spec?.podCIDR
  if (podCidr === undefined) {
    const message = `Error registering network: failed to acquire lease: node "${name}" pod cidr not assigned`
    return { stderr: klogLine('E', EPOCH + host.now(), 'main.go:359', message), exit: 1 }
  }
  if (!network.overlay) startFlannel(ctx, podCidr)
  return {}
}

export const flanneld: NodeProgram<null> = {
  ignoresEnvironment: true,
  run: (_state, input, host) => {
    if (input.type === 'signal')
      return [null, input.signal === 'SIGTERM' ? { exit: 0 } : defaultSignalAction(input.signal, host)]
    return [null, input.type === 'start' ? joinOverlay(host) : {}]
  },
}
