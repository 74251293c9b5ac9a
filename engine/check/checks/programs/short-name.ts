/** `web` for the workload `Deployment shop/web`. */
export const shortNameOf = (workload: string): string => workload.slice(workload.indexOf('/') + 1)
