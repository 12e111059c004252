import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Frame } from '../../api/queries'
import { dateTimeText } from '../../dashboards/time/zone'
import { PanelBody } from '../../panels/body'
import { usePanels } from '../../panels/environment'
import { MoveButtons, RemoveButton, useRows, type Rows } from '../../queries/form/rows'
import { under } from '../../queries/form/setting'
import { ObjectField, SettingFields, type Editing } from '../../queries/form/settingfields'
import { Suggestions } from '../../queries/form/suggestions'
import { fieldName, tableOf } from '../../queries/frameviews'
import { Button } from '../../ui/button'
import { Choice } from '../../ui/choice'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { objectsAt, textAt, withValue, type JsonObject } from '../json'
import { namesIn, suggestFromNames } from './datanames'
import { queryFilter } from './options/standard'
import { TRANSFORMATIONS, type Transformation } from './options/transformations'
import codeIcon from 'icon:code'
import eyeIcon from 'icon:eye'
import plusIcon from 'icon:plus'
import tableIcon from 'icon:table-2'

const MAX_FRAMES = 200

function StageTable({ title, frames = [] }: { title: string; frames: Frame[] | undefined }): JSX.Element {
  const [chosen, setChosen] = useState('0')
  const frame = frames[Number(chosen)] ?? frames[0]
  const zone = usePanels().zone.value
  const table = useMemo(() => frame && tableOf(frame, (time) => dateTimeText(time, zone)), [frame, zone])
  const names = frames
    .slice(0, MAX_FRAMES)
    .map(({ schema }, at) => ({
      value: String(at),
      text: `${at + 1}/${frames.length}: ${schema.fields.slice(0, 4).map(fieldName).join(', ')}`,
    }))
  return (
    <div class="step-list" role="group" aria-label={title}>
      {frames.length > 1 ? <SelectField label={title} value={chosen} options={names} onValue={setChosen} /> : <b>{title}</b>}
      <div class="stage-table" data-density="compact">
        {table ? (
          <PanelBody view={{ type: 'table', state: 'done', title, table }} title={title} panelKey={title} tabular={false} />
        ) : (
          t('panel.noData')
        )}
      </div>
    </div>
  )
}

const BeforeAndAfter = ({ before, after }: Pick<CardProps, 'before' | 'after'>): JSX.Element => (
  <>
    <div class="stage-tables">
      <StageTable title={t('option.before')} frames={before} />
      <StageTable title={t('option.after')} frames={after} />
    </div>
    <span class="help">{t('option.firstRows')}</span>
  </>
)

const INPUT = queryFilter('filter')

const knownOf = (step: JsonObject): Transformation | undefined =>
  TRANSFORMATIONS.get(step['id'] === 'seriesToColumns' ? 'joinByField' : textAt(step, 'id'))

type CardProps = Editing & { before: Frame[] | undefined; after: Frame[] | undefined; rows: Rows<JsonObject>; at: number }

function TransformationCard({ value: step, onValue, before, after, rows, at }: CardProps): JSX.Element {
  const [showsData, setShowsData] = useState(false)
  const [isJson, setJson] = useState(false)
  const known = knownOf(step)
  const name = known ? t(known.title) : textAt(step, 'id')
  const names = useMemo(() => namesIn(before), [before])
  const suggest = useMemo(() => suggestFromNames(names), [names])
  const form = typeof known?.form === 'function' ? known.form(names) : (known?.form ?? [])
  return (
    <div class="card listed" role="group" aria-label={name}>
      <div class="step-head">
        <b class="grow">
          {at + 1}. {name} {step['disabled'] === true && <span class="badge">{t('explore.off')}</span>}
        </b>
        <Button
          kind="ghost"
          small
          icon={tableIcon}
          label={t('option.beforeAndAfter')}
          aria-pressed={showsData}
          onClick={() => setShowsData(!showsData)}
        />
        <Button
          kind="ghost"
          small
          icon={eyeIcon}
          name={t('option.switchOff', name)}
          aria-pressed={Boolean(step['disabled'])}
          onClick={() => onValue(withValue(step, 'disabled', step['disabled'] ? undefined : true))}
        />
        {known && (
          <Button
            kind="ghost"
            small
            icon={codeIcon}
            name={t('query.inspect', name)}
            aria-pressed={isJson}
            onClick={() => setJson(!isJson)}
          />
        )}
        <MoveButtons rows={rows} at={at} name={name} />
        <RemoveButton rows={rows} at={at} name={name} />
      </div>
      <div class="step-body">
        {known && <p class="help">{t(known.help)}</p>}
        <Suggestions.Provider value={suggest}>
          <SettingFields
            settings={[...under('options', form), ...(names.queries.length > 1 || step['filter'] ? [INPUT] : [])]}
            value={step}
            onValue={onValue}
          />
        </Suggestions.Provider>
        {(isJson || !known) && <ObjectField value={step} onValue={onValue} />}
        {showsData && <BeforeAndAfter before={before} after={after} />}
      </div>
    </div>
  )
}

export function TransformationList({ value: panel, onValue, stages }: Editing & { stages: Frame[][] }): JSX.Element {
  const steps = objectsAt(panel, 'transformations')
  const change = (transformations: JsonObject[], typedAt?: string): void => onValue({ ...panel, transformations }, typedAt)
  const rows = useRows(steps, change)
  const label = t('option.addTransformation')
  return (
    <div ref={rows.box} class="step-list">
      {steps.length === 0 && <p class="soft">{t('option.transformationsAbout')}</p>}
      {steps.map((step, at) => (
        <TransformationCard
          key={`${at} ${textAt(step, 'id')}`}
          value={step}
          before={stages[at]}
          after={stages[at + 1]}
          rows={rows}
          at={at}
          onValue={(next, typedAt) => change(steps.with(at, next), typedAt && `transformations.${at}.${typedAt}`)}
        />
      ))}
      <Choice
        label={label}
        selected={[]}
        options={[...TRANSFORMATIONS].map(([value, { title, help }]) => ({ value, text: t(title), hint: t(help) }))}
        onSelect={([id = '']) => rows.add({ id, options: TRANSFORMATIONS.get(id)?.initial })}
        trigger={(button) => <Button {...button} class="adds" icon={plusIcon} label={label} />}
      />
    </div>
  )
}
