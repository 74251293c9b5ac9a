/** Experiments on probes, hooks, restarts and termination. */
import { AGNHOST, hasEvent, output, pod, SLEEP, type Subject, type Suite, shell } from './experiment.ts'

const SERVER = `${AGNHOST}, command: [/agnhost, netexec]`
const MOUNT = 'volumeMounts: [{name: v, mountPath: /v}]'
const VOLUME = 'volumes: [{name: v, emptyDir: {}}]'
const FAILS_ONCE = 'if test -f /v/ran; then sleep 1d; fi; touch /v/ran; exit 42'
const IGNORES_SIGTERM = 'trap "" TERM; sleep 1d'
const RESTART_RULE =
  'restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]'

const mainStatus = ({ pod }: Subject) => pod().status.containerStatuses![0]!
const restarts = (subject: Subject) => mainStatus(subject).restartCount
const terminationMessage = (subject: Subject) => mainStatus(subject).state?.terminated?.message
const ready = ({ pod }: Subject) => pod().status.conditions?.find(({ type }) => type === 'Ready')?.status
const exists = ({ get, name }: Subject) => get('pod', name) !== undefined

export const LIFECYCLE: Suite = {
  options: { nodes: 2 },
  fixtures: [],
  experiments: [
    {
      manifest: [pod(`${FAILS_ONCE}`, `${MOUNT}`, `restartPolicy: OnFailure, ${VOLUME}`)],
      vary: 'PodSpec.restartPolicy=Never',
      observe: restarts,
      expected: '1',
    },
    {
      manifest: [pod('echo started', '', 'initContainers: [{name: sidecar, image: nginx, restartPolicy: Always}]')],
      vary: 'Container.restartPolicy',
      expected: 'started',
    },
    {
      manifest: [pod(`${FAILS_ONCE}`, `${MOUNT}, ${RESTART_RULE}`, `${VOLUME}`)],
      vary: 'ContainerRestartRuleOnExitCodes.operator=NotIn ContainerRestartRuleOnExitCodes.values=[1]',
      observe: restarts,
      expected: '1',
    },
    {
      manifest: [
        pod(`${FAILS_ONCE}`, `${MOUNT}, ${RESTART_RULE}`, `${VOLUME}, initContainers: [{name: init, image: busybox}]`),
      ],
      vary: 'ContainerRestartRule.action=RestartAllContainers',
      observe: ({ pod }) => pod().status.initContainerStatuses![0]!.restartCount,
      expected: '0',
    },
    {
      manifest: [pod(SLEEP, '', 'activeDeadlineSeconds: 20')],
      vary: 'PodSpec.activeDeadlineSeconds',
      observe: ({ pod }) => pod().status.reason,
      expected: 'DeadlineExceeded',
    },
    {
      manifest: [pod(`${IGNORES_SIGTERM}`, '', 'terminationGracePeriodSeconds: 3600')],
      vary: 'PodSpec.terminationGracePeriodSeconds',
      act: ({ delete: remove, name }) => remove('pod', name),
      observe: exists,
      expected: 'true',
    },
    {
      manifest: [pod('echo bye > /tmp/m', 'terminationMessagePath: /tmp/m')],
      vary: 'Container.terminationMessagePath',
      observe: terminationMessage,
      expected: 'bye',
    },
    {
      manifest: [pod('echo bye; exit 1', 'terminationMessagePolicy: FallbackToLogsOnError')],
      vary: 'Container.terminationMessagePolicy',
      observe: terminationMessage,
      expected: 'bye',
    },
    {
      manifest: [pod('sleep 5; ls /tmp', 'lifecycle: {postStart: {exec: {command: [touch, /tmp/hook]}}}')],
      vary: 'ExecAction.command=[sync]',
      expected: 'hook',
    },
    {
      manifest: [
        pod(
          '',
          'command: [nginx, -g, "daemon off;"], image: nginx, lifecycle: {preStop: {sleep: {seconds: 3000}}}',
          'terminationGracePeriodSeconds: 3600',
        ),
      ],
      vary: 'SleepAction.seconds=1',
      act: ({ delete: remove, name }) => remove('pod', name),
      observe: exists,
      expected: 'true',
    },
    {
      manifest: [pod('', `${SERVER}, lifecycle: {preStop: {httpGet: {port: 81}}}`)],
      vary: 'HTTPGetAction.port=8080',
      act: ({ delete: remove, name }) => remove('pod', name),
      observe: hasEvent('FailedPreStopHook'),
      expected: 'true',
    },
    {
      manifest: [
        pod(
          '',
          `${SERVER}, ports: [{name: http, containerPort: 8080}], readinessProbe: {httpGet: {path: /echo, port: http}, initialDelaySeconds: 5, successThreshold: 2}`,
        ),
      ],
      vary: 'HTTPGetAction.path=/echo?code=500 HTTPGetAction.port=81 ContainerPort.name=other ContainerPort.containerPort=81 Probe.initialDelaySeconds=3600 Probe.successThreshold=1000',
      observe: ready,
      expected: 'True',
    },
    {
      manifest: [
        pod(
          '',
          'image: nginx, command: [nginx, -g, "daemon off;"], readinessProbe: {httpGet: {port: 80, httpHeaders: [{name: User-Agent, value: my-probe}]}}',
        ),
      ],
      vary: 'HTTPHeader.name=X-Other HTTPHeader.value=other',
      observe: (subject) => output(subject).includes('my-probe'),
      expected: 'true',
    },
    {
      manifest: [pod('', `${SERVER}, startupProbe: {tcpSocket: {port: 8080}}`)],
      vary: 'TCPSocketAction.port=81',
      observe: ready,
      expected: 'True',
    },
    {
      manifest: [
        pod(
          '',
          `${AGNHOST}, command: [/agnhost, grpc-health-checking], readinessProbe: {grpc: {port: 5000, service: ""}}`,
        ),
      ],
      vary: 'GRPCAction.port=81 GRPCAction.service=other',
      observe: ready,
      expected: 'True',
    },
    {
      manifest: [pod(SLEEP, 'readinessProbe: {exec: {command: [sleep, "3"]}, timeoutSeconds: 5, periodSeconds: 30}')],
      vary: 'Probe.timeoutSeconds ExecAction.command=["false"]',
      observe: ready,
      expected: 'True',
    },
    {
      manifest: [
        pod(
          `${IGNORES_SIGTERM}`,
          'livenessProbe: {tcpSocket: {port: 81}, periodSeconds: 5, failureThreshold: 2, terminationGracePeriodSeconds: 1}',
          'restartPolicy: Always, terminationGracePeriodSeconds: 3600',
        ),
      ],
      vary: 'Probe.periodSeconds=3600 Probe.failureThreshold=1000 Probe.terminationGracePeriodSeconds',
      observe: (subject) => restarts(subject) > 0,
      expected: 'true',
    },
    {
      manifest: [pod(SLEEP, '', 'readinessGates: [{conditionType: example.com/open}]')],
      vary: 'PodReadinessGate.conditionType=example.com/other',
      act: shell(
        'kubectl patch pod SELF --subresource=status -p \'{"status":{"conditions":[{"type":"example.com/open","status":"True"}]}}\'',
      ),
      observe: ready,
      expected: 'True',
    },
    {
      manifest: [
        pod(
          '',
          `${SERVER}, resources: {requests: {cpu: 10m}}, resizePolicy: [{resourceName: cpu, restartPolicy: RestartContainer}]`,
          'restartPolicy: Always',
        ),
      ],
      vary: 'ContainerResizePolicy.resourceName=memory ContainerResizePolicy.restartPolicy=NotRequired',
      act: shell(
        'kubectl patch pod SELF --subresource=resize -p \'{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"20m"}}}]}}\'',
      ),
      observe: restarts,
      expected: '1',
    },
  ],
}
