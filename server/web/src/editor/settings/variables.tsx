import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { VariableLine, ViewRequest } from '../../api/panelview'
import { ok, type Result } from '../../api/result'
import { reader } from '../../app/session'
import { useDashboard } from '../../dashboards/context'
import { PickField } from '../../pages/alerting/forms/fields'
import { SettingFields, type Editing as Edited } from '../../queries/form/settingfields'
import { SourcePicker } from '../../queries/sourcepicker'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { FormError, validationFailure } from '../../ui/saving'
import { useDebouncedRequest } from '../../ui/typing'
import { confirmRemove } from '../actions'
import { annotationListing, entriesOf, linkListing, variableListing, variablesAt, type DashboardDraft } from '../document/dashboarddraft'
import { itemsIn, nameOf, type Steps } from '../document/layout'
import { identityOf } from '../document/merge'
import { panelTitle } from '../document/names'
import { usesVariable, withReferencesRenamed } from '../document/references'
import { useEditing } from '../editing'
import { objectAt, textAt, withValue, type JsonObject } from '../json'
import { createPreviewRequest } from '../livepanels'
import { Entries } from './entries'
import { VariableBuilder, VariableSettings } from './variablebuilder'
import { COMMON, queryText, variableKinds, syncQueryFields } from './variablekinds'

const MAX_SHOWN = 30

async function resolve(
  { name, dashboard, view }: { name: string; dashboard: JsonObject; view: ViewRequest },
  signal: AbortSignal,
): Promise<Result<VariableLine>> {
  const lines: VariableLine[] = []
  const end = await createPreviewRequest(() => dashboard)(view, (line) => line.kind === 'variable' && lines.push(line), signal)
  const own = lines.findLast((line) => line.name === name)
  if (own) return own.error ? validationFailure(own.error) : ok(own)
  return validationFailure(end.kind === 'refused' ? end.message : t('error.unreachable'))
}

function Preview({ name, list }: { name: string; list: JsonObject[] }): JSX.Element {
  const { uid, range, url } = useDashboard()
  const view = { ...range.value, ...reader.value, variables: withValue(url.value.variables, [name], undefined) }
  const { value, error, loading } = useDebouncedRequest(
    { name, dashboard: { uid, schemaVersion: 39, templating: { list } }, view },
    resolve,
  )
  const texts = value?.options.length ? value.options.map((option) => option.text) : (value?.current.text.filter(Boolean) ?? [])
  if (error) return <FormError error={error} />
  return (
    <div class="row wrap edit-values" role="status" aria-busy={loading}>
      <span class="caption soft">{value ? t('edit.preview', texts.length + (value.more ?? 0)) : t('states.loading')}</span>
      {texts.slice(0, MAX_SHOWN).map((text, at) => (
        <span key={at} class="chip">
          <span class="clip">{text}</span>
        </span>
      ))}
    </div>
  )
}

/** The name is applied on blur, because a partly typed name could match another variable. */
function NameField({ name, taken, onName }: { name: string; taken: string[]; onName: (name: string) => void }): JSX.Element {
  const [typed, setTyped] = useState(name)
  useLayoutEffect(() => setTyped(name), [name])
  const problemOf = (text: string): string | undefined => {
    if (text === name) return undefined
    if (!/^(?!__|\d)\w+$/.test(text)) return t('edit.nameExpected')
    return taken.includes(text) ? t('edit.nameTaken') : undefined
  }
  return (
    <TextField
      label={t('edit.name')}
      value={typed}
      onValue={setTyped}
      error={problemOf(typed)}
      help={t('edit.nameHelp', `$${typed}`)}
      autocomplete="off"
      spellcheck={false}
      onChange={({ currentTarget: { value } }) => problemOf(value) ?? onName(value)}
    />
  )
}

const ofKind = (type: string, { name, label, description }: JsonObject): JsonObject => ({
  name,
  label,
  description,
  type,
  hide: 0,
  ...variableKinds()[type]?.initial,
})

function VariableForm({ value, onValue, at, section }: Edited & { at: number; section: Steps | undefined }): JSX.Element {
  const editing = useEditing()
  const [draft, kinds] = [editing.draft.value, variableKinds()]
  const [name, type, listing, list] = [
    textAt(value, 'name'),
    textAt(value, 'type'),
    variableListing(draft, section),
    variablesAt(draft, section ?? []),
  ]
  const rename = (to: string): void =>
    editing.change(t('edit.rename', name), (now) =>
      withValue(withReferencesRenamed(now, section, name, to), [...listing.steps, at, ...(now.isV2 ? ['spec'] : []), 'name'], to),
    )
  return (
    <>
      <div class="edit-pair">
        <NameField name={name} taken={entriesOf(draft, listing).map((other) => textAt(other, 'name'))} onName={rename} />
        <PickField
          label={t('edit.kind')}
          value={type}
          options={Object.entries(kinds).map(([id, kind]) => ({ value: id, text: t(kind.word) }))}
          onValue={(next) => onValue(ofKind(next, value))}
        />
      </div>
      {kinds[type]?.initial['datasource'] && (
        <SourcePicker value={value['datasource']} variables={list} onChange={(datasource) => onValue({ ...value, datasource })} />
      )}
      {type === 'query' && <VariableBuilder value={value} onValue={onValue} variables={list} />}
      <VariableSettings
        variables={list}
        settings={kinds[type]?.settings ?? []}
        value={value}
        onValue={(next, typedAt) => onValue(next['query'] === value['query'] ? next : syncQueryFields(next), typedAt)}
      />
      {value['query'] && <Preview name={name} list={list} />}
      <SettingFields settings={[...COMMON, ...(kinds[type]?.further ?? [])]} value={value} onValue={onValue} />
    </>
  )
}

async function confirmRemoveVariable(draft: DashboardDraft, section: Steps, name: string): Promise<boolean> {
  const layout = objectAt(draft, [...section, 'layout'])
  const users = [
    ...variablesAt(draft, section)
      .filter((other) => usesVariable(other, name))
      .map((other) => `$${textAt(other, 'name')}`),
    ...itemsIn(layout)
      .map(nameOf)
      .filter((panel) => usesVariable(draft.elements[panel], name))
      .map((panel) => panelTitle(draft, panel)),
    ...(usesVariable(layout, name) ? [t('edit.layout')] : []),
    ...(section.length === 0 ? [annotationListing(draft), linkListing] : [])
      .flatMap((listing) => entriesOf(draft, listing))
      .filter((entry) => usesVariable(entry, name))
      .map(identityOf),
  ]
  return users.length === 0 || confirmRemove(name, users)
}

/** The variables of the dashboard, or of one row or tab. */
export function VariableList({ section }: { section?: Steps }): JSX.Element {
  const draft = useEditing().draft.value
  const create = (like = ofKind('query', { name: 'variable' })): JsonObject => {
    const taken = new Set(variablesAt(draft, section ?? []).map((variable) => variable['name']))
    let count = 1
    while (taken.has(textAt(like, 'name') + count)) count += 1
    return { ...like, name: textAt(like, 'name') + count }
  }
  return (
    <Entries
      listing={variableListing(draft, section)}
      undoLabel={t('edit.editVariables')}
      add={t('edit.addVariable')}
      create={create}
      hint={(variable) => queryText(variable['query'])}
      mayRemove={(variable) => confirmRemoveVariable(draft, section ?? [], textAt(variable, 'name'))}
    >
      {(entry, at) => <VariableForm {...entry} at={at} section={section} />}
    </Entries>
  )
}
