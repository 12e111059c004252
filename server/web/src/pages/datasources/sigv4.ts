// AWS Signature Version 4 in the data source form. The fields have the names under which they are stored.
import { kindOf } from './kinds'

export type SigV4 = {
  sigV4Auth: boolean
  /** `keys` and `default` work. Another type can come from Grafana and is shown so that the user can change it. */
  sigV4AuthType: string
  sigV4AssumeRoleArn: string
  sigV4Region: string
  sigV4AccessKey: string
  sigV4SecretKey: string
  sigV4SessionToken: string
  withSessionToken: boolean
}

export const canSign = (type: string): boolean => kindOf(type)?.sigV4Service !== undefined

export const sigV4Of = (type: string, jsonData: Record<string, unknown> = {}, secrets: Record<string, boolean> = {}): SigV4 => ({
  sigV4Auth: canSign(type) && String(jsonData['sigV4Auth']) === 'true',
  sigV4AuthType: String(jsonData['sigV4AuthType'] || 'keys'),
  sigV4AssumeRoleArn: String(jsonData['sigV4AssumeRoleArn'] ?? ''),
  sigV4Region: String(jsonData['sigV4Region'] ?? ''),
  sigV4AccessKey: '',
  sigV4SecretKey: '',
  sigV4SessionToken: '',
  withSessionToken: secrets['sigV4SessionToken'] === true,
})

/** The secrets in use, by name. A value is empty if the user entered nothing. */
export const sigV4Secrets = ({
  sigV4Auth,
  sigV4AuthType,
  sigV4AccessKey,
  sigV4SecretKey,
  sigV4SessionToken,
  withSessionToken,
}: SigV4): Record<string, string> =>
  sigV4Auth && sigV4AuthType !== 'default' ? { sigV4AccessKey, sigV4SecretKey, ...(withSessionToken ? { sigV4SessionToken } : {}) } : {}
