// All panel types with their options.
import {
  AS_BOOLEAN_MAP,
  choice,
  code,
  flag,
  isVisible,
  labelledOptions,
  multiSelect,
  numeric,
  onlyWhen,
  text,
  type Setting,
} from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { textAt, valueAt, withValue, type JsonObject } from '../../json'
import { CHARTS } from './charts'
import { sectionsIn, unsupported, type Declaration, type Section } from './declaration'
import { SCENES } from './scenes'
import { notInImages, ON, options, PANEL, PANEL_LINKS, REPEAT, section } from './standard'
import { TABLE } from './table'
import { TIME_GRIDS } from './timegrids'
import { VALUE_PANELS } from './valuepanels'

const display = (...settings: Setting[]): Declaration => [section(msg('option.display'), options(...settings))]
const listDisplay = (...settings: Setting[]): Declaration => display(...notInImages(settings))
const maxSetting = (path: string): Setting => numeric(path, msg('query.limit'), { bounds: [1, 1000], help: msg('optionHelp.limit') })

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
  help: msg('optionHelp.tags'),
})

const WITHOUT_QUERIES: Record<string, Declaration> = {
  text: display(
    choice(
      'mode',
      msg('option.mode'),
      { markdown: msg('option.markdown'), html: msg('option.html'), code: msg('option.code') },
      { otherValues: 'text', help: msg('optionHelp.contentMode') },
    ),
    code('content', msg('option.content'), { help: msg('optionHelp.content') }),
  ).concat(unsupported('', 'code.language=plaintext code.showLineNumbers=false code.showMiniMap=false renderMode=once')),
  dashlist: listDisplay(
    flag('showStarred', msg('explore.starred'), { ...ON, help: msg('optionHelp.showStarred') }),
    flag('showRecentlyViewed', msg('option.recentlyViewed'), { help: msg('optionHelp.showStarred') }),
    flag('showSearch', msg('explore.search'), { help: msg('optionHelp.showSearch') }),
    ...onlyWhen(
      ['showSearch', true],
      [
        text('query', msg('query.name'), { help: msg('optionHelp.query') }),
        multiSelect('tags', msg('option.tags'), { help: msg('optionHelp.tags') }),
        text('folderUID', msg('option.uidOfFolder'), { help: msg('optionHelp.folderUID') }),
      ],
    ),
    maxSetting('maxItems'),
    flag('showHeadings', msg('option.headings'), { ...ON, help: msg('optionHelp.showHeadings') }),
    flag('keepTime', msg('option.keepTimeRange'), { help: msg('optionHelp.keepTime') }),
    flag('includeVars', msg('option.keepVariables'), { help: msg('optionHelp.keepTime') }),
  ).concat(unsupported('', 'folderId showFolderNames=true')),
  alertlist: listDisplay(
    choice('viewMode', msg('option.mode'), { list: msg('option.list'), stat: msg('query.count') }, { help: msg('optionHelp.viewMode') }),
    STATES,
    text('alertName', msg('query.name'), { help: msg('optionHelp.query') }),
    text('alertInstanceLabelFilter', msg('query.labels'), { example: '{team="core"}', help: msg('optionHelp.tags') }),
    text('folder.uid', msg('option.uidOfFolder'), { help: msg('optionHelp.folderUID') }),
    maxSetting('maxItems'),
    choice(
      'sortOrder',
      msg('query.order'),
      [
        [1, msg('query.ascending')],
        [2, msg('query.descending')],
        [3, msg('option.importance')],
        [4, msg('query.oldestFirst')],
        [5, msg('query.newestFirst')],
      ],
      { help: msg('optionHelp.sortOrder') },
    ),
    choice(
      'groupMode',
      msg('query.groupBy'),
      { default: msg('option.rule'), custom: msg('query.labels') },
      { help: msg('optionHelp.groupMode') },
    ),
    multiSelect('groupBy', msg('option.groupingLabels'), { when: ['groupMode', 'custom'], help: msg('optionHelp.groupMode') }),
    flag('dashboardAlerts', msg('option.ofThisDashboard'), { help: msg('optionHelp.dashboardAlerts') }),
  ),
  annolist: listDisplay(
    multiSelect('tags', msg('option.tags'), { help: msg('optionHelp.tags') }),
    maxSetting('limit'),
    flag('onlyFromThisDashboard', msg('option.ofThisDashboard'), { help: msg('optionHelp.dashboardAlerts') }),
    flag('onlyInTimeRange', msg('option.onlyInTimeRange'), { help: msg('optionHelp.onlyInTimeRange') }),
  ).concat(unsupported('', 'navigateAfter=10m navigateBefore=10m navigateToPanel=true showTags=true showTime=true showUser=true')),
}

const LOGS = display(
  flag('showTime', msg('option.time'), { help: msg('optionHelp.showTime') }),
  flag('showLabels', msg('query.labels'), { help: msg('optionHelp.showTime') }),
  flag('showCommonLabels', msg('option.commonLabels'), { help: msg('optionHelp.showTime') }),
  choice(
    'dedupStrategy',
    msg('option.deduplication'),
    { none: msg('query.none'), exact: msg('option.exact'), numbers: msg('option.numbers'), signature: msg('option.signature') },
    { help: msg('help.dedup') },
  ),
  flag('wrapLogMessage', msg('explore.wrapLines'), { notInImages: true, help: msg('optionHelp.dynamicHeight') }),
  choice(
    'sortOrder',
    msg('query.order'),
    { Descending: msg('query.newestFirst'), Ascending: msg('query.oldestFirst') },
    { help: msg('optionHelp.sortOrder') },
  ),
  flag('prettifyLogMessage', msg('option.indentJson'), {
    notInImages: true,
    ...ON,
    when: ['wrapLogMessage', true],
    help: msg('optionHelp.prettifyLogMessage'),
  }),
  flag('showLevel', msg('option.showLevel'), { notInImages: true, ...ON, help: msg('optionHelp.showTime') }),
  flag('syntaxHighlighting', msg('option.highlighting'), { notInImages: true, ...ON, help: msg('optionHelp.syntaxHighlighting') }),
  choice(
    'fontSize',
    msg('option.textSize'),
    { small: msg('option.small'), default: msg('option.medium') },
    { help: msg('optionHelp.fontSize') },
  ),
  flag('enableLogDetails', msg('option.logDetails'), { notInImages: true, ...ON, help: msg('optionHelp.enableLogDetails') }),
  choice(
    'detailsMode',
    msg('option.detailsPlacement'),
    { inline: msg('option.bottom'), sidebar: msg('option.right') },
    { notInImages: true, when: ['enableLogDetails', undefined, true], help: msg('optionHelp.detailsMode') },
  ),
  flag('showControls', msg('option.showControls'), { notInImages: true, help: msg('optionHelp.showControls') }),
  flag('allowDownload', msg('option.allowDownload'), {
    notInImages: true,
    when: ['showControls', true],
    help: msg('optionHelp.allowDownload'),
  }),
).concat(
  unsupported(
    '',
    'controlsStorageKey displayedFields enableInfiniteScrolling=false grammar noInteractions=false showFieldSelector=false',
    'showLogAttributes=false showLogContextToggle=false timestampResolution=ms unwrappedColumns=false',
  ),
)

export const DECLARATIONS = { ...CHARTS, ...TIME_GRIDS, ...VALUE_PANELS, table: TABLE, logs: LOGS, ...SCENES, ...WITHOUT_QUERIES }
export const KINDS = new Map(Object.entries(DECLARATIONS).map(([type, declaration]) => [type, sectionsIn(declaration)]))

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
