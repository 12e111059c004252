// Annotations, sharing with anonymous users, and playlists, on a real node.
import assert from 'node:assert/strict'
import { json } from 'node:stream/consumers'
import { after, before, it } from 'node:test'
import { findAppearanceFlaws } from '../appearance.mjs'
import { startNode } from '../node.mjs'
import { PHONE, launch, openDashboard } from '../support.mjs'

let set, owner
const MARKUP = 'Release <b>2.41</b>'
const press = (page, name) => page.getByRole('button', { name, exact: true }).last().click()

async function post(path, body) {
  const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
  const response = await fetch(`${set.mock.url}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })
  assert.equal(response.status, 200, await response.text())
}

const checkAppearance = async (page, name) => assert.deepEqual(await findAppearanceFlaws(page, name), [])

/** Opens the link from the owner's dialog as an anonymous user. */
async function follow(options) {
  const link = await owner.page.getByLabel('Link', { exact: true }).inputValue()
  const visit = await openDashboard(set, link.slice(set.mock.url.length), { user: null, ...options })
  await visit.page.waitForSelector('[data-panel-id="1"][data-state="done"]')
  return visit
}

before(async () => {
  set = { browser: await launch(), mock: await startNode({ subPath: '/md' }) }
  await post('datasources', { name: 'Made up', type: 'testdata', access: 'proxy', isDefault: true })
  const panels = [
    { id: 1, type: 'timeseries', title: 'Heat', gridPos: { x: 0, y: 0, w: 14, h: 8 } },
    { id: 2, type: 'annolist', title: 'Notes', gridPos: { x: 14, y: 0, w: 10, h: 8 } },
  ]
  for (const title of ['Ovens', 'Mixers'])
    await post('dashboards/db', { dashboard: { uid: title.toLowerCase(), title, tags: ['wall'], schemaVersion: 39, panels } })
  owner = await openDashboard(set, '/d/ovens', { viewport: { width: 1440, height: 800 } })
})
after(() => Promise.all([set.browser.close(), set.mock.stop()]))

it('an annotation is added, edited and deleted on its panel', async () => {
  const { page, errors } = owner
  const annotate = async (index) => {
    await page.locator('[data-panel-id="1"] .p-head button').last().press('Enter')
    await page.getByRole('menuitem', { name: 'Annotate' }).click()
    if (index) await page.getByLabel('Annotation', { exact: true }).selectOption({ index })
  }
  await annotate()
  await page.getByLabel('Text').fill('Draft')
  await page.getByLabel('Time', { exact: true }).fill('now-3h')
  await page.getByLabel('Until').fill('now-2h')
  await page.keyboard.press('Enter')
  await page.waitForSelector('.rail .band', { state: 'attached' })
  await annotate(1)
  await page.getByLabel('Text').fill(MARKUP)
  await checkAppearance(page, 'annotation')
  await press(page, 'Save')
  await page.locator('[data-panel-id="2"]').getByText(MARKUP).waitFor()
  await annotate(1)
  await press(page, 'Delete')
  await press(page.getByRole('dialog', { name: /^Delete/ }), 'Delete')
  await page.waitForSelector('.rail .ev', { state: 'detached' })
  assert.deepEqual(errors, [])
})

it('a snapshot is visible without an account', async () => {
  await post('annotations', { dashboardUID: 'ovens', text: MARKUP, time: Date.now() - 7_200_000 })
  for (const name of ['Share', 'Embed']) await press(owner.page, name)
  assert.match(await owner.page.getByLabel('HTML').inputValue(), /^<iframe src="http:.*\/md\/d\/ovens\//)
  await press(owner.page, 'Snapshot')
  await checkAppearance(owner.page, 'share-snapshot')
  await press(owner.page, 'Take snapshot')
  const { page, context, errors } = await follow({ colorScheme: 'dark', viewport: { width: 820, height: 800 } })
  await page.locator('[data-panel-id="2"]').getByText(MARKUP).waitFor()
  await checkAppearance(page, 'snapshot')
  assert.equal(await page.locator('.time-button:visible').count(), 0)
  assert.deepEqual(errors, [])
  await context.close()
  await owner.page.keyboard.press('Escape')
})

it('a link and a snapshot have the range that the page shows', async () => {
  const { page, context } = await openDashboard(set, '/d/mixers')
  await page.waitForSelector('[data-panel-id="1"][data-state="done"]')
  const loadedBy = Date.now()
  const link = () => page.getByLabel('Link', { exact: true }).inputValue()

  await press(page, 'Share')
  const { searchParams } = new URL(await link())
  const [from, to] = ['from', 'to'].map((name) => Number(searchParams.get(name)))
  assert.ok(to <= loadedBy)
  assert.equal(searchParams.get('rounded'), 'to-from')
  await page.getByLabel('Shorten link').check()
  await page.waitForFunction(() => document.querySelector('dialog input')?.value.includes('/goto/'))
  assert.ok((await link()).startsWith(`${set.mock.url}/goto/`))
  await press(page, 'Snapshot')
  await press(page, 'Take snapshot')
  const { dashboard } = await (await fetch((await link()).replace('dashboard/snapshot', 'api/snapshots'))).json()
  assert.deepEqual([Date.parse(dashboard.time.from), Date.parse(dashboard.time.to)], [from, to])
  await context.close()
})

it('a public dashboard is visible until it is paused', async () => {
  const switchOn = (label) =>
    Promise.all([owner.page.waitForResponse((response) => response.request().method() === 'PATCH'), owner.page.getByLabel(label).click()])
  await owner.page.setViewportSize(PHONE)
  for (const name of ['Share', 'Public', 'Make public']) await press(owner.page, name)
  await switchOn('Visitors can change the time range')
  await checkAppearance(owner.page, 'share-public')
  const { page, context, errors } = await follow({ viewport: PHONE })
  await checkAppearance(page, 'public')
  assert.equal(await page.locator('.time-button:visible').count(), 1)
  assert.deepEqual([...errors, ...owner.errors], [])
  await switchOn('Pause sharing')
  await page.keyboard.press('d')
  await page.keyboard.press('r')
  await page.getByText('Sharing is paused').waitFor()
  assert.equal(await page.locator('[data-panel-id]').count(), 0, 'the refresh takes the data off the screen')
  await context.close()
})

it('a classic export includes its library panels', async () => {
  const { page } = owner
  const lent = { uid: 'lent', name: 'Lent', kind: 1, model: { type: 'text', title: 'From the library' } }
  await post('library-elements', lent)
  await post('dashboards/db', { dashboard: { uid: 'borrows', title: 'Borrows', panels: [{ id: 1, libraryPanel: { uid: 'lent' } }] } })
  await page.goto(`${set.mock.url}/d/borrows`)
  await page.getByRole('heading', { name: 'From the library' }).waitFor()
  await press(page, 'Export')
  await page.getByRole('menuitem', { name: 'Export as JSON in another schema' }).click()
  await page.getByLabel('Schema', { exact: true }).selectOption('classic')
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')])
  assert.deepEqual((await json(await file.createReadStream()))['__elements'], { lent })
})

it('a playlist advances automatically and manually', async () => {
  const { page, errors } = owner
  const shows = (uid) => page.waitForSelector(`main[data-dashboard-uid="${uid}"][data-state="ready"]`)
  await post('playlists', { uid: 'wall', name: 'Bakery', interval: '1h30m', items: [{ type: 'dashboard_by_tag', value: 'wall' }] })
  await page.clock.install()
  await page.goto(`${set.mock.url}/playlists/play/wall`)
  await shows('mixers')
  await page.clock.fastForward('01:30:00')
  await shows('ovens')
  await checkAppearance(page, 'player')
  await press(page, 'Next dashboard')
  await shows('mixers')
  await page.getByRole('link', { name: 'Stop' }).click()
  await page.waitForURL('**/md/d/mixers/mixers')
  assert.deepEqual(errors, [])
})
