// The transformation forms. `initial` holds the initial options of a new transformation.
import {
  choice,
  flag,
  list,
  numeric,
  onlyWhen,
  multiSelect,
  text,
  under,
  verbatim,
  type SettingOption,
  type Setting,
} from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { objectAt, objectsAt, valueAt, type Json, type JsonObject } from '../../json'
import { HISTOGRAM } from './charts'
import { BUCKETS } from './timegrids'
import { FIELD_TYPES, MATCHER } from './matcher'
import { GAZETTEER, LOCATION } from './scenes'
import { CALCULATIONS, SUGGEST_FIELDS, ON } from './standard'

/** The names that occur in a transformation's input. */
export type DataNames = { fields: string[]; labels: string[]; queries: string[] }
export type Transformation = { title: PlainId; help: PlainId; form: Setting[] | ((names: DataNames) => Setting[]); initial: JsonObject }

const step = (title: PlainId, help: PlainId, form: Transformation['form'] = [], initial: JsonObject = {}): Transformation => ({
  title,
  help,
  form,
  initial,
})
const field = (path: string, label: PlainId = msg('query.field')): Setting => text(path, label, SUGGEST_FIELDS)
const calculations = (path: string): Setting => multiSelect(path, msg('option.calculations'), { options: CALCULATIONS })
const SUGGEST_LABELS = { topic: 'labels' }

/** Edits an object keyed by name, with one row per name. Names missing from the current data are kept. */
const byName = (path: string, label: PlainId, names: string[], items: Setting[], base: JsonObject = {}): Setting =>
  list(path, label, items, {
    shape: {
      read: (stored) => [...new Set([...names, ...Object.keys(objectAt(stored))])].map((name) => ({ ...objectAt(stored, [name]), name })),
      write: (rows) =>
        Object.fromEntries(
          objectsAt(rows).flatMap(({ name, ...own }) => (Object.keys(own).length > 0 ? [[name, { ...base, ...own }]] : [])),
        ),
    },
  })

function organize({ fields }: DataNames): Setting[] {
  const read = (stored: Json | undefined): Json => {
    const place = (name: string): number => Number(valueAt(stored, ['indexByName', name]) ?? Number.MAX_SAFE_INTEGER)
    return fields
      .toSorted((a, b) => place(a) - place(b))
      .map((name) => ({ name, rename: valueAt(stored, ['renameByName', name]), exclude: valueAt(stored, ['excludeByName', name]) }))
  }
  const write = (rows: Json | undefined, stored: Json | undefined): Json => {
    const merged = (fieldName: string, of: (row: JsonObject, at: number) => Json | undefined): JsonObject => ({
      [fieldName]: { ...objectAt(stored, fieldName), ...Object.fromEntries(objectsAt(rows).map((row, at) => [row['name'], of(row, at)])) },
    })
    return {
      ...objectAt(stored),
      ...merged('indexByName', (_, at) => at),
      ...merged('renameByName', (row) => row['rename']),
      ...merged('excludeByName', (row) => row['exclude']),
    }
  }
  return [
    list('', msg('query.fields'), [text('rename', msg('option.renameTo')), flag('exclude', msg('query.hide'))], {
      order: 'manual',
      shape: { read, write },
    }),
  ]
}

const grouping = ({ fields }: DataNames): Setting[] => [
  byName(
    'fields',
    msg('query.fields'),
    fields,
    [
      choice('operation', msg('option.useAs'), {
        '': msg('option.ignored'),
        groupby: msg('query.groupBy'),
        aggregate: msg('option.calculation'),
      }),
      { ...calculations('aggregations'), when: ['operation', 'aggregate'] },
    ],
    { aggregations: [] },
  ),
]

const operand = (path: string, label: PlainId): Setting =>
  text(path, label, {
    ...SUGGEST_FIELDS,
    shape: { read: (stored) => valueAt(stored, 'matcher.options') ?? valueAt(stored, 'fixed') ?? stored, write: (shown) => shown },
  })
const running = (path: string, defaultValue: string): Setting[] =>
  under(path, [
    field('field'),
    choice(
      'reducer',
      msg('option.calculation'),
      { mean: msg('option.mean'), sum: msg('option.total'), stdDev: msg('option.standardDeviation'), variance: msg('option.variance') },
      { defaultValue },
    ),
  ])

const CALCULATE = [
  choice('mode', msg('option.mode'), {
    reduceRow: msg('option.reduceEachRow'),
    binary: msg('option.twoOperands'),
    unary: msg('query.function'),
    cumulativeFunctions: msg('option.cumulative'),
    windowFunctions: msg('option.movingWindow'),
    index: msg('option.rowNumber'),
  }),
  ...onlyWhen(
    ['mode', undefined, 'reduceRow'],
    [
      multiSelect('reduce.include', msg('query.fields'), SUGGEST_FIELDS),
      choice('reduce.reducer', msg('option.calculation'), CALCULATIONS, { defaultValue: 'sum' }),
    ],
  ),
  ...onlyWhen(
    ['mode', 'binary'],
    [
      operand('binary.left', msg('option.leftOperand')),
      choice('binary.operator', msg('query.operator'), verbatim('+ - * /')),
      operand('binary.right', msg('option.rightOperand')),
    ],
  ),
  ...onlyWhen(
    ['mode', 'unary'],
    [choice('unary.operator', msg('query.function'), verbatim('abs exp ln floor ceil round percent')), field('unary.fieldName')],
  ),
  ...onlyWhen(['mode', 'cumulativeFunctions'], running('cumulative', 'sum')),
  ...onlyWhen(
    ['mode', 'windowFunctions'],
    [
      ...running('window', 'mean'),
      numeric('window.windowSize', msg('option.size'), { defaultValue: 0.1 }),
      choice('window.windowSizeMode', msg('option.sizeIn'), { percentage: msg('option.shareOfAll'), fixed: msg('option.rows') }),
      choice('window.windowAlignment', msg('option.alignment'), { trailing: msg('option.trailing'), centered: msg('option.centre') }),
    ],
  ),
  text('alias', msg('query.alias')),
  flag('replaceFields', msg('option.replaceAllFields')),
]

const WITH_VALUE = {
  greater: msg('alerting.above'),
  greaterOrEqual: msg('alerting.atLeast'),
  lower: msg('alerting.below'),
  lowerOrEqual: msg('alerting.atMost'),
  equal: msg('alerting.equals'),
  notEqual: msg('alerting.differs'),
  substring: msg('option.contains'),
  notSubstring: msg('option.doesNotContain'),
  regex: msg('option.matches'),
}
const newCondition = (): Json => ({ config: { id: 'greater', options: {} } })
const BY_VALUE = [
  choice('type', msg('option.rows'), { include: msg('option.include'), exclude: msg('option.exclude') }),
  choice('match', msg('option.thatMeet'), { any: msg('option.anyCondition'), all: msg('option.allConditions') }),
  list(
    'filters',
    msg('query.conditions'),
    [
      field('fieldName'),
      ...under('config', [
        choice('id', msg('query.condition'), {
          ...WITH_VALUE,
          between: msg('alerting.inRange'),
          isNull: msg('option.isNull'),
          isNotNull: msg('option.isNotNull'),
        }),
        text('options.value', msg('query.value'), { when: ['id', ...Object.keys(WITH_VALUE)] }),
        ...onlyWhen(['id', 'between', 'range'], [text('options.from', msg('option.from')), text('options.to', msg('option.to'))]),
      ]),
    ],
    { add: [msg('alerting.addCondition'), newCondition] },
  ),
]

const roles = (own: Record<string, PlainId>): Setting =>
  list(
    'mappings',
    msg('query.fields'),
    [
      field('fieldName'),
      choice('handlerKey', msg('option.useAs'), {
        max: msg('query.max'),
        min: msg('query.min'),
        unit: msg('option.unit'),
        decimals: msg('option.decimals'),
        color: msg('option.colour'),
        threshold1: msg('alerting.threshold'),
        ...own,
        __ignore: msg('option.ignored'),
      }),
    ],
    { add: [msg('query.addField'), () => ({ handlerKey: 'max' })] },
  )

export const TRANSFORMATIONS = new Map(
  Object.entries({
    organize: step(msg('option.organizeFields'), msg('transformation.organize'), organize),
    calculateField: step(msg('option.addFieldFrom'), msg('transformation.calculateField'), CALCULATE),
    filterFieldsByName: step(msg('option.filterFieldsBy'), msg('transformation.filterFieldsByName'), [
      multiSelect('include.names', msg('option.include'), SUGGEST_FIELDS),
      text('include.pattern', msg('option.pattern')),
      multiSelect('exclude.names', msg('option.exclude'), SUGGEST_FIELDS),
    ]),
    filterByValue: step(msg('option.filterRowsBy'), msg('transformation.filterByValue'), BY_VALUE, {
      type: 'include',
      match: 'any',
      filters: [newCondition()],
    }),
    filterByRefId: step(msg('option.filterByQuery'), msg('transformation.filterByRefId'), [
      text('include', msg('option.include'), { topic: 'queries', example: 'A|B' }),
    ]),
    reduce: step(
      msg('option.reduce'),
      msg('transformation.reduce'),
      [
        choice('mode', msg('option.mode'), { seriesToRows: msg('option.seriesToRows'), reduceFields: msg('option.reduceFields') }),
        calculations('reducers'),
        flag('labelsToFields', msg('option.labelsToFields'), { when: ['mode', undefined, 'seriesToRows'] }),
        flag('includeTimeField', msg('option.keepTime'), { when: ['mode', 'reduceFields'] }),
      ],
      { reducers: ['max'] },
    ),
    merge: step(msg('option.mergeSeriesAnd'), msg('transformation.merge')),
    joinByField: step(msg('option.joinByField'), msg('transformation.joinByField'), [
      field('byField'),
      choice('mode', msg('option.mode'), {
        outer: msg('option.outerOfTime'),
        outerTabular: msg('option.outerOfTables'),
        inner: msg('option.inner'),
      }),
    ]),
    joinByLabels: step(msg('option.joinByLabels'), msg('transformation.joinByLabels'), [
      text('value', msg('option.labelThatNames'), SUGGEST_LABELS),
      multiSelect('join', msg('query.labels'), SUGGEST_LABELS),
    ]),
    groupBy: step(msg('query.groupBy'), msg('transformation.groupBy'), grouping),
    groupToNestedTable: step(msg('option.groupToNested'), msg('transformation.groupToNestedTable'), grouping),
    sortBy: step(
      msg('option.sortBy'),
      msg('transformation.sortBy'),
      [
        list('sort', msg('query.fields'), [field('field'), flag('desc', msg('query.descending'))], {
          add: [msg('query.addField'), () => ({})],
        }),
      ],
      { sort: [{}] },
    ),
    limit: step(msg('query.limit'), msg('transformation.limit'), [text('limitField', msg('option.rows'), { defaultValue: '10' })]),
    renameByRegex: step(
      msg('option.renameByPattern'),
      msg('transformation.renameByRegex'),
      [text('regex', msg('option.pattern')), text('renamePattern', msg('option.renameTo'))],
      { regex: '(.*)', renamePattern: '$1' },
    ),
    labelsToFields: step(msg('option.labelsToFields'), msg('transformation.labelsToFields'), [
      choice('mode', msg('option.mode'), { columns: msg('query.columns'), rows: msg('option.rows') }),
      multiSelect('keepLabels', msg('query.labels'), SUGGEST_LABELS),
      text('valueLabel', msg('option.labelThatNames'), SUGGEST_LABELS),
    ]),
    seriesToRows: step(msg('option.seriesToRows'), msg('transformation.seriesToRows')),
    convertFieldType: step(
      msg('option.convertFieldType'),
      msg('transformation.convertFieldType'),
      [
        list(
          'conversions',
          msg('query.fields'),
          [
            field('targetField'),
            choice('destinationType', msg('query.type'), FIELD_TYPES),
            text('dateFormat', msg('query.format'), { example: 'YYYY-MM-DD', when: ['destinationType', 'time', 'string'] }),
          ],
          { add: [msg('query.addField'), () => ({ destinationType: 'number' })] },
        ),
      ],
      { conversions: [{ destinationType: 'number' }] },
    ),
    extractFields: step(msg('option.extractFields'), msg('transformation.extractFields'), [
      field('source'),
      choice('format', msg('query.format'), {
        auto: msg('option.auto'),
        json: msg('option.asJson'),
        kvp: msg('option.keysAndValues'),
        regexp: msg('option.regularExpression'),
      }),
      text('regExp', msg('option.pattern'), { example: '/(?<code>\\d+)/', when: ['format', 'regexp'] }),
      list('jsonPaths', msg('query.fields'), [text('path', msg('option.path')), text('alias', msg('query.alias'))], {
        add: [msg('query.addField'), () => ({ path: '' })],
        when: ['format', 'json'],
      }),
      flag('replace', msg('option.replaceAllFields')),
      flag('keepTime', msg('option.keepTime'), { when: ['replace', true] }),
    ]),
    formatTime: step(
      msg('option.formatTime'),
      msg('transformation.formatTime'),
      [field('timeField'), text('outputFormat', msg('query.format')), text('timezone', msg('time.zone'))],
      { outputFormat: 'YYYY-MM-DD HH:mm' },
    ),
    formatString: step(msg('option.formatText'), msg('transformation.formatString'), [
      field('stringField'),
      choice('outputFormat', msg('query.format'), [
        ...'Upper Lower Sentence Title Pascal Camel Snake Kebab'.split(' ').map((name): SettingOption => [`${name} Case`]),
        ...verbatim('Trim Substring'),
      ]),
      ...onlyWhen(
        ['outputFormat', 'Substring'],
        [numeric('substringStart', msg('option.from')), numeric('substringEnd', msg('option.to'))],
      ),
    ]),
    concatenate: step(msg('option.concatenateFields'), msg('transformation.concatenate'), [
      choice('frameNameMode', msg('option.nameOfFrame'), {
        field: msg('query.name'),
        label: msg('option.label'),
        drop: msg('option.ignored'),
      }),
      text('frameNameLabel', msg('option.label'), { defaultValue: 'frame', when: ['frameNameMode', 'label'] }),
    ]),
    groupingToMatrix: step(msg('option.groupingToMatrix'), msg('transformation.groupingToMatrix'), [
      field('columnField', msg('query.columns')),
      field('rowField', msg('option.rows')),
      field('valueField', msg('option.cells')),
      choice('emptyValue', msg('option.noValue'), verbatim('empty null zero true false')),
    ]),
    rowsToFields: step(msg('option.rowsToFields'), msg('transformation.rowsToFields'), [
      roles({ 'field.name': msg('query.name'), 'field.value': msg('query.value'), 'field.label': msg('option.label') }),
    ]),
    transpose: step(msg('option.transpose'), msg('transformation.transpose'), [
      text('firstFieldName', msg('option.nameOfFirst')),
      text('restFieldsName', msg('option.nameOfOthers')),
    ]),
    partitionByValues: step(msg('option.partitionByValues'), msg('transformation.partitionByValues'), [
      multiSelect('fields', msg('query.fields'), SUGGEST_FIELDS),
      flag('naming.asLabels', msg('option.asLabels'), ON),
      flag('keepFields', msg('option.keepFields')),
    ]),
    prepareTimeSeries: step(msg('option.prepareTimeSeries'), msg('transformation.prepareTimeSeries'), [
      choice('format', msg('query.format'), { wide: msg('option.wide'), multi: msg('option.framePerSeries'), long: msg('option.long') }),
    ]),
    configFromData: step(
      msg('option.optionsFromQuery'),
      msg('transformation.configFromData'),
      [
        choice('configRefId', msg('explore.query'), [], { topic: 'queries' }),
        ...under('applyTo', MATCHER),
        roles({ displayName: msg('option.displayName') }),
      ],
      { applyTo: { id: 'byType', options: 'number' } },
    ),
    timeSeriesTable: step(msg('option.timeSeriesTo'), msg('transformation.timeSeriesTable'), ({ queries }) => [
      byName('', msg('explore.queries'), queries, [choice('stat', msg('option.calculation'), CALCULATIONS)]),
    ]),
    histogram: step(msg('panelType.histogram'), msg('transformation.histogram'), HISTOGRAM),
    heatmap: step(msg('panelType.heatmap'), msg('transformation.heatmap'), BUCKETS),
    regression: step(msg('option.regression'), msg('transformation.regression'), [
      field('xFieldName', msg('option.xField')),
      field('yFieldName', msg('option.yField')),
      choice('modelType', msg('query.type'), { linear: msg('option.linear'), polynomial: msg('option.polynomial') }),
      numeric('degree', msg('option.degree'), { when: ['modelType', 'polynomial'] }),
      numeric('predictionCount', msg('explore.points')),
    ]),
    smoothing: step(msg('option.smoothing'), msg('transformation.smoothing'), [numeric('resolution', msg('explore.points'))]),
    fieldLookup: step(msg('option.lookUpPlaces'), msg('transformation.fieldLookup'), [field('lookupField'), GAZETTEER]),
    spatial: step(
      msg('option.spatialOperations'),
      msg('transformation.spatial'),
      [
        choice('action', msg('query.operation'), { prepare: msg('option.location'), calculate: msg('option.calculation') }),
        ...under('source', LOCATION),
        choice(
          'calculate.calc',
          msg('option.calculation'),
          { heading: msg('option.direction'), distance: msg('option.distance') },
          { when: ['action', 'calculate'] },
        ),
      ],
      { action: 'prepare' },
    ),
  }),
)
