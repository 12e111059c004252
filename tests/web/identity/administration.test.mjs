// An administrator's first day, on a real node. Each test builds on the previous one.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, afterEach, before, describe, it } from 'node:test'
import { freePort, startNode } from '../node.mjs'
import { findAppearanceFlaws } from '../appearance.mjs'
import { launch, open, picture } from '../support.mjs'

const MARKUP = '<i>On call</i>'

let browser, node, page, context, errors

async function api(method, path, data) {
  const response = await context.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), `${path}: ${await response.text()}`)
  return response.json()
}
const dialog = () => page.locator('dialog[open]')
const press = (name, within = page, role = 'button') => within.getByRole(role, { name, exact: true }).press('Enter')
const follow = (name) => press(name, page.locator('main'), 'link')
const seen = (text, within = page.locator('body :is(main, .toasts)')) => within.getByText(text).first().waitFor()
async function fill(values, within = dialog()) {
  for (const [label, value] of Object.entries(values)) await within.getByLabel(label, { exact: true }).fill(value)
}
async function pick(label, typed, name = typed) {
  await press(new RegExp(`^${label}:`))
  await page.locator('.chooser input').fill(typed)
  await page.locator('.chooser .active', { hasText: name }).waitFor()
  await page.keyboard.press('Enter')
}
async function sent(action) {
  await Promise.all([page.waitForResponse((response) => response.request().method() !== 'GET' && response.ok()), action()])
}
const confirm = (name) => sent(() => press(name, dialog()))
async function go(path) {
  await page.evaluate((to) => {
    history.pushState(null, '', to)
    dispatchEvent(new PopStateEvent('popstate'))
    return new Promise(requestAnimationFrame)
  }, node.url + path)
  await page.locator('.arriving').waitFor({ state: 'detached' })
}
async function checkAppearance(name) {
  await page.locator('main[data-state=ready]').waitFor()
  await page.evaluate(() => document.querySelectorAll('.toast button').forEach((button) => button.click()))
  errors.push(...(await findAppearanceFlaws(page, `admin-${name}`)))
}

before(async () => {
  node = await startNode({ subPath: '/md', settings: { MD_USERS_DEFAULT_THEME: 'system' } })
  browser = await launch()
  ;({ page, context, errors } = await open({ browser, mock: node }, '/'))
})
afterEach(() =>
  assert.deepEqual(
    errors.splice(0).filter((line) => !/status of (400|412)/.test(line)),
    [],
  ),
)
after(async () => {
  await browser?.close()
  await node?.stop()
})

describe('administration by keyboard', () => {
  it('chooses which viewers may send their own queries', async () => {
    await checkAppearance('home')
    await go('/org')
    await page.getByLabel('Viewers who may send their own queries').selectOption('No viewers')
    await sent(() => press('Change access'))
    assert.deepEqual(await api('GET', 'org/access'), { viewersMayQuery: false, tokensMayQuery: false })
    await go('/')
    await api('POST', 'folders', { uid: 'prod', title: 'Production' })
    for (const title of ['Latency', 'Errors']) await api('POST', 'dashboards/db', { folderUid: 'prod', dashboard: { uid: title, title } })
  })

  it('creates a user from the palette, keeps the form if the name is taken, and changes the role', async () => {
    await page.keyboard.press('Control+k')
    await page.getByRole('combobox').fill('>New user')
    await page.keyboard.press('Enter')
    await fill({ 'User name': 'admin', Name: 'Night shift', 'E-mail': 'pager@example.org', Password: 'night' })
    await seen('at least 8 characters', dialog())
    await fill({ Password: 'night shift' })
    await press('Create')
    await seen('already exists')
    await fill({ 'User name': 'night' })
    await confirm('Create')
    await press(/^Role, /)
    await sent(() => press('No role', page, 'menuitemradio'))
    assert.equal((await api('GET', 'org/users?query=night'))[0].role, 'None')
    await checkAppearance('user')
    await follow('Members')
    await checkAppearance('members')
  })

  it('grants a team access to a folder and explains why its member may edit', async () => {
    await go('/org/teams/new')
    await fill({ Name: MARKUP })
    await confirm('Create')
    await press('Add member')
    await pick('User', 'pager@', 'night')
    await confirm('Add')
    await pick('Home', 'Errors')
    await sent(() => press('Save', page.getByRole('region', { name: /^Default preferences/ })))
    assert.equal((await api('GET', 'teams/1/preferences')).homeDashboardUID, 'Errors')
    await checkAppearance('team')
    await go('/dashboards/f/prod')
    await follow('Permissions')
    await pick('Check a user', 'night')
    await seen('night cannot view it.')
    await press('Add permission')
    await dialog().getByLabel('Granted to').selectOption('Team')
    await pick('Team', 'On call')
    await dialog().getByLabel('Permission').selectOption('Edit')
    await confirm('Add')
    await seen(`Edit, as a member of the team “${MARKUP}”`)
    await checkAppearance('permissions')
  })

  it("pages and searches on the server, and lists a team's permissions before deleting it", async () => {
    for (let number = 10; number < 62; number += 1) await api('POST', 'teams', { name: `Team ${number}` })
    await go('/org/teams')
    await press('Next')
    await seen('51–53 of 53')
    await page.getByRole('searchbox').fill('CALL')
    await follow(MARKUP)
    await press('Delete…')
    await seen('Permissions on folders: Production', dialog())
    await checkAppearance('deletion')
    await confirm('Delete')
    await seen('1–50 of 52')
  })

  it('shows a token once, and the token works until it is deleted', async () => {
    await go('/org/serviceaccounts/create')
    await fill({ Name: 'Pipeline' })
    await confirm('Create')
    await press('New token')
    await fill({ Name: 'deploy', 'Expires in (days)': '30' })
    await confirm('Create')
    const headers = { Authorization: `Bearer ${await page.getByLabel('Your new token').inputValue()}` }
    assert.equal((await fetch(`${node.url}/api/search`, { headers })).status, 200)
    await checkAppearance('account')
    await press('Delete: deploy')
    await confirm('Delete')
    assert.equal((await fetch(`${node.url}/api/search`, { headers })).status, 401)
  })

  it('invites a user and revokes the invitation', async () => {
    await go('/org/users/invite')
    await fill({ 'E-mail or user name': 'guest@example.org' })
    await checkAppearance('invitation')
    await confirm('Invite')
    await press('Delete: guest@example.org')
    await confirm('Delete')
    assert.deepEqual(await api('GET', 'org/invites'), [])
  })

  it('hides administration from a member, and revokes their session', async () => {
    await api('PUT', 'admin/users/2/password', { password: 'night' })
    const other = await open({ browser, mock: node }, '/admin/users', { user: 'night' })
    await seen('Permission denied', other.page)
    assert.equal(await other.page.getByRole('link', { name: 'Administration' }).count(), 0)
    await go('/admin/users/edit/2')
    await press('Sign out everywhere…')
    await confirm('Revoke session')
    assert.equal((await other.context.request.get(`${node.url}/api/user`)).status(), 401)
    await other.context.close()
  })

  it('saves a SQL data source, and shows which node cannot reach it and what uses it', async () => {
    await go('/connections/datasources/new')
    await page.getByRole('radio', { name: 'PostgreSQL' }).press('Space')
    await fill(
      { Name: 'Shop', 'Host and port': `127.0.0.1:${await freePort()}`, Database: 'shop', 'User name': 'reader', Password: 'word' },
      page,
    )
    await press('Add and test')
    await seen('Failing')
    await checkAppearance('source')
    const { uid, type, jsonData, secureJsonFields } = await api('GET', 'datasources/name/Shop')
    assert.deepEqual([jsonData, secureJsonFields], [{ database: 'shop' }, { password: true }])
    await api('POST', 'dashboards/db', {
      dashboard: { title: 'Orders', panels: [{ id: 1, type: 'table', datasource: { uid, type }, targets: [{ refId: 'A' }] }] },
    })
    await press('Delete…')
    await seen('Dashboards: Orders', dialog())
    await press('Cancel')
  })

  it('shows the settings that a data source type describes', async () => {
    await page.goto(`${node.url}/datasources/new`)
    await page.getByRole('radio', { name: 'InfluxDB' }).press('Space')
    await page.getByLabel('Query language').selectOption('Flux')
    await fill({ Name: 'Sensors', URL: `http://127.0.0.1:${await freePort()}`, 'Default bucket': 'plant', Token: 'word' }, page)
    await picture(page, 'admin-flux')
    await press('Add and test')
    await seen('Failing')
    const { jsonData, secureJsonFields } = await api('GET', 'datasources/name/Sensors')
    assert.deepEqual([jsonData, secureJsonFields], [{ version: 'Flux', defaultBucket: 'plant' }, { token: true }])
  })

  it('creates a playlist in the selected order', async () => {
    await go('/playlists/new')
    await fill({ Name: 'Wall' }, page)
    await pick('Add a dashboard', 'Latency')
    await pick('Add a dashboard', 'Errors')
    await press('Up: Errors')
    await checkAppearance('playlist')
    await sent(() => press('Save'))
    await seen('1–1 of 1')
    const { items } = await api('GET', `playlists/${(await api('GET', 'playlists'))[0].uid}`)
    assert.deepEqual(
      items.map((item) => item.value),
      ['Errors', 'Latency'],
    )
  })

  it('does not delete a library panel that a dashboard uses', async () => {
    await go('/library-panels/new')
    await fill({ Name: 'Load' }, page.getByRole('region', { name: 'Library panel' }))
    await checkAppearance('library')
    await sent(() => press('Save'))
    const [{ uid }] = (await api('GET', 'library-elements')).result.elements
    await api('POST', 'dashboards/db', { dashboard: { title: 'Hosts', panels: [{ id: 1, libraryPanel: { uid, name: 'Load' } }] } })
    await page.getByRole('searchbox').fill('loa')
    await seen('1 dashboard')
    await press('Delete: Load')
    await seen('Hosts', dialog())
    await page.keyboard.press('Escape')
  })

  it('deletes a snapshot, and pauses a public link', async () => {
    await api('POST', 'snapshots', { name: 'Last outage', dashboard: { title: 'Then', panels: [] } })
    await go('/dashboard/snapshots?query=outa')
    await press('Delete: Last outage')
    await confirm('Delete')
    await follow('Public dashboards')
    await press('Make a dashboard public')
    await pick('Dashboard', 'Latency')
    await confirm('Save')
    await press('Edit: Latency')
    await page.getByLabel('Link enabled').press('Space')
    await confirm('Save')
    await seen('Paused')
    await checkAppearance('public')
  })

  it("lists what uses a folder's dashboards, and explains why a library panel in use blocks deletion", async () => {
    const [{ uid, version }] = (await api('GET', 'library-elements')).result.elements
    await go('/dashboards')
    await page.getByRole('checkbox', { name: /Production/ }).press('Space')
    await press('Delete…')
    await seen('Playlists: Wall', dialog())
    await seen('Public links: Latency', dialog())
    await press('Cancel', dialog())
    await api('PATCH', `library-elements/${uid}`, { kind: 1, version, folderUid: 'prod' })
    await press('Delete…')
    await seen('Library panels in use: Load', dialog())
    assert.ok(await dialog().getByRole('button', { name: 'Delete', exact: true }).isDisabled())
    await checkAppearance('deletion-refused')
    await press('Cancel', dialog())
  })

  it('pages through the dashboards of a folder in both sort orders', async () => {
    for (let number = 100; number < 200; number += 1)
      await api('POST', 'dashboards/db', { folderUid: 'prod', dashboard: { title: `Shop ${number}` } })
    await go('/dashboards/f/prod')
    await press('Next')
    await seen('101–102')
    await seen('Shop 199')
    await checkAppearance('folder')
    await press('Name')
    await seen('1–100')
    assert.match(await page.locator('tbody tr').first().innerText(), /Shop 199/)
  })

  it('restores a dashboard after warning about its public link', async () => {
    await api('POST', 'dashboards/db', { dashboard: { uid: 'binned', title: 'Binned' } })
    await api('POST', 'dashboards/uid/binned/public-dashboards', { isEnabled: true })
    await api('DELETE', 'dashboards/uid/binned')
    await go('/dashboard/recently-deleted')
    await press('Restore: Binned')
    await seen('Public links that work again: Binned', dialog())
    await confirm('Restore')
    await seen('Restored “Binned”')
  })

  it('shows the other lists', async () => {
    await api('POST', 'snapshots', { name: MARKUP, dashboard: { title: 'Then', panels: [] } })
    await api('POST', 'org/invites', { loginOrEmail: 'guest@example.org', name: MARKUP, role: 'Editor' })
    for (const path of [
      'admin/users',
      'admin/authentication',
      'admin/orgs',
      'admin/orgs/edit/1',
      'org/teams?page=2',
      'org/invites',
      'org/serviceaccounts',
      'playlists',
      'library-panels',
      'dashboard/snapshots',
      'profile/select-org',
    ]) {
      await go(`/${path}`)
      await checkAppearance(path.replaceAll(/\W/g, '-'))
      assert.notEqual(await page.locator('main tbody tr').count(), 0, path)
    }
  })

  it('lists who can see a folder on request, with a filter, pages and CSV', async () => {
    await api('POST', 'folders', { uid: 'salaries', title: 'Salaries' })
    await api('POST', 'folders/salaries/permissions', { items: [] })
    await api('POST', 'dashboards/db', { folderUid: 'salaries', dashboard: { uid: 'pay', title: 'Payroll' } })
    const { accessToken } = await api('POST', 'dashboards/uid/pay/public-dashboards', { isEnabled: true })
    for (let number = 10; number < 62; number += 1) await api('POST', 'serviceaccounts', { name: `Export ${number}`, role: 'Viewer' })
    await go('/dashboards/f/salaries')
    await follow('Permissions')
    const card = page.getByRole('region', { name: 'Who can see this?' })
    await press('Show list', card)
    await seen('Public link', card.locator('tbody tr').first())
    assert.equal(await card.getByText('Export 10').count(), 0)
    await checkAppearance('audience')

    await press('Add permission')
    await dialog().getByLabel('Granted to').selectOption('Role')
    await pick('Role', 'Viewer')
    await confirm('Add')
    await seen('1–50 of', card)
    await press('Next', card)
    await seen('51–', card)
    await card.getByRole('searchbox').fill('EXPORT-61 viewer')
    await seen('1–1 of 1', card)
    const [download] = await Promise.all([page.waitForEvent('download'), press('Download all as CSV', card, 'link')])
    const csv = await readFile(await download.path(), 'utf8')
    assert.ok(csv.includes('export-10') && !csv.includes(accessToken), csv)
  })

  it('creates an organisation and switches to it', async () => {
    await go('/org/new')
    await fill({ Name: 'Laboratory' })
    await confirm('Create')
    await seen('1–1 of 1')
    await go('/profile/select-org')
    await Promise.all([page.waitForEvent('load'), press('Switch to: Laboratory')])
    await press('Administration', page, 'link')
    await follow('This organisation')
    assert.equal(await page.getByLabel('Name', { exact: true }).inputValue(), 'Laboratory')
    assert.equal(await page.getByLabel('Viewers who may send their own queries').inputValue(), 'tokens')
    await checkAppearance('organisation')
  })
})
