import type { JSX } from 'preact'
import type { DataSource } from '../../api/datasources'
import { Card } from '../../ui/card'
import { Check, SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { CertificateFields, HeaderFields } from './accessform'
import { isMoved, type Draft, type DraftError, type DraftErrors } from './draft'
import { KINDS, type Kind, type Setting } from './kinds'
import { canSign } from './sigv4'
import { SigV4Fields } from './sigv4form'

/** What kind is added. */
export function KindChoice({ type, onType }: { type: string; onType: (type: string) => void }): JSX.Element {
  return (
    <fieldset class="kinds">
      <legend class="caption soft">{t('datasources.kind')}</legend>
      {KINDS.map((kind) => (
        <label key={kind.type} class={`kind${kind.type === type ? ' on' : ''}`}>
          <input type="radio" name="kind" checked={kind.type === type} onChange={() => onType(kind.type)} />
          <span><b class="strong">{kind.name()}</b><br /><span class="soft caption">{kind.what()}</span></span>
        </label>
      ))}
    </fieldset>
  )
}

const exampleOf = (text: string | undefined): string => (text ? t('query.example', text) : '')

const sentenceOf = (error: DraftError | undefined, label?: string): string | undefined => error && {
  missing: label ? t('edit.required', label) : t('field.missing'), url: t('datasources.urlExpected'), interval: t('datasources.intervalExpected'),
  header: t('datasources.headerExpected'), pem: t('datasources.pemExpected'), again: t('datasources.again'),
  host: t('source.hostExpected'), count: t('source.countExpected'),
}[error]

type SettingProps = { setting: Setting; value: string; onValue: (value: string) => void; error: string | undefined; disabled: boolean }

function SettingField({ setting: { label, help, form, placeholder }, ...field }: SettingProps): JSX.Element {
  const about = { label: t(label), help: help && t(help) }
  if (form === 'switch') {
    return <div><Check label={about.label} disabled={field.disabled} checked={field.value === 'true'} onChecked={(isOn) => field.onValue(isOn ? 'true' : '')} /><p class="help">{about.help}</p></div>
  }
  if (Array.isArray(form)) return <SelectField {...about} {...field} options={[...new Set(['', ...form, field.value])].map((value) => ({ value, text: value || t('source.unset') }))} />
  return <TextField {...about} {...field} autocomplete="off" spellcheck={false} placeholder={exampleOf(placeholder)} />
}

type FormProps = { draft: Draft; errors: DraftErrors; kind: Kind | undefined; stored: DataSource | undefined; disabled: boolean; onDraft: (change: Partial<Draft>) => void }

export function SourceForm({ draft, errors, kind, stored, disabled, onDraft }: FormProps): JSX.Element {
  const common = { disabled, autocomplete: 'off', spellcheck: false }
  const noteOf = (name: string, kept = t('datasources.valueKept')) => ({
    help: stored?.secureJsonFields[name] ? (isMoved(draft, stored) ? t('datasources.again') : kept) : undefined, error: sentenceOf(errors[name]),
  })
  const access = { access: draft, stored, disabled, noteOf, onAccess: onDraft }
  return (
    <>
      <Card title={t('datasources.connection')}>
        <div class="card-body form">
          <TextField {...common} label={t('table.name')} value={draft.name} onValue={(name) => onDraft({ name })} error={sentenceOf(errors.name, t('table.name'))} />
          {(kind?.url ?? true) && <TextField {...common} type={kind?.sql ? 'text' : 'url'} label={kind?.sql ? t('source.host') : t('datasources.url')} value={draft.url} onValue={(address) => onDraft({ url: address })} error={sentenceOf(errors.url, kind?.sql ? t('source.host') : t('datasources.url'))} placeholder={exampleOf(kind?.placeholder)} help={t('datasources.urlHelp')} />}
          {kind?.sql && <TextField {...common} label={t('datasources.database')} value={draft.database} onValue={(database) => onDraft({ database })} />}
          {draft.type !== 'alertmanager' && <Check label={t('datasources.isDefault')} checked={draft.isDefault} disabled={disabled} onChecked={(isDefault) => onDraft({ isDefault })} />}
        </div>
      </Card>
      {(kind?.url ?? true) && (
        <Card title={t('datasources.credentials')}>
          <div class="card-body form">
            {kind?.sql && <TextField {...common} label={t('admin.login')} value={draft.user} onValue={(user) => onDraft({ user })} error={sentenceOf(errors.user, t('admin.login'))} />}
            {kind?.sql && <TextField {...common} autocomplete="new-password" type="password" label={t('login.password')} value={draft.password} onValue={(password) => onDraft({ password })} {...noteOf('password', t('datasources.passwordKept'))} />}
            {!kind?.sql && <Check label={t('datasources.basicAuth')} checked={draft.basicAuth} disabled={disabled} onChecked={(basicAuth) => onDraft({ basicAuth })} />}
            {draft.basicAuth && <TextField {...common} label={t('login.user')} value={draft.basicAuthUser} onValue={(basicAuthUser) => onDraft({ basicAuthUser })} error={sentenceOf(errors.basicAuthUser, t('login.user'))} />}
            {draft.basicAuth && <TextField {...common} autocomplete="new-password" type="password" label={t('login.password')} value={draft.basicAuthPassword} onValue={(basicAuthPassword) => onDraft({ basicAuthPassword })} {...noteOf('basicAuthPassword', t('datasources.passwordKept'))} />}
            {canSign(draft.type) && <SigV4Fields {...access} />}
            {!kind?.sql && <HeaderFields {...access} />}
            <CertificateFields {...access} hasServerName={!kind?.sql} />
            {kind?.sql !== 'postgres' && <Check label={t('datasources.skipTls')} checked={draft.tlsSkipVerify} disabled={disabled} onChecked={(tlsSkipVerify) => onDraft({ tlsSkipVerify })} />}
          </div>
        </Card>
      )}
      {draft.type === 'influxdb' && (
        <Card title={t('datasources.queries')}>
          <div class="card-body form">
            <SelectField label={t('datasources.language')} value={draft.flux ? 'Flux' : 'InfluxQL'} disabled={disabled} onValue={(language) => onDraft({ flux: language === 'Flux' })} options={['InfluxQL', 'Flux'].map((name) => ({ value: name, text: name }))} />
            {!draft.flux && <TextField {...common} label={t('datasources.database')} value={draft.database} onValue={(database) => onDraft({ database })} />}
            {draft.flux && <TextField {...common} label={t('datasources.organization')} value={draft.organization} onValue={(organization) => onDraft({ organization })} />}
            {draft.flux && <TextField {...common} label={t('datasources.bucket')} value={draft.bucket} onValue={(bucket) => onDraft({ bucket })} />}
            {draft.flux && <TextField {...common} autocomplete="new-password" type="password" label={t('datasources.token')} value={draft.token} onValue={(token) => onDraft({ token })} {...noteOf('token', t('datasources.tokenKept'))} />}
          </div>
        </Card>
      )}
      {kind?.settings && (
        <Card title={t('source.settings')}>
          <div class="card-body form">
            {kind.settings.map((setting) => (
              <SettingField key={setting.key} setting={setting} disabled={disabled} error={sentenceOf(errors[setting.key], t(setting.label))}
                value={draft.settings[setting.key] ?? ''} onValue={(value) => onDraft({ settings: { ...draft.settings, [setting.key]: value } })} />
            ))}
          </div>
        </Card>
      )}
    </>
  )
}
