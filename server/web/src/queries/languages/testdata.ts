import { objectAt, textAt, type JsonObject } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, file, numeric, onlyWhen, text, under, type Setting } from '../form/setting'
import type { QueryLanguage } from './language'

const SCENARIOS = {
  random_walk: msg('scenario.randomWalk'),
  random_walk_table: msg('scenario.randomWalkTable'),
  random_walk_with_error: msg('scenario.randomWalkError'),
  predictable_pulse: msg('scenario.pulse'),
  predictable_csv_wave: msg('scenario.csvWave'),
  csv_metric_values: msg('scenario.csvValues'),
  csv_content: msg('scenario.csvContent'),
  raw_frame: msg('scenario.rawFrames'),
  table_static: msg('scenario.staticTable'),
  logs: msg('panelType.logs'),
  node_graph: msg('panelType.nodeGraph'),
  exponential_heatmap_bucket_data: msg('scenario.exponentialBuckets'),
  linear_heatmap_bucket_data: msg('scenario.linearBuckets'),
  slow_query: msg('scenario.slowQuery'),
  no_data_points: msg('scenario.noData'),
  datapoints_outside_range: msg('scenario.outsideRange'),
  server_error_500: msg('scenario.serverError'),
}

/** These scenarios have no result without settings. */
const INITIAL_SETTINGS: Record<string, JsonObject> = {
  predictable_pulse: { pulseWave: { timeStep: 60, onCount: 3, onValue: 2, offCount: 3, offValue: 1 } },
  predictable_csv_wave: { csvWave: [{ timeStep: 60, valuesCSV: '0,1,2' }] },
}

const SCENARIO_SHAPE: NonNullable<Setting['shape']> = {
  read: (query) => objectAt(query)['scenarioId'],
  write: (scenarioId, query) => ({ ...INITIAL_SETTINGS[textAt(scenarioId)], ...objectAt(query), scenarioId }),
}

const ofScenario = (ids: (string | undefined)[], settings: Setting[]): Setting[] => onlyWhen(['scenarioId', ...ids], settings)

export const TEST_DATA: QueryLanguage = {
  initial: () => ({ scenarioId: 'random_walk' }),
  settings: [
    choice('', msg('query.scenario'), SCENARIOS, { shape: SCENARIO_SHAPE }),
    text('alias', msg('query.alias')),
    text('labels', msg('query.labels'), { example: 'host=a' }),
    ...ofScenario(
      [undefined, 'random_walk'],
      [
        numeric('seriesCount', msg('query.series'), { defaultValue: 1 }),
        numeric('startValue', msg('query.startValue')),
        numeric('min', msg('query.min')),
        numeric('max', msg('query.max')),
        numeric('spread', msg('query.spread'), { defaultValue: 1 }),
      ],
    ),
    ...ofScenario(['csv_metric_values'], [text('stringInput', msg('query.values'), { example: '1,20,90,30,5,0' })]),
    ...ofScenario(['slow_query'], [text('stringInput', msg('query.delay'), { defaultValue: '5s' })]),
    ...ofScenario(
      ['predictable_pulse'],
      under('pulseWave', [
        numeric('timeStep', msg('query.step'), { defaultValue: 60 }),
        numeric('onCount', msg('query.stepsOn')),
        numeric('onValue', msg('query.valueOn')),
        numeric('offCount', msg('query.stepsOff')),
        numeric('offValue', msg('query.valueOff')),
      ]),
    ),
    ...ofScenario(
      ['predictable_csv_wave'],
      under('csvWave.0', [
        numeric('timeStep', msg('query.step'), { defaultValue: 60 }),
        text('valuesCSV', msg('query.values'), { example: '0,1,2' }),
      ]),
    ),
    ...ofScenario(['logs'], [numeric('lines', msg('query.logLines'), { defaultValue: 10 })]),
    ...ofScenario(['node_graph'], [numeric('nodes.count', msg('query.count'), { defaultValue: 10, bounds: [1, 1000] })]),
    ...ofScenario(['csv_content'], [file('csvContent', msg('query.csv'))]),
    ...ofScenario(['raw_frame'], [code('rawFrameContent', msg('query.frames'), { language: 'json' })]),
  ],
}
