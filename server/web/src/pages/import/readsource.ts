import { convertDashboard } from '../../api/dashboards'
import { isRecord } from '../../api/decode'
import { parseExact } from '../../api/exactjson'
import { errorSentence } from '../../ui/errors'
import { isReadError, reportOn, type Capabilities, type ReadError, type Report } from './capability'

/** The server supports all formats. It unwraps the text and returns the classic schema, on which the report is based. */
async function readOnServer(source: unknown, capabilities: Capabilities | undefined): Promise<Report | ReadError> {
  const stored = await convertDashboard(source, 'stored')
  if (!stored.ok) return { problem: 'unreadable', detail: errorSentence(stored.error) }
  const { dashboard } = stored.value
  const classic = await convertDashboard(dashboard, 'classic')
  if (!classic.ok) return { problem: 'unreadable', detail: errorSentence(classic.error) }
  const report = reportOn(classic.value.dashboard, capabilities)
  const open = classic.value.inputs.map(({ name, label, pluginId }) => ({
    name,
    label,
    pluginId,
    type: 'datasource',
    description: '',
    value: '',
    isOptional: true,
  }))
  return isReadError(report) ? report : { ...report, dashboard, inputs: [...report.inputs, ...open] }
}

/** Reads pasted or uploaded text. Plain classic JSON needs no request. */
export async function readSource(source: string, capabilities: Capabilities | undefined): Promise<Report | ReadError> {
  let parsed: unknown
  try {
    parsed = parseExact(source.trim())
  } catch (problem) {
    return /^\s*[{[]/.test(source)
      ? { problem: 'notJson', detail: problem instanceof Error ? problem.message : String(problem) }
      : readOnServer(source, capabilities)
  }
  const isOtherForm = isRecord(parsed) && ['dashboard', 'spec', 'elements', 'layout'].some((name) => name in parsed)
  return isOtherForm ? readOnServer(parsed, capabilities) : reportOn(parsed, capabilities)
}
