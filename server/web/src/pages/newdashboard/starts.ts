// What a new dashboard can begin with. The templates are the ready dashboards that the product ships.
import { addPanel } from '../../editor/document/arranging'
import { boardOf, jsonOf } from '../../editor/document/board'
import { objectAt, parsedJson, type JsonObject } from '../../editor/json'
import { withoutIdentity } from '../../editor/stored'
import { msg, type PlainId } from '../../ui/i18n'

export type Start = { word: PlainId; about: PlainId; template?: () => Promise<{ default: string }> }

const BLANK: JsonObject = {
  tags: [],
  timezone: 'browser',
  schemaVersion: 39,
  time: { from: 'now-6h', to: 'now' },
  refresh: '',
  panels: [],
  templating: { list: [] },
  annotations: { list: [] },
}

export const EMPTY: Start = { word: msg('edit.startEmpty'), about: msg('edit.startEmptyAbout') }
export const QUESTION: Start = { word: msg('edit.startQuestion'), about: msg('edit.startQuestionAbout') }
export const STARTS: Start[] = [
  EMPTY,
  QUESTION,
  {
    word: msg('edit.startHost'),
    about: msg('edit.startHostAbout'),
    template: () => import('../../../../../resources/dashboards/ready/linux-host.json?raw'),
  },
  {
    word: msg('edit.startPrometheus'),
    about: msg('edit.startPrometheusAbout'),
    template: () => import('../../../../../resources/dashboards/ready/prometheus.json?raw'),
  },
  {
    word: msg('edit.startCluster'),
    about: msg('edit.startClusterAbout'),
    template: () => import('../../../../../resources/dashboards/ready/this-cluster.json?raw'),
  },
]

export async function firstVersion(start: Start, title: string, panels: JsonObject[]): Promise<JsonObject> {
  const json = start.template
    ? { ...withoutIdentity(objectAt(parsedJson((await start.template()).default))), tags: [], editable: true }
    : BLANK
  let board = boardOf(json)
  for (const panel of panels) board = addPanel(board, ['layout'], panel)
  return { ...jsonOf(board, json), title }
}
