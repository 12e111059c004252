// Forms test what is on the screen, ask before they drop an edit, and show a colleague's change before they overwrite it.
import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import { after, before, describe, it } from 'node:test'
import { freePort, startNode } from '../node.mjs'
import { launch, open, picture } from '../support.mjs'

let browser, node, page, context, prometheus, address

async function api(method, path, data) {
  const response = await context.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), `${path}: ${await response.text()}`)
  return response.json()
}
const dialog = () => page.locator('dialog[open]').last()
const press = (name, within = page) => within.getByRole('button', { name, exact: true }).first().click()
const seen = (text) => page.getByText(text).first().waitFor()
const field = (label) => page.getByLabel(label, { exact: true })
const stored = () => api('GET', 'datasources/uid/demo')
const editSource = () => page.goto(`${node.url}/datasources/edit/demo`)

before(async () => {
  const result = JSON.stringify({ status: 'success', data: { resultType: 'vector', result: [] } })
  prometheus = createServer((_, response) => response.end(result)).listen(await freePort(), '127.0.0.1')
  ;[node, browser] = [await startNode(), await launch()]
  ;({ page, context } = await open({ browser, mock: node }, '/'))
  page.on('dialog', (asked) => asked.accept())
  address = `http://127.0.0.1:${prometheus.address().port}`
  for (const name of ['Demo', 'Demo 2'])
    await api('POST', 'datasources', { uid: name.toLowerCase().replace(' ', ''), name, type: 'prometheus', access: 'proxy', url: address })
})
after(async () => {
  await browser?.close()
  await node?.stop()
  prometheus?.close()
})

describe('the form of a data source', () => {
  it('tests what is on the screen, and saves nothing', async () => {
    await editSource()
    await field('URL').fill(`http://127.0.0.1:${await freePort()}`)
    await press('Test')
    await seen('Test failed.')
    await field('URL').fill(`${address}/other`)
    await page.getByText('Test failed.').waitFor({ state: 'detached' })
    await press('Test')
    await seen('Test passed.')
    assert.equal((await stored()).url, address)
  })

  it('asks before a link or Back drops an edit', async () => {
    await page.goto(`${node.url}/datasources`)
    await page.getByRole('link', { name: 'Demo', exact: true }).click()
    await field('Name').fill('Edited')
    for (const leave of [() => page.locator('.crumb a').click(), () => page.evaluate(() => history.back())]) {
      await leave()
      await press('Cancel', dialog())
      assert.equal(await field('Name').inputValue(), 'Edited')
      assert.match(page.url(), /edit\/demo$/)
    }
    await page.evaluate(() => history.back())
    await press('Discard', dialog())
    await page.getByRole('link', { name: 'Demo 2' }).waitFor()
  })

  it("shows a colleague's change, and then saves both", async () => {
    await editSource()
    await field('URL').fill(`${address}/mine`)
    await api('PUT', 'datasources/uid/demo', { ...(await stored()), jsonData: { timeInterval: '30s' } })
    await press('Save and test')
    await press('Cancel', dialog())
    await press('Save and test')
    await dialog().waitFor()
    await picture(page, 'source-conflict')
    await press('Show their changes', dialog())
    assert.equal(await field('Scrape interval').inputValue(), '30s')
    await press('Save and test')
    await seen('Test passed.')
    const { url, jsonData } = await stored()
    assert.deepEqual([url, jsonData.timeInterval], [`${address}/mine`, '30s'])
  })

  it('names the dashboards that a new name would change', async () => {
    const variable = { type: 'datasource', name: 'source', query: 'prometheus', regex: '/^Demo/' }
    await api('POST', 'dashboards/db', { dashboard: { title: 'By pattern', templating: { list: [variable] } } })
    await editSource()
    await field('Name').fill('Retired')
    await press('Save and test')
    await seen('Dashboards: By pattern')
    await picture(page, 'source-rename')
    assert.equal((await stored()).name, 'Demo')
    await press('Rename', dialog())
    await seen('Test passed.')
    assert.equal((await stored()).name, 'Retired')
  })
})

it('does not call a data source failing while one of its replicas works', async () => {
  const jsonData = { replicas: [`http://127.0.0.1:${await freePort()}`] }
  await api('POST', 'datasources', { uid: 'pair', name: 'Pair', type: 'prometheus', access: 'proxy', url: address, jsonData })
  await page.goto(`${node.url}/datasources`)
  await seen('Partly working')
  await page.goto(node.url)
  await seen('“Pair” works, but not all of its servers do')
})

describe('a form of an object without a version', () => {
  it('does not enable a service account that a colleague has disabled', async () => {
    const { id } = await api('POST', 'serviceaccounts', { name: 'robot', role: 'Viewer' })
    await page.goto(`${node.url}/org/serviceaccounts/${id}`)
    await field('Name').fill('android')
    await api('PATCH', `serviceaccounts/${id}`, { isDisabled: true })
    await press('Save')
    await press('Show their changes', dialog())
    await Promise.all([page.waitForResponse((response) => response.request().method() === 'PATCH'), press('Save')])
    const { name, isDisabled } = await api('GET', `serviceaccounts/${id}`)
    assert.deepEqual([name, isDisabled], ['android', true])
  })

  it('asks before it drops an edit', async () => {
    await page.goto(`${node.url}/playlists/new`)
    await field('Name').fill('Wall')
    await page.getByRole('link', { name: 'Explore' }).first().click()
    await seen('Discard your changes?')
  })
})

describe('Explore', () => {
  it('splits what is on the screen, and keeps the edit of the pane that stays', async () => {
    const pane = (name) => page.getByRole('region', { name, exact: true })
    const code = (name) => pane(name).locator('.cm-content[aria-label="Query"]')
    await page.goto(`${node.url}/explore?source=demo2`)
    await code('Queries').fill('left_metric')
    await press('Split')
    await page.waitForURL(/left_metric.*left_metric/)
    await code('Right pane').fill('right_metric')
    await press('Close this pane', pane('Right pane'))
    await press('Cancel', dialog())
    await press('Close this pane', pane('Left pane'))
    assert.equal(await code('Queries').textContent(), 'right_metric')
  })
})
