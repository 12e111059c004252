import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { textAt } from '../../editor/json'
import { addMessages, t, type PlainId } from '../../ui/i18n'
import { SearchableSelect, type ControlProps } from './controls'
import units from 'virtual:unit-names'

/** The translation catalogues key unit names by their English text. See tools/linguist.mjs. */
function translateUnitName(english: string): string {
  const id = `unit:${english}` as PlainId
  addMessages({ [id]: english })
  return t(id)
}

const KNOWN = units.map(([value, name, group]) => ({ value, text: translateUnitName(name), hint: translateUnitName(group) }))

/** Ranks matches by unit id, then full name, then name prefix. Ties go to the shortest name. */
function rankUnits<Unit extends { value: string; text: string }>(all: Unit[], typed: string): Unit[] {
  const search = typed.trim().toLowerCase()
  const rank = ({ value, text }: Unit): number => {
    const name = text.toLowerCase()
    return [value === typed, name.replace(/ \(.*/, '') === search, name.startsWith(search), true].indexOf(true)
  }
  return search ? all.toSorted((a, b) => rank(a) - rank(b) || a.text.length - b.text.length) : all
}

/** Selects a built-in unit, or custom text that is used as a suffix. */
export default function UnitControl({ label, value, onValue }: ControlProps): JSX.Element {
  const [typed, setTyped] = useState('')
  const isListed = KNOWN.some((one) => one.value === typed)
  const known = KNOWN.map((one) =>
    one.value === typed && !one.text.toLowerCase().includes(typed.toLowerCase()) ? { ...one, text: `${one.text} (${typed})` } : one,
  )
  const own = typed && !isListed ? [{ value: typed, text: typed, hint: t('option.ownUnit') }] : []
  return (
    <SearchableSelect
      asks
      label={label}
      options={[...rankUnits(known, typed), ...own]}
      selected={value ? [textAt(value)] : []}
      onSearch={setTyped}
      onSelect={([chosen]) => onValue(chosen)}
    />
  )
}
