import type { ComponentType, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { record, unknown } from '../../api/decode'
import { isDeepEqual, listAt, textAt, type Json, type JsonObject } from '../../editor/json'
import { JsonField } from '../../pages/alerting/forms/fields'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { later } from '../../ui/later'
import { ColourControl } from './colourcontrol'
import { ChoiceControl, CodeControl, FlagControl, NumberControl, MultiSelectControl, TextControl, type ControlProps } from './controls'
import { FileControl } from './filecontrol'
import { ButtonsControl, fitsButtons, GapControl, SliderControl } from './quickcontrols'
import { DragHandle, MoveButtons, RemoveButton, useRows } from './rows'
import { isChanged, isVisible, shownValue, withShown, type Setting } from './setting'
import { TemplateControl } from './templatecontrol'
import plusIcon from 'icon:plus'
import resetIcon from 'icon:rotate-ccw'
import './form.css'

const FIRST_ROWS = 100

function ListControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const { add, order, items = [] } = setting
  const elements = listAt(value ?? setting.defaultValue)
  const rows = useRows(elements, onValue)
  const [shown, setShown] = useState(FIRST_ROWS)
  // Sort on blur, because a row would jump while its number is being typed.
  const sortWhenLeft = (event: FocusEvent): void => {
    if (typeof order !== 'object' || rows.box.current?.contains(event.relatedTarget as Node | null)) return
    const rank = (element: Json): number => Number(textAt(element, order.by) || -Number.MAX_VALUE)
    const sorted = elements.toSorted((a, b) => rank(a) - rank(b))
    if (!isDeepEqual(sorted, elements)) onValue(sorted)
  }
  return (
    <div ref={rows.box} class="setting-list" role="group" aria-label={label} onFocusOut={sortWhenLeft}>
      <span class="label">{label}</span>
      {elements.slice(0, shown).map((element, at) => {
        const name = add ? `${label} ${at + 1}` : textAt(element, 'name')
        return (
          <div key={at} class="listed" role="group" aria-label={name}>
            {order === 'manual' && <DragHandle rows={rows} at={at} />}
            {setting.badge && <span class="listed-actions mono">{textAt(element, setting.badge)}</span>}
            {!add && (
              <b class="clip" title={name}>
                {name}
              </b>
            )}
            <SettingFields
              settings={items}
              value={element}
              onValue={(next, typedAt) => onValue(elements.with(at, next), typedAt && `${at}.${typedAt}`)}
            />
            <span class="listed-actions">
              {order === 'manual' && <MoveButtons rows={rows} at={at} name={name} />}
              {add && <RemoveButton rows={rows} at={at} name={name} />}
            </span>
          </div>
        )
      })}
      {elements.length > shown ? (
        <Button small label={t('option.showMore')} onClick={() => setShown(shown + FIRST_ROWS)} />
      ) : (
        add && <Button small class="adds" icon={plusIcon} label={t(add[0])} onClick={() => rows.add(add[1](elements))} />
      )}
    </div>
  )
}

const useUnitControl = later(() => import('./unitcontrol'))
function LazyUnitControl(props: ControlProps): JSX.Element {
  const Control = useUnitControl(true) ?? TextControl
  return <Control {...props} />
}

const CONTROLS: Record<Setting['kind'], ComponentType<ControlProps>> = {
  text: TextControl,
  template: TemplateControl,
  code: CodeControl,
  numeric: NumberControl,
  flag: FlagControl,
  choice: ChoiceControl,
  gap: GapControl,
  several: MultiSelectControl,
  colour: ColourControl,
  unit: LazyUnitControl,
  file: FileControl,
  list: ListControl,
}

/** A JSON value being edited. `typedAt` is the path of the field while it is being typed. */
export type Editing<Value = JsonObject> = { value: Value; onValue: (value: Value, typedAt?: string) => void }

/** Renders a form for the settings. With `resets`, changed values get a marker that resets them, and short choices are buttons. */
export function SettingFields<Owner extends Json>({
  settings,
  value: owner,
  onValue,
  resets,
}: Editing<Owner> & { settings: Setting[]; resets?: boolean }): JSX.Element {
  return (
    <div class="setting-fields">
      {settings
        .filter((setting) => isVisible(setting, owner))
        .map((setting) => {
          const [value, label] = [shownValue(setting, owner), t(setting.label)]
          const quick = setting.step ? SliderControl : resets && fitsButtons(setting, value) ? ButtonsControl : undefined
          const Control = quick ?? CONTROLS[setting.kind]
          const change: ControlProps['onValue'] = (next, typedAt) =>
            onValue(withShown(setting, owner, next), typedAt === undefined ? undefined : `${setting.path}.${typedAt}`)
          return (
            <div
              key={setting.path + setting.label}
              class={`setting is-${setting.kind}${setting.wide || quick ? ' is-wide' : ''}`}
              data-tip={setting.help && t(setting.help)}
            >
              <Control setting={setting} label={label} owner={owner} value={value} onValue={change} />
              {setting.help && <p class="help">{t(setting.help)}</p>}
              {resets && isChanged(setting, owner) && (
                <Button
                  kind="ghost"
                  small
                  class="resets"
                  icon={resetIcon}
                  name={t('option.reset', label)}
                  onClick={(event) => {
                    event.currentTarget.parentElement?.querySelector<HTMLElement>(setting.add ? '.adds' : 'input, select, .input')?.focus()
                    change(undefined)
                  }}
                />
              )}
            </div>
          )
        })}
    </div>
  )
}

/** Edits fields that no form covers. */
export const ObjectField = ({ value, onValue }: Editing): JSX.Element => (
  <JsonField<Record<string, unknown>>
    label={t('option.asJson')}
    decoder={record(unknown)}
    value={value}
    onValue={(next) => onValue(next as JsonObject, 'json')}
  />
)
