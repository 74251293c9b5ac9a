/** The API server's address, on the node network. */
export const SERVER_HOST = '172.18.0.2'

export const SERVER_PORT = 6443
