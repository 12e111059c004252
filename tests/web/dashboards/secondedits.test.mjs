// Imports, deletions, restores and concurrent edits lose nothing without saying so. Runs against a real node.
import assert from 'node:assert/strict'
import { after, afterEach, before, describe, it } from 'node:test'
import { confirm, field, fill, follow, press } from '../alertforms.mjs'
import { startNode } from '../node.mjs'
import { launch, open, picture, ready } from '../support.mjs'

let browser, node, page, errors

before(async () => {
  node = await startNode()
  browser = await launch()
  ;({ page, errors } = await open({ browser, mock: node }, '/dashboards', { viewport: { width: 1440, height: 900 } }))
})
after(() => Promise.all([browser?.close(), node?.stop()]))
afterEach(() => assert.deepEqual(errors.splice(0), []))

async function api(method, path, data) {
  const response = await page.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), await response.text())
  return response.json()
}
const go = (path, tab = page) => tab.goto(`${node.url}/${path}`)
const seen = (text, within = page) => within.getByText(text).first().waitFor()
const dialog = () => page.getByRole('dialog')
const text = (title) => ({ type: 'text', title, options: { content: 'Text' } })
const save = (uid, more = {}, folderUid = '') =>
  api('POST', 'dashboards/db', { dashboard: { uid, title: uid, schemaVersion: 39, ...more }, folderUid, overwrite: true })
const titles = async (query) => (await api('GET', `search?query=${query}`)).map((hit) => hit.title)

async function libraryPanel(uid, folderUid = '', model = text(uid)) {
  await api('POST', 'library-elements', { uid, name: uid, kind: 1, folderUid, model })
  return { panels: [{ id: 1, gridPos: { x: 0, y: 0, w: 12, h: 4 }, libraryPanel: { uid, name: uid } }] }
}
async function askToDelete(query, names) {
  await go(`dashboards?query=${query}`)
  for (const name of names) await page.getByRole('checkbox', { name: new RegExp(`${name}”?$`) }).press('Space')
  await press(page, 'Delete…')
}
async function confirmDeletion(folder) {
  await dialog().getByRole('textbox').fill(folder)
  await confirm(page, 'Delete')
}

describe('an import with the UID of another dashboard', () => {
  async function paste(title) {
    await go('dashboards/import')
    await fill(page, { 'Or paste the dashboard JSON': JSON.stringify({ uid: 'hosts', title, version: 1, panels: [] }) })
    await seen('“Hosts” in Dashboards has the same UID')
  }

  it('names that dashboard and makes a copy', async () => {
    await save('hosts', { title: 'Hosts' })
    await paste('Staging hosts')
    await picture(page, 'import-same-uid')
    await press(page, 'Import')
    await page.waitForURL('**/d/**')
    assert.deepEqual(await titles('hosts'), ['Hosts', 'Staging hosts'])
  })

  it('replaces it on request', async () => {
    await paste('New hosts')
    await page.getByRole('checkbox', { name: 'Overwrite the existing dashboard “Hosts”' }).check()
    await press(page, 'Import')
    await page.waitForURL('**/d/hosts/**')
    assert.deepEqual(await titles('hosts'), ['New hosts', 'Staging hosts'])
  })
})

describe('a bulk deletion', () => {
  it('deletes a dashboard with its selected folder', async () => {
    await api('POST', 'folders', { uid: 'zeta', title: 'Zeta' })
    await save('board', { title: 'Zeta board' }, 'zeta')
    await askToDelete('zeta', ['Zeta', 'Zeta board'])
    await confirmDeletion('Zeta')
    await seen('Deleted 2 items')
  })

  it('is blocked only by dashboards that stay, and names them', async () => {
    for (const uid of ['eta-a', 'eta-b']) await api('POST', 'folders', { uid, title: uid })
    const using = await libraryPanel('Load', 'eta-a')
    await save('eta-top', using)
    await save('inside', using, 'eta-b')
    await askToDelete('eta-', ['eta-a', 'eta-top'])
    await seen('Library panels in use: Load (inside)', dialog())
    await askToDelete('eta-', ['eta-a', 'eta-b', 'eta-top'])
    await confirmDeletion('eta-a')
    await seen('Deleted 3 items')
    assert.match(errors.shift(), /403/) // eta-a is tried before eta-b
    assert.deepEqual(await titles('eta-'), [])
  })
})

describe('the trash', () => {
  it('offers another name when the name is in use', async () => {
    await api('POST', 'folders', { uid: 'zeta', title: 'Zeta' })
    await go('dashboard/recently-deleted')
    await press(page, 'Restore: Zeta')
    await seen('because the former UID is in use: Zeta', dialog())
    await press(dialog(), 'Restore')
    await seen('the name "Zeta" is in use there', dialog())
    assert.match(errors.shift(), /409/)
    await picture(page, 'restore-name-in-use')
    await fill(dialog(), { Name: 'Zeta before' })
    await confirm(page, 'Restore')
    assert.deepEqual(await titles('zeta'), ['Zeta', 'Zeta before', 'Zeta board'])
  })

  it('offers another place', async () => {
    await go('dashboard/recently-deleted')
    await press(page, 'Restore: inside')
    await field(dialog(), 'Folder').selectOption({ label: 'Dashboards' })
    await confirm(page, 'Restore')
    await seen('"inside" lacks the library panel Load')
    assert.equal((await api('GET', 'dashboards/uid/inside')).meta.folderUid, '')
  })
})

describe('folders', () => {
  it('are created from a new dashboard and from Save', async () => {
    async function create(within, name) {
      await press(within, 'New folder')
      await fill(dialog().last(), { Name: name })
      await picture(page, `new-folder-${name}`)
      await press(dialog().last(), 'Create folder')
      await within.locator('option:checked', { hasText: name }).first().waitFor({ state: 'attached' })
    }
    await go('dashboards/new')
    await fill(page, { Title: 'Iota board' })
    await create(page, 'Iota')
    await press(page, 'Create dashboard')
    await press(page, 'Save…')
    await create(dialog().first(), 'Iota-sub')
    await picture(page, 'save-in-new-folder')
    await confirm(page, 'Save')
    const [board] = await api('GET', 'search?query=Iota board')
    const folder = await api('GET', `folders/${board.folderUid}`)
    assert.deepEqual([folder.parents[0].title, folder.title], ['Iota', 'Iota-sub'])
  })

  it('are searched with their subfolders', async () => {
    const [outer] = await api('GET', 'search?query=Iota')
    await go(`dashboards/f/${outer.uid}?query=board`)
    await page.getByRole('row', { name: /Iota board Iota-sub/ }).waitFor()
    assert.equal(await page.getByRole('row').count(), 2)
  })

  it('are restored together with other items, also on a phone', async () => {
    const [outer, inner, board] = await api('GET', 'search?query=Iota')
    await save('iota-unticked', {}, outer.uid)
    await api('DELETE', `dashboards/uid/${board.uid}`)
    await api('DELETE', `folders/${outer.uid}`)
    await page.setViewportSize({ width: 390, height: 800 })
    await go('dashboard/recently-deleted?query=iota')
    for (const { title } of [board, inner, outer]) await page.getByRole('checkbox', { name: new RegExp(`${title}”?$`) }).check()
    await picture(page, 'trash-on-a-phone')
    assert.ok((await page.getByRole('columnheader', { name: 'Name' }).boundingBox()).width > 150)
    await page.setViewportSize({ width: 1440, height: 900 })
    await press(page, 'Restore selected')
    await seen('Also restored: iota-unticked', dialog())
    await confirm(page, 'Restore')
    await seen('Restored 3 items')
    assert.deepEqual(await titles('iota'), ['Iota', 'Iota-sub', 'Iota board', 'iota-unticked'])
  })
})

describe('a library panel', () => {
  it('is not called unused while a deleted dashboard uses it', async () => {
    await save('sales', await libraryPanel('Revenue'))
    await api('DELETE', 'dashboards/uid/sales')
    await go('library-panels')
    await seen('0 dashboards, and 1 in Recently deleted')
    await press(page, 'Delete: Revenue')
    await seen('1 deleted dashboard uses it', dialog())
  })

  it('previews with a value for its variable, and asks before it drops an edit', async () => {
    await libraryPanel('Host', '', { ...text('Host'), options: { content: 'Load of $host' } })
    await go('library-panels/edit/Host')
    await fill(page, { 'Value of $host in the preview': 'web-1' })
    await seen('Load of web-1')
    await picture(page, 'library-variable')
    await fill(page, { Title: 'Edited' })
    await follow(page, 'Playlists')
    await confirm(page, 'Cancel')
    assert.equal(await field(page, 'Title').inputValue(), 'Edited')
    await press(page, 'Save')
    await page.waitForURL('**/library-panels')
  })

  it('offers both sides of a conflict, saves one version, and appears on the other open dashboards', async () => {
    const using = await libraryPanel('Shared')
    for (const uid of ['first', 'second']) await save(uid, using)
    const other = await page.context().newPage()
    const subscribed = other
      .waitForEvent('websocket')
      .then((socket) => socket.waitForEvent('framereceived', ({ payload }) => payload.includes('epoch')))
    await go('d/second', other)
    await subscribed
    await go('d-edit/first')
    await press(page, 'Edit “Shared”')
    await fill(page, { Title: 'Mine' })
    await press(page, 'Save…')
    await fill(page, { Message: 'Retitled' })
    await api('PATCH', 'library-elements/Shared', { kind: 1, version: 1, model: text('Theirs') })
    await seen('Theirs', other)
    await press(dialog(), 'Save')
    await page.getByRole('group', { name: 'Conflict in Shared › title' }).getByRole('radio', { name: 'Keep mine' }).check()
    assert.match(errors.shift(), /412/)
    await picture(page, 'library-conflict')
    await confirm(page, 'Save')
    await seen('Mine', other)
    await other.close()
    assert.equal((await api('GET', 'dashboards/uid/first')).dashboard.version, 2)
  })
})

it('a playlist asks before it drops an edit, and only then', async () => {
  const { uid } = await api('POST', 'playlists', { name: 'Wall', items: [{ type: 'dashboard_by_uid', value: 'hosts' }] })
  await go(`playlists/edit/${uid}`)
  await fill(page, { Name: 'Hall' })
  await follow(page, 'Library panels')
  await confirm(page, 'Cancel')
  await fill(page, { Name: 'Wall' })
  await follow(page, 'Library panels')
  await page.waitForURL('**/library-panels')
})

it("the versions follow a colleague's save, and a restore says that it reverts it", async () => {
  for (const description of ['One', 'Two']) await save('history', { description })
  await go('d-edit/history')
  await ready(page, 'editor')
  await press(page, 'Settings')
  await follow(page, 'Versions')
  await page.getByRole('button', { name: 'Compare version 2' }).waitFor()
  await save('history', { description: 'Three' })
  await page.getByRole('button', { name: 'Compare version 3' }).waitFor()
  await press(page, 'Restore version 1')
  await seen('This also reverts version 3, which admin saved', dialog())
  await picture(page, 'restore-over-colleague')
  await confirm(page, 'Restore')
  await seen('Restored from version 1')
})

describe('a small form asks before it drops an edit', () => {
  const answer = (name) =>
    press(
      page
        .getByRole('dialog')
        .filter({ hasText: /Discard/ })
        .last(),
      name,
    )

  it('when its dialog is cancelled', async () => {
    await go('dashboards')
    await press(page, 'New folder')
    await fill(dialog(), { Name: 'Draft' })
    await picture(page, 'new-folder')
    await press(dialog(), 'Cancel')
    await answer('Cancel')
    assert.equal(await field(dialog(), 'Name').inputValue(), 'Draft')
    await press(dialog(), 'Cancel')
    await answer('Discard')
    await dialog().waitFor({ state: 'detached' })
  })

  it('when another annotation is chosen', async () => {
    await api('POST', 'datasources', { name: 'test', type: 'testdata', access: 'proxy', isDefault: true })
    await save('noted', { panels: [{ id: 1, type: 'timeseries', title: 'Load', targets: [{ scenarioId: 'random_walk' }] }] })
    const { id } = await api('POST', 'annotations', { dashboardUID: 'noted', text: 'Stored', time: Date.now() - 60_000 })
    await go('d/noted')
    await page.locator('.u-over').waitFor()
    await page.locator('.p-head [aria-haspopup]').click()
    await page.getByRole('menuitem', { name: 'Annotate' }).click()
    const [which, input] = [dialog().getByRole('combobox'), dialog().locator('textarea')]
    await input.fill('Mine')
    await which.selectOption(String(id))
    await answer('Cancel')
    await page.waitForFunction(() => document.querySelector('dialog select').value === '0')
    assert.equal(await input.inputValue(), 'Mine')
    await which.selectOption(String(id))
    await answer('Discard')
    await page.waitForFunction(() => document.querySelector('dialog textarea').value === 'Stored')
  })

  for (const [path, label] of [
    ['dashboards/new', 'Title'],
    ['dashboards/import', 'Or paste the dashboard JSON'],
    ['profile/password', 'New password'],
  ]) {
    it(`when a link leaves ${path}`, async () => {
      await go(path)
      await fill(page, { [label]: '{' })
      await page.locator('a[href$="/dashboards"]:visible').first().click()
      await answer('Cancel')
      assert.equal(await field(page, label).inputValue(), '{')
    })
  }
})
