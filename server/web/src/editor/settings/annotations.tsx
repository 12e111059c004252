import type { JSX } from 'preact'
import { SearchableSelect } from '../../queries/form/controls'
import { choice, code, colour, flag, numeric, multiSelect, text, under, type Setting } from '../../queries/form/setting'
import { SettingFields, type Editing as Edited } from '../../queries/form/settingfields'
import { SourcePicker } from '../../queries/sourcepicker'
import { refOf } from '../../queries/sources'
import { languageName } from '../../queries/sourcetypes'
import { msg, t } from '../../ui/i18n'
import { annotationListing, idOf, variablesAt } from '../document/dashboarddraft'
import { panelTitle } from '../document/names'
import { useEditing } from '../editing'
import { listAt, objectAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { AnnotationTest } from './annotationtest'
import { Entries } from './entries'
import { languageOfQuery } from '../../queries/languages'
import { QueryEditor } from '../../queries/queryeditor'

/** The data source that dashboards use to query the annotations stored on the server. */
const STORED = { type: 'grafana', uid: '-- Grafana --' }

const COMMON = [
  text('name', msg('edit.name')),
  colour('iconColor', msg('edit.colour'), { defaultValue: 'red' }),
  flag('enable', msg('edit.enabled'), { defaultValue: true }),
]
const STORED_SETTINGS = [
  choice('type', msg('edit.which'), { dashboard: msg('edit.ofDashboard'), tags: msg('edit.withTags') }),
  numeric('limit', msg('edit.limit'), { defaultValue: 100, bounds: [1, 2000] }),
  multiSelect('tags', msg('edit.tags'), { when: ['type', 'tags'] }),
  flag('matchAny', msg('edit.matchAny'), { when: ['type', 'tags'] }),
]
const LABEL_SETTINGS = [
  text('titleFormat', msg('edit.title'), { example: '{{job}}' }),
  text('textFormat', msg('edit.text'), { example: '{{instance}}' }),
  text('tagKeys', msg('edit.tagKeys'), { example: 'job,instance' }),
]
const DOCUMENT_SETTINGS = [
  text('timeField', msg('edit.timeField'), { example: '@timestamp' }),
  text('timeEndField', msg('edit.endField')),
  text('textField', msg('edit.textField'), { example: 'message' }),
  text('tagsField', msg('edit.tagsField'), { example: 'tags' }),
]

const isStored = (annotation: JsonObject): boolean =>
  Boolean(annotation['builtIn']) ||
  [STORED.uid, STORED.type].includes(textAt(annotation, 'datasource.uid') || textAt(annotation, 'datasource'))

/** Older annotations have their query at the top level, and newer ones in `target`. */
function querySettings(annotation: JsonObject, type: string): Setting[] {
  if (isStored(annotation))
    return annotation['tags'] && !valueAt(annotation, 'target.type') ? STORED_SETTINGS : under('target', STORED_SETTINGS)
  const query = (field: string, more: Partial<Setting>, older = field): Setting => {
    const isOlder = (field === 'expr' || typeof annotation[older] === 'string') && valueAt(annotation, ['target', field]) === undefined
    return code(isOlder ? older : `target.${field}`, msg('edit.query'), more)
  }
  const language = languageName(type)
  if (language === 'promql')
    return [query('expr', { language: 'promql' }), ...LABEL_SETTINGS, text('step', msg('edit.autoMin'), { defaultValue: '60s' })]
  if (language === 'logql') return [query('expr', { language: 'logql' }), ...LABEL_SETTINGS]
  if (language === 'influx') return [query('query', { example: 'SELECT title, text, tags FROM events WHERE $timeFilter' })]
  if (language === 'graphite')
    return [query('target', { example: 'deploys.*' }), multiSelect(annotation['tags'] ? 'tags' : 'target.tags', msg('edit.tags'))]
  if (language === 'sql' || language === 'chsql')
    return [query('rawSql', { language: 'sql', example: 'SELECT time, text, tags FROM events WHERE $__timeFilter(time)' }, 'rawQuery')]
  return language === 'lucene' ? [query('query', { example: 'kind:deploy' }), ...DOCUMENT_SETTINGS] : []
}

function AnnotationForm(edited: Edited): JSX.Element {
  const [{ value, onValue }, draft] = [edited, useEditing().draft.value]
  const settings = querySettings(value, refOf(value['datasource']).type)
  const panels = Object.keys(draft.elements).map((name) => ({ value: String(idOf(draft, name)), text: panelTitle(draft, name) }))
  const onPanels = (ids: string[]): void =>
    onValue(ids.length > 0 ? withValue(value, 'filter.ids', ids.map(Number)) : withValue(value, 'filter', undefined))
  return (
    <>
      <SettingFields settings={COMMON} {...edited} />
      {!value['builtIn'] && (
        <SourcePicker
          value={isStored(value) ? STORED : value['datasource']}
          more={[{ ...STORED, name: t('edit.storedHere') }]}
          variables={variablesAt(draft, [])}
          onChange={(datasource) =>
            onValue({ ...value, datasource, target: datasource.type === refOf(value['datasource']).type ? value['target'] : undefined })
          }
        />
      )}
      {settings.length > 0 ? (
        <SettingFields key={settings[0]?.language} settings={settings} {...edited} />
      ) : (
        <QueryEditor
          datasource={refOf(value['datasource'])}
          settings={languageOfQuery(value)?.annotation}
          query={objectAt(value, 'target')}
          onChange={(target, typedAt) => onValue({ ...value, target }, typedAt)}
        />
      )}
      {!isStored(value) && <AnnotationTest key={JSON.stringify(value)} annotation={value} />}
      <SearchableSelect
        multi
        label={t('edit.onPanels')}
        options={panels}
        selected={listAt(value, 'filter.ids').map((id) => textAt(id))}
        onSelect={onPanels}
      />
      {value['filter'] && <SettingFields settings={[flag('filter.exclude', msg('edit.exceptPanels'))]} {...edited} />}
    </>
  )
}

const create = (like?: JsonObject): JsonObject =>
  like
    ? { ...like, builtIn: undefined, name: t('edit.copyOf', textAt(like, 'name')) }
    : { name: t('edit.annotation'), enable: true, iconColor: 'red', datasource: STORED, target: { type: 'tags', tags: [], limit: 100 } }

export function AnnotationList(): JSX.Element {
  return (
    <Entries
      listing={annotationListing(useEditing().draft.value)}
      undoLabel={t('edit.editAnnotations')}
      add={t('edit.addAnnotation')}
      create={create}
      hint={(entry) => textAt(entry, 'target.expr') || textAt(entry, 'expr')}
    >
      {(entry) => <AnnotationForm {...entry} />}
    </Entries>
  )
}
