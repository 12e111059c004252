// All panel types with their options.
import {
  AS_BOOLEAN_MAP,
  choice,
  code,
  flag,
  isVisible,
  numeric,
  onlyWhen,
  multiSelect,
  text,
  labelledOptions,
  type Setting,
} from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { textAt, valueAt, withValue, type JsonObject } from '../../json'
import { CHARTS } from './charts'
import { VALUE_PANELS } from './valuepanels'
import { SCENES } from './scenes'
import { ON, options, PANEL, PANEL_LINKS, REPEAT, section, type Section } from './standard'

const display = (...settings: Setting[]): Section[] => [section(msg('option.display'), options(...settings))]
const maxSetting = (path: string): Setting => numeric(path, msg('query.limit'), { bounds: [1, 1000] })

const STATES = multiSelect('stateFilter', msg('option.states'), {
  options: labelledOptions({
    firing: msg('option.firing'),
    pending: msg('option.pending'),
    error: msg('option.error'),
    noData: msg('option.noData'),
    normal: msg('option.normal'),
  }),
  defaultValue: ['firing', 'pending', 'error'],
  shape: AS_BOOLEAN_MAP,
})

const WITHOUT_QUERIES: Record<string, Section[]> = {
  text: display(
    choice('mode', msg('option.mode'), { markdown: msg('option.markdown'), html: msg('option.html'), code: msg('option.code') }),
    code('content', msg('option.content')),
  ),
  dashlist: display(
    flag('showStarred', msg('explore.starred'), ON),
    flag('showRecentlyViewed', msg('option.recentlyViewed')),
    flag('showSearch', msg('explore.search')),
    ...onlyWhen(
      ['showSearch', true],
      [text('query', msg('query.name')), multiSelect('tags', msg('option.tags')), text('folderUID', msg('option.uidOfFolder'))],
    ),
    maxSetting('maxItems'),
    flag('showHeadings', msg('option.headings'), ON),
    flag('keepTime', msg('option.keepTimeRange')),
    flag('includeVars', msg('option.keepVariables')),
  ),
  alertlist: display(
    choice('viewMode', msg('option.mode'), { list: msg('option.list'), stat: msg('query.count') }),
    STATES,
    text('alertName', msg('query.name')),
    text('alertInstanceLabelFilter', msg('query.labels'), { example: '{team="core"}' }),
    text('folder.uid', msg('option.uidOfFolder')),
    maxSetting('maxItems'),
    choice('sortOrder', msg('query.order'), [
      [1, msg('query.ascending')],
      [2, msg('query.descending')],
      [3, msg('option.importance')],
      [4, msg('query.oldestFirst')],
      [5, msg('query.newestFirst')],
    ]),
    choice('groupMode', msg('query.groupBy'), { default: msg('option.rule'), custom: msg('query.labels') }),
    multiSelect('groupBy', msg('option.groupingLabels'), { when: ['groupMode', 'custom'] }),
    flag('dashboardAlerts', msg('option.ofThisDashboard')),
  ),
  annolist: display(
    multiSelect('tags', msg('option.tags')),
    maxSetting('limit'),
    flag('onlyFromThisDashboard', msg('option.ofThisDashboard')),
    flag('onlyInTimeRange', msg('option.onlyInTimeRange')),
  ),
}

const LOGS = display(
  flag('showTime', msg('option.time')),
  flag('showLabels', msg('query.labels')),
  flag('showCommonLabels', msg('option.commonLabels')),
  choice(
    'dedupStrategy',
    msg('option.deduplication'),
    { none: msg('query.none'), exact: msg('option.exact'), numbers: msg('option.numbers'), signature: msg('option.signature') },
    { help: msg('help.dedup') },
  ),
  flag('wrapLogMessage', msg('explore.wrapLines')),
  choice('sortOrder', msg('query.order'), { Descending: msg('query.newestFirst'), Ascending: msg('query.oldestFirst') }),
)

export const KINDS = new Map(Object.entries({ ...CHARTS, ...VALUE_PANELS, logs: LOGS, ...SCENES, ...WITHOUT_QUERIES }))

export const hasQueries = (kind: string): boolean => !Object.hasOwn(WITHOUT_QUERIES, kind)
export const sectionsOf = (kind: string): Section[] => [PANEL, ...(KINDS.get(kind) ?? []), PANEL_LINKS, REPEAT]
export const settingsOf = (kind: string): Setting[] => (KINDS.get(kind) ?? []).flatMap((part) => part.settings)

/** Keeps the options so that switching back restores them, except those that the new type would misinterpret. */
export function withKind(panel: JsonObject, type: string): JsonObject {
  const before = settingsOf(textAt(panel, 'type'))
  const clashes = (setting: Setting): boolean =>
    setting.kind === 'choice' &&
    !before.some((one) => one.path === setting.path && one.options === setting.options) &&
    isVisible(setting, panel) &&
    !setting.options?.some(([value]) => value === valueAt(panel, setting.path))
  return settingsOf(type)
    .filter(clashes)
    .reduce<JsonObject>((next, { path }) => withValue(next, path, undefined), { ...panel, type })
}
