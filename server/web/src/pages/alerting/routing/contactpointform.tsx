import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { ContactPoint, Integration, Notifier, NotifierOption } from '../../../api/alertrouting'
import { unknown } from '../../../api/decode'
import type { Result } from '../../../api/result'
import { Button } from '../../../ui/button'
import { Check, TextField } from '../../../ui/field'
import { StateWord } from '../../../ui/glyph'
import { msg, t } from '../../../ui/i18n'
import { withEmptyOption } from '../forms/choices'
import { TextAreaField, DurationField, JsonField, PickField, plainChoices, type ValueProps } from '../forms/fields'
import { Repeated } from '../forms/repeated'
import { FormDialog } from '../../../ui/saving'
import { confirmSaved, nameError, type Saved } from './configedit'
import { settingAt, withSettingAt } from './settingpaths'
import { TestButton } from './testbutton'
import { Menu } from '../../../ui/menu'

export const NEW_INTEGRATION: Integration = { type: 'email', settings: {} }

type Props = {
  first: ContactPoint
  names: string[]
  calls: string[] // of the stored templates
  notifiers: Notifier[]
  save: (contactPoint: ContactPoint) => Promise<Result<Saved>>
  onClose: () => void
}

/** Edits a contact point and its integrations. The server defines the settings of each integration type. */
export function ContactPointForm({ first, names, calls, notifiers, save, onClose }: Props): JSX.Element {
  const [name, setName] = useState(first.name)
  const [integrations, setIntegrations] = useState(first.grafana_managed_receiver_configs)
  const types = notifiers
    .filter((one) => one.deliverable)
    .map((one) => ({ value: one.type, text: one.name }))
    .toSorted((a, b) => a.text.localeCompare(b.text))
  return (
    <FormDialog
      title={first.name ? t('alerting.editNamed', first.name) : t('alerting.newPoint')}
      save={() =>
        save({ ...first, name: name.trim(), grafana_managed_receiver_configs: integrations.map((one) => ({ ...one, edited: true })) })
      }
      onSaved={confirmSaved}
      onClose={onClose}
    >
      <TextField
        required
        label={t('alerting.name')}
        value={name}
        onValue={setName}
        error={nameError(name, first.name, names)}
        autocomplete="off"
      />
      <Repeated
        boxed
        legend={t('alerting.integrations')}
        add={t('alerting.addIntegration')}
        drop={t('alerting.remove')}
        initial={NEW_INTEGRATION}
        value={integrations}
        onValue={setIntegrations}
      >
        {(one, change) => (
          <>
            <PickField label={t('alerting.type')} value={one.type} onValue={(type) => change({ type, settings: {} })} options={types} />
            <SettingFields
              key={one.type}
              calls={calls}
              value={one}
              onValue={change}
              notifier={notifiers.find(({ type }) => type === one.type)}
              others={names.filter((other) => other !== first.name)}
            />
            <div class="row wrap">
              <TestButton key={JSON.stringify(one)} name={name.trim() || t('alerting.newPoint')} integration={one} />
            </div>
          </>
        )}
      </Repeated>
    </FormDialog>
  )
}

const DELIVERY_SETTINGS = new Set(['delivery', 'fallbackAfter', 'fallbackTo'])
/** How many settings to show for a type that has no required settings because it can be configured in several ways. */
const INITIALLY_SHOWN = 3

/** By the prefix of the settings' names. The first match counts. */
const SECTIONS = {
  'http_config.oauth2': msg('alerting.oauthSettings'),
  http_config: msg('alerting.proxySettings'),
  tlsConfig: msg('alerting.tlsSettings'),
  hmacConfig: msg('alerting.signatureSettings'),
  '': msg('alerting.moreSettings'),
}

function TemplateMenu({ calls, onCall }: { calls: string[]; onCall: (call: string) => void }): JSX.Element {
  const label = t('alerting.useTemplate')
  return (
    <Menu
      align="start"
      label={label}
      items={calls.map((call) => ({ label: call, run: () => onCall(call) }))}
      trigger={(button) => <Button {...button} small label={label} />}
    />
  )
}

const withSetting = (integration: Integration, name: string, setting: unknown): Integration => ({
  ...integration,
  settings: withSettingAt(integration.settings, name, setting === '' ? undefined : setting),
})

function SettingFields({
  value,
  onValue,
  notifier,
  others,
  calls = [],
}: ValueProps<Integration> & { notifier: Notifier | undefined; others: string[]; calls?: string[] }): JSX.Element {
  const own = (notifier?.options ?? []).filter(
    ({ propertyName, showWhen }) =>
      !DELIVERY_SETTINGS.has(propertyName) && (!showWhen?.field || value.settings[showWhen.field] === showWhen.is),
  )
  const needed = own.findLastIndex((one) => one.required) + 1 || INITIALLY_SHOWN
  const main = own.slice(0, own[needed]?.secure ? needed + 1 : needed) // with the credential that completes them
  const sections = Object.entries(SECTIONS)
  const sectionOf = ({ propertyName }: NotifierOption) => sections.find(([prefix]) => propertyName.startsWith(prefix))?.[1]
  const field = (option: NotifierOption): JSX.Element =>
    option.secure ? (
      <SecretField key={option.propertyName} option={option} value={value} onValue={onValue} />
    ) : (
      <div key={option.propertyName}>
        <OptionField
          option={option}
          value={settingAt(value.settings, option.propertyName)}
          onValue={(next) => onValue(withSetting(value, option.propertyName, next))}
        />
        {calls.length > 0 && option.placeholder.startsWith('{{ template') && (
          <TemplateMenu calls={calls} onCall={(call) => onValue(withSetting(value, option.propertyName, call))} />
        )}
      </div>
    )

  return (
    <>
      {notifier?.warnings.map((warning) => (
        <StateWord key={warning} state="warning" word={warning} />
      ))}
      {main.map(field)}
      {sections.toReversed().map(([prefix, title]) => {
        const options = own.slice(main.length).filter((one) => sectionOf(one) === title)
        return (
          options.length > 0 && (
            <details key={prefix} class="alert-more">
              <summary>{t(title)}</summary>
              <div class="stack">{options.map(field)}</div>
            </details>
          )
        )
      })}
      <details class="alert-more">
        <summary>{t('alerting.deliveryAndFallback')}</summary>
        <DeliveryFields value={value} onValue={onValue} notifier={notifier} others={others} />
      </details>
    </>
  )
}

function OptionField({ option, value, onValue }: ValueProps<unknown> & { option: NotifierOption }): JSX.Element {
  const { placeholder, element } = option
  const { label, description: help } = option
  if (element === 'checkbox')
    return (
      <div>
        <Check label={label} checked={String(value ?? placeholder) === 'true'} onChecked={onValue} />
        <p class="help">{help}</p>
      </div>
    )
  if (value && typeof value === 'object') return <JsonField label={label} decoder={unknown} value={value} onValue={onValue} />
  const field = { label, help, value: String(value ?? ''), onValue }
  if (element === 'select')
    return (
      <PickField
        {...field}
        value={field.value || placeholder}
        options={option.selectOptions.map((one) => ({ value: String(one.value), text: one.label }))}
      />
    )
  return element === 'textarea' || field.value.includes('\n') ? (
    <TextAreaField {...field} placeholder={placeholder} />
  ) : (
    <TextField {...field} placeholder={placeholder} required={option.required} autocomplete="off" spellcheck={false} />
  )
}

/** The server never returns a stored secret. The secret is kept until the user clears it. */
function SecretField({
  option: { label, description, propertyName: name, required, element },
  value,
  onValue,
}: ValueProps<Integration> & { option: NotifierOption }): JSX.Element {
  if (value.secureFields?.[name])
    return (
      <div class="alert-fields">
        <TextField disabled label={label} value={t('alerting.secretStored')} onValue={() => {}} />
        <Button
          label={t('alerting.clearSecret')}
          onClick={() => onValue({ ...value, secureFields: { ...value.secureFields, [name]: false } })}
        />
      </div>
    )
  const field = {
    label,
    help: description,
    value: value.secureSettings?.[name] ?? '',
    onValue: (secret: string) => onValue({ ...value, secureSettings: { ...value.secureSettings, [name]: secret } }),
  }
  return element === 'textarea' ? (
    <TextAreaField {...field} />
  ) : (
    <TextField {...field} type="password" required={required} autocomplete="new-password" />
  )
}

function DeliveryFields({ value, onValue, notifier, others }: Parameters<typeof SettingFields>[0]): JSX.Element {
  const edits = (name: string) => ({
    value: String(value.settings[name] ?? ''),
    onValue: (next: string | undefined) => onValue(withSetting(value, name, next)),
  })
  return (
    <div class="stack">
      <Check
        label={t('alerting.sendResolved')}
        checked={!value.disableResolveMessage}
        onChecked={(isOn) => onValue({ ...value, disableResolveMessage: !isOn })}
      />
      <div>
        <Check
          label={t('alerting.atLeastOnce')}
          checked={value.settings['delivery'] !== 'at_most_once'}
          onChecked={(isOn) => edits('delivery').onValue(isOn ? '' : 'at_most_once')}
        />
        {notifier?.mayRepeat && <p class="help">{t('alerting.mayRepeat', notifier.name)}</p>}
      </div>
      <div class="alert-fields">
        <DurationField label={t('alerting.fallbackAfter')} help={t('alerting.fallbackHelp')} {...edits('fallbackAfter')} />
        <PickField
          label={t('alerting.fallbackTo')}
          {...edits('fallbackTo')}
          options={withEmptyOption(t('alerting.nextIntegration'), plainChoices(others))}
        />
      </div>
    </div>
  )
}
