import type { JSX } from 'preact'
import { textAt, type Json, type JsonObject } from '../editor/json'
import { PickField } from '../pages/alerting/forms/fields'
import { t } from '../ui/i18n'
import { knownSources, refOf, type SourceRef } from './sources'

type SourcePickerProps = {
  value: Json | undefined
  onChange: (source: SourceRef) => void
  label?: string
  /** Data source variables among these are offered too. */
  variables?: JsonObject[]
  more?: (SourceRef & { name?: string })[]
}

export function SourcePicker({ value, onChange, label = t('explore.source'), variables = [], more = [] }: SourcePickerProps): JSX.Element {
  const chosenByVariable = variables
    .filter((one) => one['type'] === 'datasource')
    .map((one) => ({ type: textAt(one, 'query'), uid: `\${${textAt(one, 'name')}}` }))
  const all = [...knownSources(), ...[...chosenByVariable, ...more].map((one) => ({ name: one.uid, ...one }))]
  return (
    <PickField
      label={label}
      value={refOf(value).uid}
      options={all.map((one) => ({ value: one.uid, text: one.name }))}
      onValue={(uid) => onChange({ type: all.find((one) => one.uid === uid)?.type ?? '', uid })}
    />
  )
}
