import type { JSX } from 'preact'
import type { DataSource } from '../../api/datasources'
import { Button } from '../../ui/button'
import { Check, Field, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { freeSlot, secretNameOf, type Access, type Header } from './access'
import x from 'icon:x'

type Props = {
  access: Access
  stored: DataSource | undefined
  disabled: boolean
  /** The help or error text shown below the field of a secret. */
  noteOf: (name: string) => { help: string | undefined; error: string | undefined }
  onAccess: (change: Partial<Access>) => void
}

export function HeaderFields({ access, stored, disabled, noteOf, onAccess }: Props): JSX.Element {
  const { headers } = access
  const change = (header: Header, part: Partial<Header>): void =>
    onAccess({ headers: headers.map((one) => (one === header ? { ...one, ...part } : one)) })
  const add = (name: string, isBearer: boolean): void =>
    onAccess({ headers: [...headers, { slot: freeSlot(access, stored), name, value: '', isBearer }] })
  return (
    <>
      <Check
        label={t('auth.passThrough')}
        checked={access.forwardsOAuth}
        disabled={disabled}
        onChecked={(forwardsOAuth) => onAccess({ forwardsOAuth })}
      />
      {headers.map((header) => (
        <div key={header.slot} class="header-row">
          <TextField
            label={t('datasources.header')}
            placeholder={t('query.example', 'X-Scope-OrgID')}
            disabled={disabled || header.isBearer}
            value={header.name}
            onValue={(name) => change(header, { name })}
            {...noteOf(`httpHeaderName${header.slot}`)}
          />
          <TextField
            type="password"
            autocomplete="new-password"
            label={header.isBearer ? t('datasources.bearer') : t('datasources.headerValue')}
            disabled={disabled}
            value={header.value}
            onValue={(value) => change(header, { value })}
            {...noteOf(secretNameOf(header))}
          />
          {!disabled && (
            <Button
              kind="ghost"
              icon={x}
              name={t('datasources.removeHeader', header.name)}
              onClick={() => onAccess({ headers: headers.filter((one) => one !== header) })}
            />
          )}
        </div>
      ))}
      {!disabled && (
        <div class="row wrap">
          <Button small label={t('datasources.addHeader')} onClick={() => add('', false)} />
          {!headers.some((header) => header.name.toLowerCase() === 'authorization') && (
            <Button small label={t('datasources.addBearer')} onClick={() => add('Authorization', true)} />
          )}
        </div>
      )}
    </>
  )
}

export function CertificateFields({ access, disabled, noteOf, onAccess, hasServerName }: Props & { hasServerName: boolean }): JSX.Element {
  const pem = (name: 'tlsCACert' | 'tlsClientCert' | 'tlsClientKey', label: string): JSX.Element => (
    <Field label={label} {...noteOf(name)}>
      {(ids) => (
        <textarea
          {...ids}
          class="input mono"
          rows={4}
          disabled={disabled}
          spellcheck={false}
          placeholder="-----BEGIN …"
          value={access[name]}
          onInput={(event) => onAccess({ [name]: event.currentTarget.value })}
        />
      )}
    </Field>
  )
  return (
    <>
      <Check label={t('datasources.withCa')} checked={access.withCa} disabled={disabled} onChecked={(withCa) => onAccess({ withCa })} />
      {access.withCa && pem('tlsCACert', t('datasources.caCertificate'))}
      <Check
        label={t('datasources.withClient')}
        checked={access.withClient}
        disabled={disabled}
        onChecked={(withClient) => onAccess({ withClient })}
      />
      {access.withClient && pem('tlsClientCert', t('datasources.clientCertificate'))}
      {access.withClient && pem('tlsClientKey', t('datasources.clientKey'))}
      {hasServerName && (access.withCa || access.withClient) && (
        <TextField
          label={t('datasources.serverName')}
          disabled={disabled}
          value={access.serverName}
          onValue={(serverName) => onAccess({ serverName })}
        />
      )}
    </>
  )
}
