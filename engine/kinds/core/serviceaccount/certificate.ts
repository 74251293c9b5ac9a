/** A placeholder for the cluster's CA certificate. */
export const CERTIFICATE = '-----BEGIN CERTIFICATE-----\nMIIkubefold\n-----END CERTIFICATE-----\n'
