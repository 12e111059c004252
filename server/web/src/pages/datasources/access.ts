// Data source authentication other than passwords: HTTP headers and TLS certificates.
import type { DataSource } from '../../api/datasources'

/** Stored as httpHeaderName<slot> and the secret httpHeaderValue<slot>. An empty value keeps the stored secret. */
export type Header = { slot: number; name: string; value: string; isBearer?: boolean }
export type Access = {
  headers: Header[]
  forwardsOAuth: boolean
  withCa: boolean
  withClient: boolean
  serverName: string
  tlsCACert: string
  tlsClientCert: string
  tlsClientKey: string
}

export const HEADER_NAME = /^httpHeaderName(\d+)$/
export const secretNameOf = (header: Header): string => `httpHeaderValue${header.slot}`
export const isHeaderName = (name: string): boolean => /^[\w!#$%&'*+.^`|~-]+$/.test(name.trim())

export function accessOf(jsonData: Record<string, unknown>): Access {
  const headers = Object.entries(jsonData).flatMap(([key, name]) => {
    const slot = HEADER_NAME.exec(key)?.[1]
    return slot && typeof name === 'string' && name ? [{ slot: Number(slot), name, value: '' }] : []
  })
  return {
    headers,
    forwardsOAuth: jsonData['oauthPassThru'] === true,
    withCa: jsonData['tlsAuthWithCACert'] === true,
    withClient: jsonData['tlsAuth'] === true,
    serverName: String(jsonData['serverName'] ?? ''),
    tlsCACert: '',
    tlsClientCert: '',
    tlsClientKey: '',
  }
}

/** Returns a header slot that has no stored value. */
export function freeSlot(access: Access, stored: DataSource | undefined): number {
  let slot = 1
  while (access.headers.some((header) => header.slot === slot) || stored?.secureJsonFields[`httpHeaderValue${slot}`]) slot += 1
  return slot
}

/** The secrets in use, by name. A value is empty if the user entered nothing. */
export function accessSecrets({ headers, withCa, withClient, tlsCACert, tlsClientCert, tlsClientKey }: Access): Record<string, string> {
  const valueOf = ({ value, isBearer }: Header): string =>
    isBearer && value.trim() ? `Bearer ${value.trim().replace(/^Bearer\s+/i, '')}` : value.trim()
  return {
    ...Object.fromEntries(headers.map((header) => [secretNameOf(header), valueOf(header)])),
    ...(withCa ? { tlsCACert } : {}),
    ...(withClient ? { tlsClientCert, tlsClientKey } : {}),
  }
}
