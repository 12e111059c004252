// A node that shows panels, for comparison with Grafana's libraries.
import assert from 'node:assert/strict'
import { after, before } from 'node:test'
import { startNode } from '../web/node.mjs'

export const TO = Date.UTC(2024, 5, 12, 8, 0, 0)
export const FROM = TO - 3_600_000

/** @typedef {{ name: string, type: string, values: any[], labels?: object, config?: object }} Field */
/** @typedef {{ refId: string, name?: string, meta?: object, fields: Field[] }} Frame */

/** Starts a node before the tests of the calling file and stops it after them. */
export function useNode() {
  let node
  const headers = { 'Content-Type': 'application/json', Authorization: `Basic ${btoa('admin:admin')}` }
  /** @type {(path: string, body: object) => Promise<Response>} */
  const post = (path, body) => fetch(node.url + path, { method: 'POST', headers, body: JSON.stringify(body) })
  /** @type {(path: string) => Promise<any>} */
  const get = async (path) => (await fetch(node.url + path, { headers })).json()

  before(async () => {
    node = await startNode({ settings: { MD_SERVER_DRAIN_DELAY: '0s' } })
    const created = await post('/api/datasources', { name: 'frames', uid: 'frames', type: 'grafana-testdata-datasource', access: 'proxy' })
    assert.equal(created.status, 200, await created.text())
  })
  after(() => node?.stop())

  async function previewLines(panels, request, dashboard) {
    const placed = panels.map((panel, i) => ({ id: i + 1, gridPos: { x: 0, y: 8 * i, w: 12, h: 8 }, ...panel }))
    const model = { schemaVersion: 41, timezone: 'utc', panels: placed, ...dashboard }
    const response = await post('/api/panels/preview', { from: `${FROM}`, to: `${TO}`, dashboard: model, ...request })
    const text = await response.text()
    assert.equal(response.status, 200, text)
    return text.trim().split('\n').map(JSON.parse)
  }

  /** @type {(panels: object[]) => Promise<any[]>} the view of each panel */
  async function views(panels) {
    const lines = await previewLines(panels, { panels: panels.map((_, i) => ({ id: i + 1, width: 600, height: 300 })) })
    return panels.map((_, i) => lines.find((line) => line.kind === 'panel' && line.id === i + 1).view)
  }

  /**
   * Previews a dashboard with one panel. `range` is the resolved time range; `stages` needs `request.stages`.
   * @param {object} panel
   * @param {{ request?: object, dashboard?: object }} [more] further fields of the request and of the dashboard
   * @returns {Promise<{ view: any, range: any, stages: any }>}
   */
  async function preview(panel, { request = {}, dashboard = {} } = {}) {
    const lines = await previewLines([panel], request, dashboard)
    const byKind = Object.fromEntries(lines.map((line) => [line.kind, line]))
    return { view: byKind.panel?.view, range: byKind.dashboard?.range, stages: byKind.stages?.stages }
  }

  return { get, post, preview, views }
}

/** @type {(frame: Frame) => object} */
function wireFrame({ name, meta, fields }) {
  const rowsWith = (values, special) => [...values.keys()].filter((row) => Object.is(values[row], special))
  const entities = fields.map(({ values }) => ({
    NaN: rowsWith(values, NaN),
    Inf: rowsWith(values, Infinity),
    NegInf: rowsWith(values, -Infinity),
  }))
  return {
    schema: { name, meta, fields: fields.map((field) => ({ ...field, values: undefined })) },
    data: { values: fields.map((field) => field.values), entities },
  }
}

/**
 * The `datasource` and `targets` of a panel whose queries return exactly these frames.
 * @param {Frame[]} frames
 * @returns {object}
 */
export function queriesReturning(frames) {
  const refIds = [...new Set(frames.map((frame) => frame.refId))]
  const content = (refId) => JSON.stringify(frames.filter((frame) => frame.refId === refId).map(wireFrame))
  return {
    datasource: { uid: 'frames' },
    targets: refIds.map((refId) => ({ refId, scenarioId: 'raw_frame', rawFrameContent: content(refId) })),
  }
}
