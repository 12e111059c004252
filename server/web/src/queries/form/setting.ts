// Declarative forms. A setting describes which JSON field a control edits, and how. Panel options, transformations and queries are lists of
// settings.
import { isDeepEqual, listAt, objectAt, valueAt, withValue, type Json } from '../../editor/json'
import type { PlainId } from '../../ui/i18n'
import type { CodeLanguage } from '../code/codeprops'

/** A stored value and its label. Without a label, the name or else the value itself is shown. */
export type SettingOption = [value: string | number | boolean, word?: PlainId | undefined, name?: string]

export type Setting = {
  kind: 'text' | 'template' | 'code' | 'numeric' | 'flag' | 'choice' | 'gap' | 'several' | 'colour' | 'unit' | 'file' | 'list'
  path: string
  /** Where earlier versions of Grafana stored it. The form reads that too, and removes it on a change. */
  older?: string
  /** An override sets this field alone, not the object around it. */
  isProperty?: boolean
  label: PlainId
  help?: PlainId
  /** The value that applies while the field is absent. */
  defaultValue?: Json
  /** The setting is shown only while the field at this path has one of these values. */
  when?: [path: string, ...values: (Json | undefined)[]]
  options?: SettingOption[]
  /** For a flag: it is on by default while the field at this path is set. */
  impliedBy?: string
  /** Values that work besides the options, separated by `|`. `*` stands for any value, and `<length>` for pixels or a percentage. */
  otherValues?: string
  /** Values that work only in Grafana, separated by `|`. */
  unsupportedValues?: string
  /** For a panel option: images, PDFs and the console ignore it, or ignore this one value. */
  notInImages?: true | string
  /** For a choice: shows a searchable list in which each value names its group. */
  groups?: [heading: PlainId, values: string[]][]
  /** The topic passed to the form's `Suggest` function. */
  topic?: string
  example?: string
  /** Shown in the empty field instead of an example. */
  hint?: PlainId
  bounds?: [least: number, most: number]
  /** For a number with bounds: adds a slider with this step. */
  step?: number
  language?: CodeLanguage
  /** Takes a full row of the form. */
  wide?: boolean
  /** Converts between the stored and the displayed value. */
  shape?: {
    read: (stored: Json | undefined) => Json | undefined
    write: (shown: Json | undefined, stored: Json | undefined) => Json | undefined
  }
  /** For a list: the form of one element. */
  items?: Setting[]
  /** For a list: creates an element. Without it, the elements are fixed and use their `name` as a heading. */
  add?: [word: PlainId, fresh: (list: Json[]) => Json]
  /** For a list: the field by which elements reference each other. It is shown before each element. */
  badge?: string
  /** For a list: `manual`, or the numeric field to sort by. */
  order?: 'manual' | { by: string }
}

type SettingOverrides = Partial<Setting>
const ofKind =
  (kind: Setting['kind'], always: SettingOverrides = {}) =>
  (path: string, label: PlainId, more: SettingOverrides = {}): Setting => ({ kind, path, label, ...always, ...more })

export const text = ofKind('text')
/** A text that can contain variables, which its topic suggests. */
export const template = ofKind('template')
export const code = ofKind('code', { wide: true })
/** Code that can also be loaded from a file. */
export const file = ofKind('file', { wide: true })
export const numeric = ofKind('numeric')
export const flag = ofKind('flag', { defaultValue: false })
/** One of its options, where a number stands for any duration in milliseconds. */
export const gap = ofKind('gap', { defaultValue: false, wide: true })
export const multiSelect = ofKind('several')
export const colour = ofKind('colour')
export const unit = ofKind('unit', { wide: true })

export const labelledOptions = (words: Record<string, PlainId>): SettingOption[] => Object.entries(words)
/** Turns space-separated keywords of a query language into options. They are not translated. */
export const verbatim = (words: string): SettingOption[] => words.split(' ').map((word) => [word])

/** The first option is the default. */
export function choice(
  path: string,
  label: PlainId,
  among: Record<string, PlainId> | SettingOption[],
  more: SettingOverrides = {},
): Setting {
  const options = Array.isArray(among) ? among : labelledOptions(among)
  return { kind: 'choice', path, label, options, defaultValue: options[0]?.[0] ?? '', ...more }
}

export const list = (path: string, label: PlainId, items: Setting[], more: SettingOverrides = {}): Setting => ({
  kind: 'list',
  path,
  label,
  items,
  wide: true,
  ...more,
})

/** For a multi-select that is stored as `{ a: true, b: false }`. */
export const AS_BOOLEAN_MAP: NonNullable<Setting['shape']> = {
  read: (stored) => stored && Object.keys(objectAt(stored)).filter((name) => valueAt(stored, [name])),
  write: (names) => names && Object.fromEntries(listAt(names).map((name) => [name, true])),
}

/** Prefixes the paths of the settings, for a nested object. */
export const under = (path: string, settings: Setting[]): Setting[] =>
  settings.map(({ when, ...setting }) => ({
    ...setting,
    path: `${path}.${setting.path}`,
    ...(setting.older && { older: `${path}.${setting.older}` }),
    ...(setting.impliedBy && { impliedBy: `${path}.${setting.impliedBy}` }),
    ...(when && { when: [`${path}.${when[0]}`, ...when.slice(1)] }),
  }))

export const onlyWhen = (when: NonNullable<Setting['when']>, settings: Setting[]): Setting[] =>
  settings.map((setting) => ({ when, ...setting }))

export const isVisible = ({ when }: Setting, owner: Json): boolean => !when || when.includes(valueAt(owner, when[0]) ?? undefined, 1)

export function shownValue({ path, older, shape, impliedBy }: Setting, owner: Json): Json | undefined {
  const current = valueAt(owner, path)
  if (current === undefined && impliedBy && valueAt(owner, impliedBy)) return true
  const stored = (current || (older && valueAt(owner, older)) || current) ?? undefined
  return shape ? shape.read(stored) : stored
}

export const withShown = <Owner extends Json>({ path, older, shape }: Setting, owner: Owner, shown: Json | undefined): Owner =>
  withValue(older ? withValue(owner, older, undefined) : owner, path, shape ? shape.write(shown, valueAt(owner, path)) : shown)

export function isChanged(setting: Setting, owner: Json): boolean {
  const value = shownValue(setting, owner)
  return ![undefined, '', setting.defaultValue ?? []].some((plain) => isDeepEqual(value, plain))
}
