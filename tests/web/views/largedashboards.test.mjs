// Counts the work that a large dashboard causes in the browser. tests/performance measures the times.
import assert from 'node:assert/strict'
import { after, afterEach, before, describe, it } from 'node:test'
import { startNode } from '../node.mjs'
import { launch, open, picture, ready } from '../support.mjs'

const several = (length, create) => Array.from({ length }, (_, at) => create(at))
const chart = (at) => ({
  id: at + 1,
  type: 'timeseries',
  title: `Chart ${at + 1}`,
  gridPos: { x: (at % 4) * 6, y: Math.floor(at / 4) * 8, w: 6, h: 8 },
  targets: [{ scenarioId: 'random_walk' }],
})
const DASHBOARDS = {
  hundred: { panels: several(100, chart) },
  repeated: {
    templating: { list: [{ type: 'custom', name: 'n', query: several(10_000, String).join(','), includeAll: true, multi: true }] },
    panels: [{ ...chart(0), title: 'Value $n', repeat: 'n' }],
  },
}
let browser, node, page, errors

/** Runs in the page. Each chart redraw starts by clearing its canvas. */
function countDrawings() {
  const { clearRect } = CanvasRenderingContext2D.prototype
  CanvasRenderingContext2D.prototype.clearRect = function (...area) {
    this.canvas.drawings = (this.canvas.drawings ?? 0) + 1
    clearRect.apply(this, area)
  }
}

before(async () => {
  ;[browser, node] = await Promise.all([launch(), startNode()])
  // At this width, a panel is 355.75 px wide.
  ;({ page, errors } = await open({ browser, mock: node }, '/dashboards', { viewport: { width: 1463, height: 900 } }))
  await page.addInitScript(countDrawings)
  const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
  await post('datasources', { name: 'test', type: 'grafana-testdata-datasource', access: 'proxy', isDefault: true })
  for (const [uid, content] of Object.entries(DASHBOARDS))
    await post('dashboards/db', { dashboard: { uid, title: uid, schemaVersion: 39, ...content } })
})
after(() => Promise.all([browser?.close(), node?.stop()]))
afterEach(() => assert.deepEqual(errors.splice(0), []))

const panels = () => page.locator('section[data-key]')
const drawn = (at) => panels().nth(at).locator('canvas').waitFor({ state: 'attached' })
const painted = () => page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))

async function visit(path, name) {
  await page.goto(node.url + path)
  await ready(page, name)
  await drawn(0)
}

describe('a dashboard of 100 panels', () => {
  before(() => visit('/d/hundred', 'dashboard'))

  it('draws a chart once', async () => {
    await drawn(7)
    await painted()
    const drawings = await page.locator('canvas').evaluateAll((all) => all.map((canvas) => canvas.drawings))
    assert.deepEqual([...new Set(drawings)], [1])
  })

  it('builds only the title of a panel far below', async () => {
    assert.equal(await panels().last().textContent(), 'Chart 100')
    assert.equal(await panels().last().getByRole('button').count(), 0)
  })

  it('skips the content of off-screen panels, but not their titles', async () => {
    await panels().last().scrollIntoViewIfNeeded()
    await drawn(99)
    await painted()
    const shown = (selector) =>
      page.locator(selector).evaluateAll((all) => all.filter((one) => one.checkVisibility({ contentVisibilityAuto: true })).length)
    const bodies = await shown('.p-body > *')
    assert.ok(bodies >= 12 && bodies <= 40, `${bodies} are rendered`)
    assert.equal(await shown('[data-panel-title]'), 100)
  })
})

describe('a panel that repeats over 10,000 values', () => {
  before(() => visit('/d/repeated', 'dashboard'))

  it('is shown 100 times, and its first and last copies report the limit', async () => {
    const notice = (clone) => clone.getByRole('button', { name: /repeats for 10000 values; the first 100 are shown/ })
    assert.equal(await panels().count(), 100)
    await notice(panels().first()).hover()
    await picture(page, 'repeat-cut')
    await panels().last().scrollIntoViewIfNeeded()
    await notice(panels().last()).waitFor()
  })

  it('draws only the copies near the viewport', async () => {
    assert.equal(await panels().nth(50).getAttribute('data-state'), 'loading')
  })
})

describe('a drop among 100 tiles', () => {
  /** Runs in the page. Records how many tiles each render moves in the DOM. */
  function countMoves(grid) {
    globalThis.moves = []
    new MutationObserver((changes) =>
      globalThis.moves.push(changes.flatMap((change) => [...change.addedNodes]).filter((added) => added.dataset.tile).length),
    ).observe(grid, { childList: true })
  }

  function isInReadingOrder() {
    const boxes = [...document.querySelectorAll('[data-tile]')].map((tile) => tile.getBoundingClientRect())
    return boxes.every((box, at) => at === 0 || (box.y - boxes[at - 1].y || box.x - boxes[at - 1].x) > 0)
  }

  const grip = () => page.locator('[data-tile="panel-1"] .tile-grip')

  async function drop() {
    await visit('/d-edit/hundred', 'editor')
    await page.locator('.tiles').evaluate(countMoves)
    const { x, y } = await grip().boundingBox()
    await page.mouse.move(x + 10, y + 10)
    await page.mouse.down()
    await page.mouse.move(x + 740, y + 330, { steps: 3 })
    await page.mouse.up()
  }

  async function undo() {
    await page.keyboard.press('Control+z')
    await page
      .locator('#live')
      .getByText(/Chart 1/)
      .waitFor({ state: 'attached' })
    await page.waitForFunction(isInReadingOrder)
    assert.equal(await page.locator('[data-tile]').first().getAttribute('data-tile'), 'panel-1')
  }

  it('restores reading order in the DOM a few tiles at a time', async () => {
    await drop()
    await page.waitForFunction(isInReadingOrder)
    const moves = await page.evaluate(() => globalThis.moves)
    assert.ok(moves.length > 5 && Math.max(...moves) <= 4, `moved: ${moves}`)
    await undo()
  })

  it('can be undone by a key pressed immediately afterwards', async () => {
    await drop()
    await undo()
  })

  it('keeps the focus in a browser that blurs moved elements', async () => {
    await page.addInitScript(() => delete Element.prototype.moveBefore)
    await drop()
    await page.waitForFunction(isInReadingOrder)
    await undo()
    assert.equal(await grip().evaluate((button) => button === document.activeElement), true)
  })
})
