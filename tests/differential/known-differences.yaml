# The recordings in known-differences/, each with what differs. Those named after a seed are from runs that were measured, and are not shrunk.
last-status-in-terminating-namespace: A StatefulSet whose claim is rejected still counts a Pod that the namespace controller has deleted.
finalizer-order-of-disowned-job-pod: The real tracking finalizer comes first after the Job has adopted the Pod again.
traffic-policy-of-deleted-external-name: The real response to a deletion shows the internalTrafficPolicy that reads leave out.
headless-label-after-change-of-type: The real endpoints keep the label of a Service that is no longer headless.
seed-6-5: A rollout under a full quota creates its second Pod sooner in kubefold.
seed-6-52: The conditions ReplicaFailure and Available of a Deployment are in the other order.
seed-6-59: While its creations fail, a ReplicaSet notices the end of minReadySeconds later in kubefold.
seed-6-183: A DaemonSet in a terminating namespace does not update its status before it is deleted.
seed-6-235: The Event WaitForPodScheduled names the Pods in another order.
seed-6-468: The claim of a StatefulSet's first Pod has the Event WaitForPodScheduled on the real cluster, and not in kubefold.
seed-7-197: A DaemonSet under a full quota keeps an old ControllerRevision on the real cluster, and kubefold deletes it.
seed-7-252: When a deletion frees a full quota, the real DaemonSet creates its Pod on the other node.
seed-7-265: The real response to a deletion shows the internalTrafficPolicy that reads leave out.
pod-mounted-volume-stays-old-while-other-is-missing: The real kubelet mounts each volume as soon as it can, and kubefold mounts all of them together, with their latest content.
pod-poststart-error-of-exiting-container: An exec hook that starts while its container exits fails with runc's error on a real node, and with exit code 137 in kubefold.
pod-probe-ties-with-stop-signal: A readiness probe that is due together with the stop signal reaches the real server just before it exits, and kubefold's just after.
pod-edit-arrives-as-poststart-ends: When a new image arrives as a postStart hook ends, the real kubelet syncs once more with the old spec, and later back-offs differ.
pod-back-off-shows-at-once: In some real runs, a container that fails at once shows CrashLoopBackOff within a second, and kubefold shows it only at the next retry.
outage-seed-4-6: One of two Pods hangs behind a node port with the policy Local. Requests fail for 13 s in kubefold, and none failed in five real runs.
outage-seed-4-28: The replacement of a deleted Pod is ready before it listens. Requests failed in all five real runs, and kubefold says only that they may fail.
outage-seed-4-82: A rollout with Recreate takes requests down for 2.7 s in kubefold, and for 3.6 to 8.5 s in the real runs.
pod-seed-9000-49: A slow readiness probe beside a crashing sidecar times out on the real node, and kubefold has no such Event.
pod-seed-9000-55: When all containers restart in place, the real init container runs again while kubefold's still waits.
pod-seed-9000-127: kubefold reports a FailedMount for a deleted Secret, and the real kubelet does not.
pod-seed-9000-154: A server that is stopped before it listens exits with 2 on the real node and with 0 in kubefold, and the restarts then differ.
pod-seed-6-40: An exec probe reaches a container just after it has exited. The real error says that no task is running, and kubefold has no such Event.
pod-seed-7-19: A container with a preStop hook gets a new image, and is killed a second later. The real one has already exited on SIGTERM, and kubefold's has not.
pod-seed-7-51: A server is unhealthy for four seconds. A real readiness probe falls into them in every run, and none of kubefold's does.
pod-seed-7-55: A gRPC probe of a terminating Pod times out on the real node, and kubefold has no such Event.
session-list-order-in-overwrite-error: The real error of `apply --overwrite=false` sorts a list of strings that it has compared, and kubefold keeps its order.
session-seed-3-13: An error about an unknown field quotes the patch. The real one lacks the directives for the list of containers, and kubefold's has them.
session-seed-3-223: After `replace --force` of a headless Service, the real EndpointSlice has a last-change-trigger-time, and kubefold's has none.
session-seed-4-1: An error about an unknown field quotes the patch. The real one lacks the directives for the list of containers, and kubefold's has them.
session-seed-4-95: After a client-side apply has been migrated to a server-side one, the real manager owns the map of labels itself, and kubefold's only its keys.
session-seed-4-143: During `replace --force`, the real controller deletes the Endpoints before the Service is back. In kubefold, no time passes between the two requests.
session-seed-4-173: The same race as in session-seed-4-143.
session-seed-4-179: The same race, during `apply --force`.
session-seed-4-246: The same race, for a headless Service.
