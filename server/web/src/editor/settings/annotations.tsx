import type { JSX } from 'preact'
import { SearchedField } from '../../queries/form/controls'
import { choice, code, colour, flag, numeric, several, text, under, type Setting } from '../../queries/form/setting'
import { ObjectField, SettingFields, type Editing as Edited } from '../../queries/form/settingfields'
import { SourcePicker } from '../../queries/sourcepicker'
import { refOf } from '../../queries/sources'
import { msg, t } from '../../ui/i18n'
import { annotationListing, idOf, variablesAt } from '../document/board'
import { panelTitle } from '../document/names'
import { useEditing } from '../editing'
import { listAt, objectAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { Entries } from './entries'

/** Under this name dashboards ask for the annotations that the server keeps. */
const STORED = { type: 'grafana', uid: '-- Grafana --' }

const COMMON = [
  text('name', msg('edit.name')),
  colour('iconColor', msg('edit.colour'), { usual: 'red' }),
  flag('enable', msg('edit.enabled'), { usual: true }),
]
const OF_STORED = [
  choice('type', msg('edit.which'), { dashboard: msg('edit.ofDashboard'), tags: msg('edit.withTags') }),
  numeric('limit', msg('edit.limit'), { usual: 100, bounds: [1, 2000] }),
  several('tags', msg('edit.tags'), { when: ['type', 'tags'] }),
  flag('matchAny', msg('edit.matchAny'), { when: ['type', 'tags'] }),
]
const OF_LABELS = [
  text('titleFormat', msg('edit.title'), { example: '{{job}}' }),
  text('textFormat', msg('edit.text'), { example: '{{instance}}' }),
  text('tagKeys', msg('edit.tagKeys'), { example: 'job,instance' }),
]
const OF_DOCUMENTS = [
  text('timeField', msg('edit.timeField'), { example: '@timestamp' }),
  text('timeEndField', msg('edit.endField')),
  text('textField', msg('edit.textField'), { example: 'message' }),
  text('tagsField', msg('edit.tagsField'), { example: 'tags' }),
]

const isStored = (annotation: JsonObject): boolean =>
  Boolean(annotation['builtIn']) ||
  [STORED.uid, STORED.type].includes(textAt(annotation, 'datasource.uid') || textAt(annotation, 'datasource'))

/** Older annotations have their query beside their name, newer ones in `target`. */
function querySettings(annotation: JsonObject, type: string): Setting[] {
  if (isStored(annotation)) return annotation['tags'] && !valueAt(annotation, 'target.type') ? OF_STORED : under('target', OF_STORED)
  const query = (member: string, more: Partial<Setting>, older = member): Setting => {
    const isOlder = (member === 'expr' || typeof annotation[older] === 'string') && valueAt(annotation, ['target', member]) === undefined
    return code(isOlder ? older : `target.${member}`, msg('edit.query'), more)
  }
  if (type === 'prometheus' || type === 'metrics-dashboard-self')
    return [query('expr', { language: 'promql' }), ...OF_LABELS, text('step', msg('edit.autoMin'), { usual: '60s' })]
  if (type === 'loki') return [query('expr', { language: 'logql' }), ...OF_LABELS]
  if (type === 'influxdb') return [query('query', { example: 'SELECT title, text, tags FROM events WHERE $timeFilter' })]
  if (type === 'graphite')
    return [query('target', { example: 'deploys.*' }), several(annotation['tags'] ? 'tags' : 'target.tags', msg('edit.tags'))]
  if (/postgres|mysql/.test(type))
    return [query('rawSql', { language: 'sql', example: 'SELECT time, text, tags FROM events WHERE $__timeFilter(time)' }, 'rawQuery')]
  return /elasticsearch|opensearch/.test(type) ? [query('query', { example: 'kind:deploy' }), ...OF_DOCUMENTS] : []
}

function AnnotationForm(edited: Edited): JSX.Element {
  const [{ value, onValue }, board] = [edited, useEditing().board.value]
  const settings = querySettings(value, refOf(value['datasource']).type)
  const panels = Object.keys(board.elements).map((name) => ({ value: String(idOf(board, name)), text: panelTitle(board, name) }))
  const onPanels = (ids: string[]): void =>
    onValue(ids.length > 0 ? withValue(value, 'filter.ids', ids.map(Number)) : withValue(value, 'filter', undefined))
  return (
    <>
      <SettingFields settings={COMMON} {...edited} />
      {!value['builtIn'] && (
        <SourcePicker
          value={isStored(value) ? STORED : value['datasource']}
          more={[{ ...STORED, name: t('edit.storedHere') }]}
          variables={variablesAt(board, [])}
          onChange={(datasource) =>
            onValue({ ...value, datasource, target: datasource.type === refOf(value['datasource']).type ? value['target'] : undefined })
          }
        />
      )}
      {settings.length > 0 ? (
        <SettingFields key={settings[0]?.language} settings={settings} {...edited} />
      ) : (
        <ObjectField value={objectAt(value, 'target')} onValue={(target, typedAt) => onValue({ ...value, target }, typedAt)} />
      )}
      <SearchedField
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

const make = (like?: JsonObject): JsonObject =>
  like
    ? { ...like, builtIn: undefined, name: t('edit.copyOf', textAt(like, 'name')) }
    : { name: t('edit.annotation'), enable: true, iconColor: 'red', datasource: STORED, target: { type: 'tags', tags: [], limit: 100 } }

export function AnnotationList(): JSX.Element {
  return (
    <Entries
      listing={annotationListing(useEditing().board.value)}
      act={t('edit.editAnnotations')}
      add={t('edit.addAnnotation')}
      make={make}
      hint={(entry) => textAt(entry, 'target.expr') || textAt(entry, 'expr')}
    >
      {(entry) => <AnnotationForm {...entry} />}
    </Entries>
  )
}
