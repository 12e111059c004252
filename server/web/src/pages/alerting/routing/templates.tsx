import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { LabelSet } from '../../../api/alertcalls'
import { getConfig, renderTemplate, type Config } from '../../../api/alertrouting'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { Glyph, StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { Blank } from '../../../ui/states'
import type { Live } from '../../../ui/uselive'
import { PickField, TextAreaField } from '../forms/fields'
import { FormDialog } from '../../../ui/saving'
import { useDebouncedRequest } from '../../../ui/typing'
import type { SubpageProps } from '../subpageprops'
import { RequestState, Chips, Code, ListPlaceholder, useList } from '../parts'
import { editConfig, mayEditRouting, nameError, type ConfigEdit } from './configedit'
import { EntryActions } from './entryactions'
import { BUILT_IN_ALERTMANAGER, listFiringGroups, type FiringGroup } from '../../../api/alerting'
import { useData } from '../../../ui/usedata'
import { withEmptyOption } from '../forms/choices'
import { instanceText } from '../labelsets'
import { strandedCallers, templateCalls } from './templatecalls'
import { ExportMenu } from '../exportmenu'
import plusIcon from 'icon:plus'
import templateIcon from 'icon:file-text'

const MAX_PREVIEWED = 100

const exampleNamed = (name: string): string =>
  `{{ define ${JSON.stringify(name || 'short')} }}\n{{- range .Alerts }}{{ .Labels.alertname }} is {{ .Status }}\n{{ end }}\n{{- end }}\n`

function TemplateUsage({ name, text }: { name: string; text: string }): JSX.Element {
  return (
    <p>
      <span class="soft">{t('alerting.templateCalls')}</span> <Chips of={templateCalls(name, text)} />
    </p>
  )
}

const templateEdit = (name: string, next: LabelSet): ConfigEdit => ({
  part: (config) => Object.fromEntries([name, ...Object.keys(next)].map((one) => [one, config.template_files[one]])),
  apply: (config) => ({
    ...config,
    template_files: { ...Object.fromEntries(Object.entries(config.template_files).filter(([one]) => one !== name)), ...next },
  }),
})

function callersWarning({ value }: Live<Config>, edit: ConfigEdit): string | undefined {
  const callers = value ? strandedCallers(value, edit.apply(value)) : []
  return callers.length > 0 ? t('alerting.templateCalledBy', callers.join(', ')) : undefined
}

/** Notification templates. */
export function Templates({ onReady }: SubpageProps): JSX.Element {
  const config = useList(getConfig, 0, onReady)
  const [edited, setEdited] = useState<string>()
  if (!config.value) return <ListPlaceholder list={config} />
  const { template_files: files, template_file_provenances: provenances } = config.value
  return (
    <div class="stack">
      <div class="row wrap">
        <p class="soft grow">{t('alerting.templatesAbout')}</p>
        <ExportMenu />
        {mayEditRouting() && <Button kind="primary" icon={plusIcon} label={t('alerting.newTemplate')} onClick={() => setEdited('')} />}
      </div>
      {Object.keys(files).length === 0 && (
        <section class="card">
          <Blank state="unknown" icon={templateIcon} title={t('alerting.noTemplates')}>
            {t('alerting.noTemplatesDo')}
          </Blank>
        </section>
      )}
      {Object.entries(files).map(([name, text]) => (
        <Card
          key={name}
          title={name}
          aside={
            <EntryActions
              name={name}
              provenance={provenances[name]}
              warning={callersWarning(config, templateEdit(name, {}))}
              onEdit={() => setEdited(name)}
              onDelete={() => editConfig(config, templateEdit(name, {}))}
            />
          }
        >
          <div class="card-body stack">
            <TemplateUsage name={name} text={text} />
            <Code>{text}</Code>
          </div>
        </Card>
      ))}
      {edited !== undefined && <TemplateForm config={config} files={files} first={edited} onClose={() => setEdited(undefined)} />}
    </div>
  )
}

const groupName = ({ alerts, labels, receiver }: FiringGroup): string =>
  [[...new Set(alerts.map((one) => one.labels['alertname']))].join(', '), instanceText(labels), receiver.name].filter(Boolean).join(' · ')
const groupKey = (group: FiringGroup): string => JSON.stringify([group.receiver.name, group.labels, group.alerts[0]?.fingerprint])

/** The data of the notification about `group`. */
const previewedGroup = ({ receiver, labels, alerts, valueStrings }: FiringGroup): object => ({
  receiver: receiver.name,
  groupLabels: labels,
  alerts: alerts.slice(0, MAX_PREVIEWED).map((alert, index) => ({ ...alert, status: 'firing', valueString: valueStrings[index] })),
})

/** Offers the groups of firing alerts, because a notification is about a group. */
function usePreviewedGroup(): { group: object | undefined; picker: JSX.Element } {
  const groups = useData('groups', (signal) => listFiringGroups(signal, BUILT_IN_ALERTMANAGER, true)).value ?? []
  const [key, setKey] = useState('')
  const chosen = groups.find((one) => groupKey(one) === key)
  const options = groups.map((one) => ({ value: groupKey(one), text: groupName(one) }))
  const picker = (
    <>
      {groups.length > 0 && (
        <PickField
          label={t('alerting.alerts')}
          value={key}
          onValue={setKey}
          options={withEmptyOption(t('alerting.exampleAlert'), options)}
        />
      )}
      {!chosen && <p class="help">{t('alerting.exampleIsMadeUp')}</p>}
      {chosen && chosen.alerts.length > MAX_PREVIEWED && (
        <p class="help">{t('alerting.previewIsCut', MAX_PREVIEWED, chosen.alerts.length)}</p>
      )}
    </>
  )
  return { group: chosen && previewedGroup(chosen), picker }
}

function TemplateForm({
  config,
  files,
  first,
  onClose,
}: {
  config: Live<Config>
  files: LabelSet
  first: string
  onClose: () => void
}): JSX.Element {
  const [name, setName] = useState(first)
  const [typed, setText] = useState(files[first])
  const text = typed ?? exampleNamed(name.trim())
  const edit = templateEdit(first, { [name.trim()]: text })
  const warning = callersWarning(config, edit)
  const { group, picker } = usePreviewedGroup()
  const rendered = useDebouncedRequest({ text, group }, (requested, signal) =>
    renderTemplate(first || name.trim() || 'preview', requested.text, requested.group, signal),
  )
  return (
    <FormDialog
      title={first ? t('alerting.editNamed', first) : t('alerting.newTemplate')}
      save={() => editConfig(config, edit)}
      onClose={onClose}
    >
      <TextField required label={t('alerting.name')} value={name} onValue={setName} error={nameError(name, first, Object.keys(files))} />
      <TextAreaField label={t('alerting.template')} rows={8} value={text} onValue={setText} />
      <TemplateUsage name={name.trim()} text={text} />
      {warning && <StateWord state="warning" word={warning} />}
      <h3>{t('alerting.preview')}</h3>
      {picker}
      <RequestState to={rendered}>
        {({ results, errors }) => (
          <>
            {errors.map(({ message }, index) => (
              <p key={index} class="field-error" role="alert">
                <Glyph state="down" />
                {message}
              </p>
            ))}
            {results.map((one) => (
              <div key={one.name} class="field">
                <span class="label">{one.name}</span>
                {one.text.trim() ? <Code>{one.text}</Code> : <StateWord state="warning" word={t('alerting.templateEmpty')} />}
              </div>
            ))}
          </>
        )}
      </RequestState>
    </FormDialog>
  )
}
