/** The texts of the causes that lie in a container's probes, lifecycle hooks and pull policy. */

import { formatDuration } from '../../../std/duration.ts'
import type { EarlyShutdown } from '../causes.ts'
import { type Naming, type OutageText, outageTexts } from './outage-text.ts'

function earlyShutdownText(
  { container, ingress, preStop, cutShortAfter }: EarlyShutdown,
  { workload, who, of, quote }: Naming,
): OutageText {
  // The finding of a scenario is about a Service. In other reports, the requests may have come through any proxy.
  const otherProxy = who ? 'a proxy' : 'kube-proxy'
  const proxy = ingress ? `the controller of Ingress ${quote(ingress)}` : otherProxy
  const chinese = [
    `${workload}正在终止的Pod已停止监听，而代理还不知道，仍向它发送请求。${preStop === 'none' ? '它没有`preStop`回调来度过这段时间。' : '它的`preStop`回调或宽限期太短。'}`,
    '用`preStop`休眠让Pod多服务几秒，并确保宽限期足够长。',
  ] as const
  if (cutShortAfter)
    return {
      reason: `the grace period${of} ends after ${formatDuration(cutShortAfter)}, before the \`preStop\` hook of container ${quote(container)} does`,
      result: `, so a terminating Pod stops while ${proxy} still sends it requests`,
      fix: 'Raise `terminationGracePeriodSeconds` above the length of the hook.',
      chinese,
    }
  if (preStop === 'no-time')
    return {
      reason: `\`terminationGracePeriodSeconds\`${of} is 0, which leaves no time for a \`preStop\` hook`,
      result: `, so a terminating Pod stops while ${proxy} still sends it requests`,
      fix: 'Raise `terminationGracePeriodSeconds`, and delay the shutdown with a `preStop` sleep of a few seconds.',
      chinese,
    }
  if (preStop === 'none')
    return {
      reason: `container ${quote(container)}${of} has no \`preStop\` hook, so it exits on SIGTERM while ${proxy} still sends it requests`,
      result: ingress ? ', which fail with 502' : '',
      fix: 'Add `lifecycle: {preStop: {sleep: {seconds: 5}}}` to the container, so that it keeps serving until its endpoint is removed.',
      chinese,
    }
  return {
    reason: `the \`preStop\` hook of container ${quote(container)}${of} ends before ${proxy} has stopped sending requests to the Pod`,
    fix: 'Make the `preStop` hook last longer, for example with a `sleep` that fits into the grace period.',
    chinese,
  }
}

export const CONTAINER_TEXTS = outageTexts({
  'early-shutdown': earlyShutdownText,
  'sidecar-exits-first': ({ sidecar, container }, { workload, of, quote }) => ({
    reason: `container ${quote(sidecar)}${of} stops on SIGTERM while container ${quote(container)} still receives requests that need it`,
    fix: `Move ${quote(sidecar)} to \`initContainers\` with \`restartPolicy: Always\`, so that the kubelet stops it last.`,
    chinese: [
      `${workload}的Pod终止时，边车${quote(sidecar)}先退出了，而${quote(container)}处理请求仍需要它。`,
      `把${quote(sidecar)}移到\`initContainers\`并设置\`restartPolicy: Always\`，让它最后停止。`,
    ],
  }),
  'sidecar-starts-late': ({ sidecar, container }, { workload, of, quote }) => ({
    reason: `the Pod${of} is Ready before container ${quote(sidecar)} has started, so the requests for which container ${quote(container)} needs it fail`,
    fix: `Give ${quote(sidecar)} a \`readinessProbe\` or a \`startupProbe\` that passes only when it has started.`,
    chinese: [
      `${workload}的新Pod在边车${quote(sidecar)}启动完成之前就收到了请求，而${quote(container)}处理请求需要它。`,
      `为${quote(sidecar)}配置启动完成后才会通过的\`readinessProbe\`或\`startupProbe\`。`,
    ],
  }),
  'ready-too-early'({ container, port, hasReadinessProbe, startup }, { workload, of, quote }) {
    const when = startup ? `during the ${formatDuration(startup)} that it needs to start` : 'before it has started'
    const chinese = [
      `${workload}${hasReadinessProbe ? '的`readinessProbe`过早通过' : '没有`readinessProbe`'}，因此新Pod在程序能够应答之前就收到了请求。`,
      '为容器配置`readinessProbe`，检测它提供服务的端口。',
    ] as const
    if (hasReadinessProbe)
      return {
        reason: `the \`readinessProbe\` of container ${quote(container)}${of} passes before port ${port} is open`,
        result: `, so the Pod receives traffic ${when}`,
        fix: `Make the \`readinessProbe\` check port ${port}.`,
        chinese,
      }
    return {
      reason: `container ${quote(container)}${of} has no \`readinessProbe\``,
      result: `, so its Pod is Ready and receives traffic ${when}`,
      fix: `Add a \`readinessProbe\` that checks ${port ? `port ${port}` : 'the port on which it serves'}.`,
      chinese,
    }
  },
  'killed-by-probe': ({ container, probe, timeUntilKill }, { workload, of, quote }) => ({
    reason: `the \`${probe}\` of container ${quote(container)}${of} gives up after about ${formatDuration(timeUntilKill)}`,
    result: ', so the kubelet kills and restarts the container',
    fix:
      probe === 'startupProbe'
        ? 'Raise `failureThreshold` of the `startupProbe` until it covers the start-up time.'
        : 'Add a `startupProbe` that covers the start-up time. If the program is slow later on, raise `failureThreshold`.',
    chinese: [
      `${workload}的\`${probe}\`在允许的时间内没有得到正常应答，因此kubelet终止了容器。`,
      '如果程序只是较慢，请用`startupProbe`或更大的`failureThreshold`给容器更多时间。',
    ],
  }),
  'undetected-hang'({ container, receivesRequests, isProbeSlow, handler }, { workload, of, quote }) {
    const probe = receivesRequests ? '`readinessProbe`' : '`livenessProbe`'
    const flaw = isProbeSlow
      ? 'takes too long to fail'
      : `needs no response from the program (\`${handler}\`), and passes`
    const ofOneProbe =
      handler !== 'none'
        ? `the ${probe} of container ${quote(container)}${of} ${flaw}`
        : `container ${quote(container)}${of} has no ${probe} that could fail`
    const ofAllProbes = `no probe of container ${quote(container)}${of} reaches its \`failureThreshold\``
    // A slow probe does fail in the end, unless the hang is over by then.
    const isLate = isProbeSlow && handler !== undefined
    const restart = `the kubelet does not restart ${handler ? 'the container' : 'it'}${isLate ? ' in time' : ''}`
    return {
      reason: handler === undefined ? `${ofAllProbes} while it hangs` : `${ofOneProbe} during a hang`,
      result: `, so ${receivesRequests ? 'its Pod stays Ready and keeps receiving requests' : restart}`,
      fix: isProbeSlow
        ? `Lower \`periodSeconds\` or \`failureThreshold\` in the ${probe}.`
        : `Add a ${probe} that needs a response from the application, such as \`httpGet\`. A \`tcpSocket\` probe does not.`,
      chinese: [
        `${workload}没有能及时发现容器失去响应的${probe}，因此${receivesRequests ? 'Pod保持就绪，继续接收请求' : `kubelet${isLate ? '不能及时' : '不会'}重启它`}。`,
        isProbeSlow
          ? `调小${probe}的\`periodSeconds\`或\`failureThreshold\`。`
          : `添加需要应用程序应答的${probe}，例如\`httpGet\`。\`tcpSocket\`探针不需要应答。`,
      ],
    }
  },
  'restart-needs-registry': ({ container }, { workload, of, quote }) => ({
    reason: `container ${quote(container)}${of} has \`imagePullPolicy\` Always, so it cannot restart while its registry is down, although the node has the image`,
    fix: 'Pin a version or a digest, and set `imagePullPolicy` to `IfNotPresent`. With the tag `latest`, the default is `Always`.',
    chinese: [
      `${workload}的\`imagePullPolicy\`是\`Always\`，镜像仓库不可用时，即使节点上已有镜像，容器也无法启动。`,
      '使用固定的版本或摘要，并设置`imagePullPolicy: IfNotPresent`。标签为`latest`时，默认值是`Always`。',
    ],
  }),
  'depends-on-dns'({ killedContainer }, { workload, of, quote }) {
    const effect = killedContainer
      ? `container ${quote(killedContainer)}${of} fails a probe and is restarted`
      : `no replica${of} stays ready`
    return {
      reason: `${effect} while the cluster DNS does not answer`,
      fix: 'Let probes test only their own container, and let the application retry a failed lookup instead of exiting.',
      chinese: [
        `集群DNS不应答时，${workload}${killedContainer ? '的容器因探测失败而被重启' : '没有副本保持就绪'}。`,
        '让探针只检测容器自身，并让应用程序在域名解析失败后重试，而不是退出。',
      ],
    }
  },
  'probe-calls-dependency': ({ probe, dependency }, { workload, of, titled }) => ({
    reason: `the \`${probe}Probe\`${of} depends on ${titled(dependency)}`,
    result: ', so trouble there takes down healthy Pods too',
    fix: `Point the \`${probe}Probe\`${of} at a path that calls nothing.`,
    chinese: [
      `${workload}的\`${probe}Probe\`依赖${titled(dependency)}，后者出故障时，健康的Pod也会被拖垮。`,
      '让探针访问只检测容器自身的路径。',
    ],
  }),
})
