// The report and the refusal that the crash of a real node leaves.
import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { findAppearanceFlaws } from '../appearance.mjs'
import { startNode } from '../node.mjs'
import { launch, open, ready } from '../support.mjs'

let browser, node
before(async () => {
  browser = await launch()
  node = await startNode({ settings: { MD_FAILPOINT: 'work.panel/fatal:abort' } })
})
after(async () => {
  await browser?.close()
  await node?.stop()
})

async function call(path, body) {
  const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
  const response = await fetch(node.url + path, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
  assert.equal(response.status, 200)
  return response.text()
}

it('leads from the warning to the report, and lifts the refusal', async () => {
  const datasource = { uid: 'test', type: 'grafana-testdata-datasource' }
  const panel = { id: 1, type: 'timeseries', datasource, targets: [{ refId: 'A', scenarioId: 'random_walk' }] }
  await call('/api/datasources', { ...datasource, name: 'TestData', access: 'proxy' })
  await call('/api/dashboards/db', { dashboard: { uid: 'fatal', title: 'Fatal', panels: [panel] } })
  await assert.rejects(call('/api/dashboards/uid/fatal/view', {}), TypeError)
  await node.restart(() => {})

  const options = { viewport: { width: 1280, height: 720 }, permissions: ['clipboard-read', 'clipboard-write'] }
  const { page, errors } = await open({ browser, mock: node }, '/admin/cluster', options)
  const button = (name) => page.getByRole('button', { name })
  const refusals = page.getByRole('table', { name: 'Refused work' })
  await ready(page, 'cluster')
  await refusals.getByText('fatal').waitFor()
  await page
    .locator('.cluster-events')
    .getByText(/^Critical: .*SIGABRT/)
    .waitFor()
  await button('Show crash reports').first().click()
  assert.deepEqual(await findAppearanceFlaws(page, 'crashes'), [])

  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  const [{ text }] = JSON.parse(await call('/api/cluster/crashes')).crashes
  assert.equal(await page.locator('dialog pre').textContent(), text)
  await button('Copy').click()
  await button('Copied').waitFor()
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), text)
  assert.deepEqual(await findAppearanceFlaws(page, 'crash-report'), [])
  await page.keyboard.press('Escape')

  await button('Lift…').click()
  await page.getByText('A node may crash again').waitFor()
  await button('Lift refusal').click()
  await refusals.waitFor({ state: 'detached' })
  assert.deepEqual(errors, [])
})
