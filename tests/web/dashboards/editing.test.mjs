// Creates dashboards in the UI against a real node, and reads them back through the API.
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, afterEach, before, describe, it } from 'node:test'
import { confirm, field, fill, follow, press } from '../alertforms.mjs'
import { findAppearanceFlaws } from '../appearance.mjs'
import { startNode } from '../node.mjs'
import { repetition } from '../repetitions.mjs'
import { launch, open, picture, ready } from '../support.mjs'

const WIDE = { width: 1440, height: 900 }
const files = mkdtempSync(join(tmpdir(), 'mdash-editing-'))
let browser, node, page, errors

const note = (id, title, x = 0, y = 0) => ({ id, type: 'text', title, gridPos: { x, y, w: 12, h: 4 }, options: { content: title } })

before(async () => {
  mkdirSync(join(files, 'dashboards'))
  writeFileSync(
    join(files, 'dashboards/all.yaml'),
    JSON.stringify({ apiVersion: 1, providers: [{ name: 'files', options: { path: files } }] }),
  )
  writeFileSync(join(files, 'filed.json'), JSON.stringify({ uid: 'filed', title: 'Filed', panels: [note(1, 'One')] }))
  node = await startNode({ settings: { MD_PATHS_PROVISIONING: files } })
  browser = await launch()
  ;({ page, errors } = await open({ browser, mock: node }, '/dashboards/new', { viewport: WIDE }))
})
after(async () => {
  await Promise.all([browser?.close(), node?.stop()])
  rmSync(files, { recursive: true })
})
afterEach(() => assert.deepEqual(errors.splice(0), []))

async function api(path, data) {
  const response = await page.request.fetch(`${node.url}/api/${path}`, { method: data ? 'POST' : 'GET', data })
  assert.ok(response.ok(), await response.text())
  return response.json()
}
const stored = async (query = '') =>
  (await api(`dashboards/uid/${await page.locator('main').getAttribute('data-dashboard-uid')}${query}`)).dashboard

async function edit(uid, dashboard, tab = page) {
  if (dashboard) await api('dashboards/db', { dashboard: { uid, title: uid, schemaVersion: 39, ...dashboard } })
  await tab.goto(`${node.url}/d-edit/${uid}`)
  await ready(tab, 'editor')
}
const waitForText = (words, tab = page) => tab.locator('main').getByText(words).first().waitFor()
const tile = (id, tab = page) => tab.locator(`[data-tile="panel-${id}"]`)
async function pick(button, item) {
  await (typeof button === 'number' ? tile(button).locator('.tile-head [aria-haspopup]').click() : press(page, button))
  await page.getByRole('menuitem', { name: new RegExp(`^${item}`) }).click()
}
async function add(entry) {
  await press(page, `Add ${entry}`)
  await page.locator('.listed :focus').waitFor()
}
async function save(tab = page) {
  await press(tab, 'Save…')
  await confirm(tab, 'Save')
}
async function retitle(from, to, tab = page) {
  await press(tab, `Edit “${from}”`)
  await fill(tab, { Title: to })
  await tab.goBack()
}
async function drag(handle, dx, dy) {
  const { x, y } = await handle.boundingBox()
  await page.mouse.move(x + 10, y + 10)
  await page.mouse.down()
  await page.mouse.move(x + 10 + dx, y + 10 + dy, { steps: 3 })
  await page.mouse.up()
}
async function keys(all) {
  for (const key of all.split(' ')) await page.keyboard.press(key)
}
async function tabTo(target, key = 'Tab') {
  const element = await target.elementHandle()
  for (let count = 0; !(await element.evaluate((one) => one === one.getRootNode().activeElement)); count += 1) {
    assert.ok(count < 80, `the keyboard does not reach ${target}`)
    await keys(key)
  }
}
async function typeInto(label, text, key) {
  await tabTo(field(page, label), key)
  await keys('Control+a')
  await page.keyboard.insertText(text)
}
const checkAppearance = async (name) => errors.push(...(await findAppearanceFlaws(page, `editing-${name}`)))

describe('a new dashboard', () => {
  const drawn = (id) => tile(id).locator('[data-state="done"]').waitFor()
  let byMouse

  it('built with the mouse is stored as the editor shows it', async () => {
    await press(page, 'Create dashboard')
    await page.locator('.field-error').waitFor()
    await fill(page, { Title: 'By mouse' })
    await press(page, 'Create dashboard')
    await press(page, 'Add panel')
    await page.locator('.cm-content').first().waitFor()
    await fill(page, { Query: 'time()', Title: '<b>One</b>' })
    await follow(page, 'By mouse')
    await drawn(1)
    await pick(1, 'Duplicate')
    await drawn(2)
    await drag(tile(2).locator('.tile-corner'), -120, -38)
    await drag(tile(2).locator('h2'), -60, 0)
    await pick('Add', 'Row')
    await checkAppearance('grid')
    await press(page, 'Settings')
    await follow(page, 'Variables')
    await add('variable')
    await fill(page, { Name: 'region' })
    await field(page, 'Type').selectOption('custom')
    await fill(page, { 'Values, separated by commas': 'eu,us' })
    await waitForText('Preview: 2 values')
    await checkAppearance('variable')
    await follow(page, 'JSON')
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download JSON')])
    await save()
    byMouse = await stored()
    assert.deepEqual(byMouse, { ...JSON.parse(Buffer.concat(await (await file.createReadStream()).toArray())), id: byMouse.id, version: 2 })
    assert.deepEqual(
      byMouse.panels.map(({ title, gridPos: { x, y, w, h } }) => `${title} ${x},${y} ${w}×${h}`),
      ['<b>One</b> 11,0 10×7', '<b>One</b> 0,7 12×8', 'Row 1 0,15 24×1'],
    )
  })

  repetition('built with the keyboard alone is identical', async () => {
    await page.goto(`${node.url}/dashboards/new`)
    await typeInto('Title', 'By keyboard')
    await keys('Enter')
    await tabTo(page.getByRole('button', { name: 'Add panel' }))
    await keys('Enter')
    await page.locator('.cm-content').first().waitFor()
    await typeInto('Query', 'time()')
    await keys('Escape') // otherwise Tab accepts a completion
    await typeInto('Title', '<b>One</b>')
    await tabTo(page.getByRole('button', { name: 'Back to dashboard' }), 'Shift+Tab')
    await keys('Enter')
    await drawn(1)
    await keys('p d Enter Shift+ArrowLeft Shift+ArrowLeft Shift+ArrowUp Enter Enter ArrowRight Escape Enter ArrowLeft')
    assert.equal(await page.locator('#live').textContent(), 'Column 12, row 1, 10 wide, 7 high')
    await keys('Enter Delete Control+z Control+z Control+Shift+z')
    await tabTo(page.getByRole('button', { name: 'Add', exact: true }), 'Shift+Tab')
    await keys('Enter r Enter d s')
    await tabTo(page.getByRole('link', { name: 'Variables' }))
    await keys('Enter')
    await tabTo(page.getByRole('button', { name: 'Add variable' }))
    await keys('Enter')
    await page.locator('input:focus').waitFor()
    await typeInto('Name', 'region')
    await keys('Tab ArrowDown')
    await typeInto('Values, separated by commas', 'eu,us')
    await keys('Control+s')
    await typeInto('Message', 'No mouse')
    await keys('Enter')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    const byKeyboard = await stored()
    assert.deepEqual(byKeyboard, { ...byMouse, id: byKeyboard.id, uid: byKeyboard.uid, title: 'By keyboard' })
    assert.equal((await api(`dashboards/uid/${byKeyboard.uid}/versions`))[0].message, 'No mouse')
  })

  it('from a template shows data', async () => {
    await page.goto(`${node.url}/dashboards/new`)
    await page.getByRole('radio', { name: /^Nodes of this cluster/ }).check()
    await press(page, 'Create dashboard')
    await page.locator('[data-tile] [data-state="done"]').first().waitFor()
    await picture(page, 'editing-template')
    assert.equal((await stored()).title, 'Nodes of this cluster')
  })

  it('from a question uses the metrics and labels of its data source', async () => {
    await page.goto(`${node.url}/dashboards/new`)
    await page.getByRole('radio', { name: /^A question/ }).check()
    await fill(page, { Question: 'up by host' })
    await waitForText('sum by (node) (md_up)')
    await checkAppearance('question')
    await press(page, 'Create dashboard')
    await ready(page, 'editor')
    assert.equal((await stored()).panels[0].targets[0].expr, 'sum by (node) (md_up)')
  })
})

describe('a stored dashboard', () => {
  it('opens at Grafana’s URL, and preserves everything that was not edited', async () => {
    const panels = [
      { ...note(7, 'Seven'), own: [1] },
      { id: 2, type: 'graph', title: 'Old', gridPos: { x: 0, y: 40, w: 6, h: 5 }, bars: true },
    ]
    await api('dashboards/db', { dashboard: { uid: 'kept', title: 'Kept', schemaVersion: 39, own: { a: null }, panels } })
    await page.goto(`${node.url}/d/kept?editPanel=7`)
    await fill(page, { Title: 'Eight' })
    const first = await stored()
    await save()
    assert.deepEqual(await stored(), { ...first, version: 2, panels: [{ ...panels[0], title: 'Eight' }, panels[1]] })
  })

  it('compares its versions by panel, and restores one', async () => {
    await press(page, 'Close editor')
    await press(page, 'Edit')
    await press(page, 'Settings')
    await follow(page, 'Versions')
    await press(page, 'Compare version 1')
    assert.match(
      await page.getByRole('region', { name: 'From version 1 to 2' }).innerText(),
      /Changed\s+Panel Eight\s+title\s+Seven\s+Eight$/,
    )
    await keys('Escape')
    await checkAppearance('versions')
    await press(page, 'Restore version 1')
    await confirm(page, 'Restore')
    await waitForText('Restored from version 1')
    assert.equal((await stored()).panels[0].title, 'Seven')
  })

  it('rejects invalid JSON', async () => {
    await follow(page, 'JSON')
    await page.locator('.cm-content').first().waitFor()
    await typeInto('Dashboard JSON', JSON.stringify({ title: 'Wide', panels: [{ type: 'text', gridPos: { w: 30 } }] }))
    await waitForText('panels[0].gridPos.w is 30: expected a number from 1 to 24.')
    await page.getByRole('button', { name: 'Close editor' }).waitFor()
    await checkAppearance('json')
  })

  it('keeps the digits of long integers', async () => {
    const numbers = '"fieldConfig":{"defaults":{"max":9007199254740993}},"ids":[-7340982211456700021,"7340982211456700021"]'
    const panel = `${JSON.stringify(note(1, 'One')).slice(0, -1)},${numbers}}`
    const data = Buffer.from(`{"dashboard":{"uid":"long","title":"Long","schemaVersion":39,"panels":[${panel}]}}`)
    await page.request.post(`${node.url}/api/dashboards/db`, { data, headers: { 'Content-Type': 'application/json' } })
    await edit('long')
    await retitle('One', 'Renamed')
    await page.locator('[data-draft="kept"]').waitFor()
    await page.reload()
    await save()
    const text = await (await page.request.get(`${node.url}/api/dashboards/uid/long`)).text()
    for (const part of ['"Renamed"', '"max":9007199254740993', '[-7340982211456700021,"7340982211456700021"]'])
      assert.ok(text.includes(part), text)
  })

  it('merges the draft of a closed tab with changes that another user saved', async () => {
    const other = await page.context().newPage()
    await edit('both', { panels: [note(1, 'One'), note(2, 'Two', 12)] })
    await edit('both', undefined, other)
    await retitle('One', 'Drafted', other)
    await retitle('Two', 'Second', other)
    await other.locator('[data-draft="kept"]').waitFor()
    await other.close()
    await pick(1, 'Duplicate')
    await tile(1).getByRole('button', { name: 'Edit “One”' }).click()
    await fill(page, { Title: 'Saved' })
    await save()
    await edit('both')
    await press(page, 'Restore draft')
    await press(page, 'Save…')
    await waitForText('You saved version 2 elsewhere.')
    await page.getByRole('group', { name: 'Conflict in One › title' }).getByRole('radio', { name: 'Keep theirs' }).check()
    await checkAppearance('conflict')
    await confirm(page, 'Merge and save')
    assert.deepEqual(
      (await stored()).panels.map((panel) => panel.title),
      ['Saved', 'Second', 'One'],
    )
  })

  it('keeps its draft across a reload, and does not overwrite a save made while the dialog is open', async () => {
    await pick(2, 'Remove')
    await page.locator('[data-draft="kept"]').waitFor()
    await page.reload()
    await press(page, 'Save…')
    await fill(page, { Message: 'Late' })
    await api('dashboards/db', { dashboard: { ...(await stored()), tags: ['theirs'] } })
    await press(page, 'Save')
    await confirm(page, 'Merge and save')
    assert.match(errors.shift(), /412/)
    const { tags, panels } = await stored()
    assert.deepEqual([tags, panels.length], [['theirs'], 2])
    assert.equal(await page.getByRole('button', { name: /^Undo/ }).isDisabled(), true)
  })

  it('has a query field for the annotations of a data source type under another name', async () => {
    for (const [uid, type] of [
      ['victoria', 'victoriametrics-metrics-datasource'],
      ['maria', 'mariadb'],
    ]) {
      await api('datasources', { uid, name: uid, type, access: 'proxy' })
      const events = { name: 'Events', enable: false, datasource: { uid, type }, target: { expr: 'deploys', rawSql: 'deploys' } }
      await edit(uid, { annotations: { list: [events] } })
      await press(page, 'Settings')
      await follow(page, 'Annotations')
      await press(page, 'Events')
      await page.getByRole('textbox', { name: 'Query', exact: true }).waitFor()
      await page.request.delete(`${node.url}/api/datasources/uid/${uid}`, { data: {} })
    }
  })

  it('accepts settings, annotations and links, and lists what uses a removed item', async () => {
    const user = { ...note(2, 'User', 12), type: 'stat', datasource: { uid: '-- Dashboard --' }, targets: [{ panelId: 1 }] }
    await edit('set', { panels: [note(1, 'In $site'), user], templating: { list: [{ type: 'custom', name: 'site', query: 'eu' }] } })
    await pick(1, 'Remove')
    await page.getByText('Used in 1 place: User').waitFor()
    await confirm(page, 'Cancel')
    await press(page, 'Settings')
    await fill(page, { From: 'now-2d', 'Refresh every': 'often' })
    await add('time range')
    await waitForText('Expected a duration')
    await checkAppearance('settings')
    await follow(page, 'Annotations')
    await page.getByText('Correct the field “Refresh every” first.').first().waitFor()
    await fill(page, { 'Refresh every': '' })
    await follow(page, 'Annotations')
    await add('annotation query')
    await fill(page, { Name: 'Deploys', Tags: 'deploy, $site' })
    await checkAppearance('annotation')
    await follow(page, 'Links')
    await add('link')
    await fill(page, { Title: 'Runbook', URL: '/runbooks/$site' })
    await follow(page, 'Variables')
    await page.getByRole('button', { name: /^Remove.*site/ }).click()
    await page.getByText('Used in 3 places: In $site, Deploys, Runbook').waitFor()
    await confirm(page, 'Cancel')
    await press(page, 'site')
    await fill(page, { Name: 'zone' })
    await save()
    const { time, refresh, timepicker, annotations, links, panels } = await stored()
    assert.deepEqual(
      [time.from, refresh, timepicker.quick_ranges[0].from, annotations.list[0].target.tags, links[0].url, panels[0].title],
      ['now-2d', '', 'now-1h', ['deploy', '$zone'], '/runbooks/$zone', 'In $zone'],
    )
  })

  it('is converted to v2 for tabs after confirmation, and accepts a copied panel with its variable', async () => {
    await edit('source', { panels: [note(1, 'In $site')], templating: { list: [{ type: 'custom', name: 'site', query: 'eu' }] } })
    await pick(1, 'Copy panel')
    await edit('tabbed', { panels: [note(1, 'One')] })
    await pick('Add', 'Tab')
    await confirm(page, 'Change to schema v2')
    await pick('Change “Tab 2”', 'Title and settings')
    await field(page, 'Layout type').selectOption('AutoGridLayout')
    await add('condition')
    await add('variable')
    await field(page, 'Type').selectOption('textbox')
    await checkAppearance('section')
    await press(page, 'Back to dashboard')
    await pick('Add', 'Copied panel')
    await waitForText('In eu')
    await page.locator('[role="tabpanel"] [data-variable="variable1"]').waitFor()
    await checkAppearance('tabs')
    await save()
    const { layout, variables } = await stored('?apiVersion=v2')
    const tab = layout.spec.tabs[1].spec
    assert.deepEqual(
      [tab.layout.spec.items[0], tab.conditionalRendering.spec.items[0], tab.variables[0], variables[0]].map((one) => one.kind),
      ['AutoGridLayoutItem', 'ConditionalRenderingTimeRangeSize', 'TextVariable', 'CustomVariable'],
    )
  })

  it('creates, adds, unlinks and edits a library panel', async () => {
    await edit('tabbed')
    await pick(1, 'Create library panel')
    await confirm(page, 'Add to the library')
    await pick('Add', 'Library panel')
    await confirm(page, 'Add “One”')
    await pick(3, 'Unlink')
    await page.getByRole('button', { name: 'Undo: Unlink' }).waitFor()
    await pick(1, 'Edit')
    await fill(page, { Title: 'Shared' })
    await save()
    const { elements } = await stored('?apiVersion=v2')
    assert.deepEqual([elements['panel-3'].kind, elements['panel-3'].spec.title], ['Panel', 'One'])
    assert.equal((await api(`library-elements/${elements['panel-1'].spec.libraryPanel.uid}`)).result.model.title, 'Shared')
  })

  it('accepts a panel dropped on a tab, and hides it from viewers with a rule', async () => {
    await edit('tabbed')
    await tile(3)
      .locator('.tile-grip')
      .dragTo(page.getByRole('tab', { name: 'Tab 2' }))
    await pick(3, 'Show/hide rules')
    await add('condition')
    await fill(page, { Value: 'us' })
    await save()
    await press(page, 'Close editor')
    await ready(page, 'dashboard')
    await page.getByRole('tab', { name: 'Tab 2' }).click()
    await waitForText('In eu')
    assert.deepEqual(await page.locator('[data-panel-title]').allTextContents(), ['In eu'])
  })

  it('is saved as a copy if it is provisioned', async () => {
    await edit('filed')
    await waitForText('provisioned from the file')
    await pick(1, 'Duplicate')
    await press(page, 'Save…')
    await press(page, 'Save as…')
    await confirm(page, 'Save')
    await ready(page, 'dashboard')
    const { title, panels } = await stored()
    assert.deepEqual([title, panels.length], ['Filed (copy)', 2])
  })
})
