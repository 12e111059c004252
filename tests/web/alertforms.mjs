// Fills in the alerting forms as a user would. `page` is signed in, and `url` is that of a node or a load balancer.
export const field = (within, label) => within.getByLabel(label, { exact: true })
export const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
export const follow = (within, name) => within.getByRole('link', { name, exact: true }).click()

export async function fill(within, values) {
  for (const [label, value] of Object.entries(values)) await field(within, label).last().fill(value)
}

/** Clicks the named button of the open dialog and waits until the dialog has closed. */
export async function confirm(page, action) {
  await press(page.getByRole('dialog'), action)
  await page.getByRole('dialog').waitFor({ state: 'detached' })
}

/** `integrations` maps types to field labels and values: `{ webhook: { URL: … }, email: { Addresses: … } }`. */
export async function createContactPoint(page, url, name, integrations) {
  await page.goto(`${url}/alerting/contact-points`)
  await press(page, 'New contact point')
  await fill(page, { Name: name })
  for (const [index, [type, settings]] of Object.entries(integrations).entries()) {
    if (index > 0) await press(page, 'Add integration')
    await field(page, 'Type').nth(index).selectOption(type)
    await fill(page, settings)
  }
  await confirm(page, 'Save')
}

/** Creates a rule in a new folder that notifies `contactPoint` as soon as `query` is above `threshold`. Returns its uid. */
export async function createRule(page, url, { name, source, query, threshold, folder, contactPoint, every = '10s', beforeSave }) {
  await page.goto(`${url}/alerting/list`)
  await follow(page, 'New rule')
  await fill(page, { Name: name })
  await field(page, 'Data source').selectOption({ label: source })
  await fill(page, { Query: query, Threshold: String(threshold) })
  await press(page, 'New folder')
  await fill(page.getByRole('dialog'), { Name: folder })
  await confirm(page, 'Save')
  await press(page, 'Add label')
  await fill(page, {
    Label: 'team',
    Value: 'core',
    'Evaluation interval': every,
    'Pending period': '0s',
    Summary: 'It is at {{ $values.B }}',
  })
  await field(page, 'Contact point').selectOption(contactPoint)
  await press(page, 'Advanced')
  await fill(page, { 'Group wait': '1s' })
  await beforeSave?.()
  await press(page, 'Save')
  await page.waitForURL('**/view')
  return page.url().split('/').at(-2)
}
