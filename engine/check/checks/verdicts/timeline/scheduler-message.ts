/**
 * Shortens the messages in a Pod's status for a timeline.
 *
 * Parses text from: the scheduler and the kubelet.
 */

/** `0/3 nodes are available: 3 Insufficient cpu`, without the sentences about preemption that follow it. */
export const unschedulableSummary = (message: string | undefined): string | undefined => message?.split('. ')[0]

/** `The node was low on resource: memory`, without the thresholds and the usage of each container. */
export const podFailureSummary = (message: string): string => message.split('. ')[0]!
