// Where a data source sends its credentials. The server has the same rule for files, in sourceorigins.cpp.

/** What Grafana stores for an optional URL that is not set. */
export const NO_URL = '__IGNORE_URL__'

type Addressed = { url: string; jsonData?: Record<string, unknown> | undefined }

function originOf(address: string): string {
  try {
    return new URL(address.includes('://') ? address : `http://${address}`).origin.replace(/^null$/, address)
  } catch {
    return address
  }
}

function originsOf({ url, jsonData = {} }: Addressed): string[] {
  const { replicas, endpoint, allowedHosts, host, server, port, secure } = jsonData
  const name = host || server
  const ofHost = name ? `${String(secure) === 'true' ? 'https' : 'http'}://${String(name).trim()}:${String(port ?? '')}` : ''
  const addresses = [url, replicas, endpoint, allowedHosts, ofHost].flat().map((each) => (typeof each === 'string' ? each.trim() : ''))
  return addresses.filter((each) => each !== '' && each !== NO_URL).map(originOf)
}

/** Whether `wanted` names a scheme, host or port that `stored` does not. */
export function hasNewOrigin(wanted: Addressed, stored: Addressed): boolean {
  const known = originsOf(stored)
  return originsOf(wanted).some((origin) => !known.includes(origin))
}
