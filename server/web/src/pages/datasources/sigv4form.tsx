import type { JSX } from 'preact'
import type { DataSource } from '../../api/datasources'
import { Check, SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import type { SigV4 } from './sigv4'

type Props = {
  access: SigV4
  stored: DataSource | undefined
  disabled: boolean
  noteOf: (name: string) => { help: string | undefined; error: string | undefined }
  onAccess: (change: Partial<SigV4>) => void
}

export function SigV4Fields({ access, stored, disabled, noteOf, onAccess }: Props): JSX.Element {
  const field = (name: Exclude<keyof SigV4, 'sigV4Auth' | 'withSessionToken'>) => ({
    disabled,
    value: access[name],
    onValue: (value: string) => onAccess({ [name]: value }),
    ...noteOf(name),
  })
  const secret = { type: 'password', autocomplete: 'new-password' } as const
  const storedType = String(stored?.jsonData['sigV4AuthType'] || 'keys')
  const types = [
    { value: 'keys', text: t('sigv4.keys') },
    { value: 'default', text: t('sigv4.nodeIdentity') },
  ]
  if (!types.some(({ value }) => value === storedType)) types.push({ value: storedType, text: t('source.unsupported', storedType) })
  return (
    <>
      <Check label={t('sigv4.enable')} checked={access.sigV4Auth} disabled={disabled} onChecked={(sigV4Auth) => onAccess({ sigV4Auth })} />
      {access.sigV4Auth && (
        <>
          <SelectField label={t('sigv4.provider')} options={types} {...field('sigV4AuthType')} />
          <TextField label={t('sigv4.role')} {...field('sigV4AssumeRoleArn')} />
          <TextField label={t('sigv4.region')} placeholder={t('query.example', 'us-east-1')} {...field('sigV4Region')} />
        </>
      )}
      {access.sigV4Auth && access.sigV4AuthType !== 'default' && (
        <>
          <TextField label={t('sigv4.accessKey')} {...secret} {...field('sigV4AccessKey')} />
          <TextField label={t('sigv4.secretKey')} {...secret} {...field('sigV4SecretKey')} />
          <Check
            label={t('sigv4.temporary')}
            checked={access.withSessionToken}
            disabled={disabled}
            onChecked={(withSessionToken) => onAccess({ withSessionToken })}
          />
          {access.withSessionToken && <TextField label={t('sigv4.sessionToken')} {...secret} {...field('sigV4SessionToken')} />}
        </>
      )}
    </>
  )
}
