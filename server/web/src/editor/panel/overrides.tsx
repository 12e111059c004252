// An override sets the panel's field options for selected fields, so it reuses their forms.
import type { JSX } from 'preact'
import { MoveButtons, RemoveButton, useRows } from '../../queries/form/rows'
import { under, withShown, type Setting } from '../../queries/form/setting'
import { ObjectField, SettingFields, type Editing } from '../../queries/form/settingfields'
import { Button } from '../../ui/button'
import { Choice } from '../../ui/choice'
import { t } from '../../ui/i18n'
import { objectsAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { settingsOf } from './options/kinds'
import { MATCHER } from './options/matcher'
import { DEFAULTS } from './options/standard'
import { OVERRIDES } from './previewedits'
import plusIcon from 'icon:plus'

/** An override property holds one whole field of `defaults` or `defaults.custom`. */
const propertyOf = ({ path, isProperty }: Pick<Setting, 'path' | 'isProperty'>): string | undefined =>
  isProperty ? path.slice(DEFAULTS.length + 1) : /^fieldConfig\.defaults\.((?:custom\.)?\w+)/.exec(path)?.[1]

export const overridable = (kind: string): Setting[] => settingsOf(kind).filter(propertyOf)

/** A property keeps its id, also if that is an older name. */
export function formOf(id: string, settings: Setting[]): Setting[] {
  const isWithin = (path = ''): boolean => `${path}.`.startsWith(`${DEFAULTS}.${id}.`)
  return settings.flatMap(({ when, older, ...setting }) => {
    const path = [setting.path, older].find(isWithin)
    return path ? [{ ...setting, path, ...(when && isWithin(when[0]) && { when }) }] : []
  })
}

/** Starts with the value that the form shows, because an absent value would not override the panel's option. */
function newProperty(chosen: Setting, settings: Setting[]): JsonObject {
  const id = propertyOf(chosen) ?? ''
  let scratchPanel = formOf(id, settings)
    .filter(({ when }) => !when)
    .reduce<JsonObject>((next, setting) => withShown(setting, next, setting.defaultValue), {})
  if (chosen.when) scratchPanel = withValue(scratchPanel, chosen.when[0], chosen.when[1])
  if (chosen.kind === 'flag') scratchPanel = withValue(scratchPanel, chosen.path, !chosen.defaultValue)
  return { id, value: valueAt(scratchPanel, `${DEFAULTS}.${id}`) }
}

function PropertyFields({ value: property, onValue, form }: Editing & { form: Setting[] }): JSX.Element {
  if (form.length === 0) return <ObjectField value={property} onValue={onValue} />
  const path = `${DEFAULTS}.${textAt(property, 'id')}`
  return (
    <SettingFields
      settings={form}
      value={withValue({}, path, property['value'])}
      onValue={(scratchPanel, typedAt) => onValue({ ...property, value: valueAt(scratchPanel, path) }, typedAt)}
    />
  )
}

function Properties({ value: override, onValue, settings }: Editing & { settings: Setting[] }): JSX.Element {
  const properties = objectsAt(override, 'properties')
  const rows = useRows(properties, (next) => onValue({ ...override, properties: next }))
  const unused = settings.filter((setting) => !properties.some((property) => property['id'] === propertyOf(setting)))
  const label = t('option.addProperty')
  const add = (chosen: Setting | undefined): void => chosen && rows.add(newProperty(chosen, settings))
  return (
    <div ref={rows.box} class="setting-list">
      {properties.map((property, at) => {
        const form = formOf(textAt(property, 'id'), settings)
        return (
          <div key={at} class="listed">
            <PropertyFields
              form={form}
              value={property}
              onValue={(next, typedAt) => onValue({ ...override, properties: properties.with(at, next) }, typedAt)}
            />
            <span class="listed-actions">
              <RemoveButton rows={rows} at={at} name={form[0] ? t(form[0].label) : textAt(property, 'id')} />
            </span>
          </div>
        )
      })}
      <Choice
        label={label}
        selected={[]}
        options={unused.map((setting, at) => ({ value: String(at), text: t(setting.label) }))}
        onSelect={([at]) => add(unused[Number(at)])}
        trigger={(button) => <Button {...button} small class="adds" icon={plusIcon} label={label} />}
      />
    </div>
  )
}

const MATCHER_FORM = under('matcher', MATCHER)

export function Overrides({ value: panel, onValue, isShown }: Editing & { isShown: (override: JsonObject) => boolean }): JSX.Element {
  const overrides = objectsAt(panel, OVERRIDES)
  const settings = overridable(textAt(panel, 'type'))
  const rows = useRows(overrides, (next) => onValue(withValue(panel, OVERRIDES, next)))
  return (
    <div ref={rows.box} class="step-list">
      {overrides.map((override, at) => {
        const name = t('option.override', at + 1)
        const editing: Editing = {
          value: override,
          onValue: (next, typedAt) =>
            onValue(withValue(panel, OVERRIDES, overrides.with(at, next)), typedAt && `${OVERRIDES}.${at}.${typedAt}`),
        }
        return (
          <div key={at} class="card listed" role="group" aria-label={name} hidden={!isShown(override)}>
            <div class="step-head">
              <b class="grow">{name}</b>
              <MoveButtons rows={rows} at={at} name={name} />
              <RemoveButton rows={rows} at={at} name={name} />
            </div>
            <div class="step-body">
              <SettingFields settings={MATCHER_FORM} {...editing} />
              <Properties settings={settings} {...editing} />
            </div>
          </div>
        )
      })}
      <Button
        small
        class="adds"
        icon={plusIcon}
        label={t('option.addOverride')}
        onClick={() => rows.add({ matcher: { id: 'byName', options: '' }, properties: [] })}
      />
    </div>
  )
}
