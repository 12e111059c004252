// Starting points for a new dashboard. The templates are the bundled dashboards.
import { addPanel } from '../../editor/document/arranging'
import { toDraft, toDashboardJson } from '../../editor/document/dashboarddraft'
import { objectAt, parseJson, type JsonObject } from '../../editor/json'
import { withoutIdentity } from '../../editor/stored'
import { msg, type PlainId } from '../../ui/i18n'

export type StartOption = { word: PlainId; about: PlainId; template?: () => Promise<{ default: string }> }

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

export const EMPTY: StartOption = { word: msg('edit.startEmpty'), about: msg('edit.startEmptyAbout') }
export const QUESTION: StartOption = { word: msg('edit.startQuestion'), about: msg('edit.startQuestionAbout') }
export const START_OPTIONS: StartOption[] = [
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

export async function firstVersion(start: StartOption, title: string, panels: JsonObject[]): Promise<JsonObject> {
  const json = start.template
    ? { ...withoutIdentity(objectAt(parseJson((await start.template()).default))), tags: [], editable: true }
    : BLANK
  let draft = toDraft(json)
  for (const panel of panels) draft = addPanel(draft, ['layout'], panel)
  return { ...toDashboardJson(draft, json), title }
}
