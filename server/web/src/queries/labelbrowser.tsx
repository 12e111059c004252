import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ok } from '../api/result'
import { listAt, textAt, valueAt } from '../editor/json'
import { Button } from '../ui/button'
import { Dialog } from '../ui/dialog'
import { errorSentence } from '../ui/errors'
import { TextField } from '../ui/field'
import { countText } from '../ui/format'
import { t } from '../ui/i18n'
import { useData } from '../ui/usedata'
import { fetchLabels, METRIC, metricMetadata, selectorOf } from './labels'
import type { Source } from './sources'
import { languageName } from './sourcetypes'

const MAX_LISTED = 500

type ColumnProps = {
  title: string
  source: Source
  label?: string
  within: string
  multiple?: boolean
  chosen: string[]
  onChosen: (names: string[]) => void
}

function NameColumn({ title, source, label, within, multiple, chosen, onChosen }: ColumnProps): JSX.Element {
  const [search, setSearch] = useState('')
  const names = useData(`${label} ${within}`, () => fetchLabels(source, label, within))
  const words = search.toLowerCase().split(/\s+/)
  const found = (names.value ?? []).filter((name) => words.every((word) => name.toLowerCase().includes(word)))
  const listed = [...new Set([...found.slice(0, MAX_LISTED), ...chosen])]
  return (
    <div class="step-list" aria-busy={names.loading}>
      <TextField
        label={title}
        placeholder={t('choice.search')}
        value={search}
        onValue={setSearch}
        autocomplete="off"
        error={names.error && errorSentence(names.error)}
      />
      <select
        class="input mono"
        size={10}
        multiple={multiple}
        aria-label={title}
        onChange={(event) => onChosen([...event.currentTarget.selectedOptions].map((one) => one.value))}
      >
        {listed.map((name) => (
          <option key={name} value={name} title={name} selected={chosen.includes(name)}>
            {name}
          </option>
        ))}
      </select>
      <span class="help">
        {names.value && t('query.listed', countText(Math.min(found.length, MAX_LISTED)), countText(names.value.length))}
      </span>
    </div>
  )
}

/** The label browser. Each selection filters the other lists. */
export function LabelBrowser({
  title,
  source,
  onUse,
  onClose,
}: {
  title: string
  source: Source
  onUse: (query: string) => void
  onClose: () => void
}): JSX.Element {
  const [chosen, setChosen] = useState<Record<string, string[]>>({})
  const [label, setLabel] = useState('')
  const metadata = useData(source.uid, async () => ok(await metricMetadata(source))).value
  const about = valueAt(metadata, [chosen[METRIC]?.[0] ?? '', 0])
  const selector = selectorOf(chosen)
  const valuesOf = (name: string): Omit<ColumnProps, 'title'> => ({
    source,
    label: name,
    within: selectorOf({ ...chosen, [name]: [] }),
    chosen: listAt(chosen, [name]).map(String),
    onChosen: (values) => setChosen({ ...chosen, [name]: values }),
  })
  const disabledReason = selector ? undefined : t('query.chooseFirst')
  const buttons = (
    <>
      <Button kind="ghost" label={t('query.clear')} onClick={() => setChosen({})} />
      <Button label={t('query.close')} onClick={onClose} />
      <Button
        label={t('query.useAsRate')}
        disabledReason={disabledReason}
        onClick={() => onUse(`rate(${selector}[${languageName(source.type) === 'logql' ? '$__auto' : '$__rate_interval'}])`)}
      />
      <Button kind="primary" label={t('query.use')} disabledReason={disabledReason} onClick={() => onUse(selector)} />
    </>
  )
  return (
    <Dialog wide title={title} onClose={onClose} buttons={buttons}>
      <div class="label-browser">
        {languageName(source.type) !== 'logql' && <NameColumn title={t('query.metrics')} {...valuesOf(METRIC)} />}
        <NameColumn
          title={t('query.labels')}
          source={source}
          within={selector}
          chosen={label ? [label] : []}
          onChosen={([name = '']) => setLabel(name)}
        />
        {label ? <NameColumn key={label} multiple title={t('query.valuesOf', label)} {...valuesOf(label)} /> : <span />}
      </div>
      {about && (
        <p class="soft">
          <span class="badge">{textAt(about, 'type')}</span> {textAt(about, 'help')}
        </p>
      )}
      <output class="query-text mono">{selector || disabledReason}</output>
    </Dialog>
  )
}
