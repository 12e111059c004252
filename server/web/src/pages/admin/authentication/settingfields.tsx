// Fields for the settings that the server returns. The type of a value selects its control.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isRecord } from '../../../api/decode'
import { MASKED_SECRET, type SsoSettings } from '../../../api/signin'
import { Button } from '../../../ui/button'
import { Check, TextField } from '../../../ui/field'
import { t, type PlainId } from '../../../ui/i18n'
import { NumberField, ParsedField, TextAreaField, type ValueProps } from '../../alerting/forms/fields'
import '../../alerting/alerting.css'

export type SettingLabels = Record<string, PlainId>
type Labelled = { label: string; help?: string }

const SECRET_KEYS = new Set(['clientSecret', 'bind_password', 'client_key_value'])
const LONG_KEYS = new Set(['roleAttributePath', 'orgMapping'])

/** The key in the configuration file, which the manual and the test results use. */
const fileKey = (key: string): string => key.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
const linesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)

/** An empty field keeps the stored secret, unless the user removes it. */
function SecretField({ value, onValue, label, help }: Labelled & ValueProps<string>): JSX.Element {
  const [whenEmpty, setWhenEmpty] = useState(value === MASKED_SECRET ? value : '')
  const isKept = value === MASKED_SECRET
  const remove = (): void => {
    setWhenEmpty('')
    onValue('')
  }
  return (
    <TextField
      label={label}
      help={isKept ? <Button small label={t('auth.removeSecret')} onClick={remove} /> : help}
      type="password"
      autocomplete="new-password"
      placeholder={isKept ? t('auth.secretKept') : ''}
      value={isKept ? '' : value}
      onValue={(typed) => onValue(typed || whenEmpty)}
    />
  )
}

function SettingField({ name, value, ...field }: Labelled & ValueProps<unknown> & { name: string }): JSX.Element {
  const [isSecret] = useState(SECRET_KEYS.has(name) || value === MASKED_SECRET)
  if (typeof value === 'boolean') return <Check label={field.label} checked={value} onChecked={field.onValue} />
  if (typeof value === 'number') return <NumberField {...field} value={value} />
  if (Array.isArray(value))
    return (
      <ParsedField<unknown[]>
        {...field}
        help={t('auth.onePerLine')}
        rows={2}
        value={value}
        show={(list) => list.join('\n')}
        parse={linesOf}
      />
    )
  const text = String(value ?? '')
  if (LONG_KEYS.has(name)) return <TextAreaField {...field} value={text} rows={3} />
  return isSecret ? <SecretField {...field} value={text} /> : <TextField {...field} value={text} autocomplete="off" spellcheck={false} />
}

type Props = ValueProps<SsoSettings> & {
  labels?: SettingLabels
  /** Shown for absent keys, which stay absent until the user edits them. */
  defaults?: SsoSettings
}

/** Shows `keys`, or else the settings that have a label. Checkboxes come last. */
export function SettingFields({
  value,
  onValue,
  defaults,
  labels = {},
  keys = Object.keys(labels),
}: Props & { keys?: string[] }): JSX.Element {
  const valueOf = (key: string): unknown => value[key] ?? defaults?.[key]
  const field = (key: string): JSX.Element => (
    <SettingField
      key={key}
      name={key}
      {...(labels[key] ? { label: t(labels[key]), help: fileKey(key) } : { label: fileKey(key) })}
      value={valueOf(key)}
      onValue={(next) => onValue({ ...value, [key]: next })}
    />
  )
  const checkboxes = keys.filter((key) => typeof valueOf(key) === 'boolean')
  const inputs = keys.filter((key) => valueOf(key) !== undefined && !checkboxes.includes(key))
  return (
    <>
      {[inputs, checkboxes].map(
        (group, index) =>
          group.length > 0 && (
            <div key={index} class="auth-fields">
              {group.map(field)}
            </div>
          ),
      )}
    </>
  )
}

/** Shows every setting but `except` under its key, so that a new key needs no change here. */
export function AdvancedSettings({ except, ...props }: Props & { except: string[] }): JSX.Element | null {
  const keys = Object.keys({ ...props.defaults, ...props.value }).filter((key) => !except.includes(key) && !isRecord(props.value[key]))
  if (keys.length === 0) return null
  return (
    <details class="alert-more">
      <summary>{t('auth.advanced')}</summary>
      <div class="stack">
        <SettingFields {...props} keys={keys.toSorted()} />
      </div>
    </details>
  )
}
