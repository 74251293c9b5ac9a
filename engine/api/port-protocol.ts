/** The protocol of a port of a container or a Service, which is TCP unless it is stated. */

export const isTcp = ({ protocol = 'TCP' }: { readonly protocol?: string }): boolean => protocol === 'TCP'
