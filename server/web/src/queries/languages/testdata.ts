import { listAt, textAt } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, numeric, onlyWhen, text, under, type Setting } from '../form/setting'
import { resource } from '../lookup'
import type { QueryLanguage } from './language'

const ofScenario = (ids: (string | undefined)[], settings: Setting[]): Setting[] => onlyWhen(['scenarioId', ...ids], settings)

export const TEST_DATA: QueryLanguage = {
  fresh: () => ({ scenarioId: 'random_walk' }),
  settings: [
    choice('scenarioId', msg('query.scenario'), [], { topic: 'scenarios', usual: 'random_walk' }),
    text('alias', msg('query.alias')),
    text('labels', msg('query.labels'), { example: 'host=a' }),
    ...ofScenario(
      [undefined, 'random_walk'],
      [
        numeric('seriesCount', msg('query.series'), { usual: 1 }),
        numeric('startValue', msg('query.startValue')),
        numeric('min', msg('query.min')),
        numeric('max', msg('query.max')),
        numeric('spread', msg('query.spread'), { usual: 1 }),
      ],
    ),
    ...ofScenario(['csv_metric_values'], [text('stringInput', msg('query.values'), { example: '1,20,90,30,5,0' })]),
    ...ofScenario(['slow_query'], [text('stringInput', msg('query.delay'), { usual: '5s' })]),
    ...ofScenario(
      ['predictable_pulse'],
      under('pulseWave', [
        numeric('timeStep', msg('query.step'), { usual: 60 }),
        numeric('onCount', msg('query.stepsOn')),
        numeric('onValue', msg('query.valueOn')),
        numeric('offCount', msg('query.stepsOff')),
        numeric('offValue', msg('query.valueOff')),
      ]),
    ),
    ...ofScenario(
      ['predictable_csv_wave'],
      under('csvWave.0', [
        numeric('timeStep', msg('query.step'), { usual: 60 }),
        text('valuesCSV', msg('query.values'), { example: '0,1,2' }),
      ]),
    ),
    ...ofScenario(['logs'], [numeric('lines', msg('query.logLines'), { usual: 10 })]),
    ...ofScenario(['csv_content'], [code('csvContent', msg('query.csv'))]),
    ...ofScenario(['raw_frame'], [code('rawFrameContent', msg('query.frames'), { language: 'json' })]),
  ],
  suggest: async (source) => listAt(await resource(source, 'scenarios')).map((one) => textAt(one, 'id')),
}
