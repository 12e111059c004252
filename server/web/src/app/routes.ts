import type { Route } from './router'

const browse = (): ReturnType<Route['load']> => import('../pages/browse/page')
const sources = (): ReturnType<Route['load']> => import('../pages/datasources/page')
const source = (): ReturnType<Route['load']> => import('../pages/datasources/edit')
const admin = (): ReturnType<Route['load']> => import('../pages/admin/page')
const collections = (): ReturnType<Route['load']> => import('../pages/browse/collections')
const imported = (): ReturnType<Route['load']> => import('../pages/import/page')
const alerting = (): ReturnType<Route['load']> => import('../pages/alerting/page')
const visit = (): ReturnType<Route['load']> => import('../sharing/shareddashboard')
const dashboard = (): ReturnType<Route['load']> => import('../dashboards/page')
const created = (): ReturnType<Route['load']> => import('../pages/newdashboard/page')

/** Every page, its address, and where its code is. Addresses under `connections` and `dashboard` are those people already share. */
export const routes: Route[] = [
  { pattern: '', page: 'home', load: () => import('../pages/home/page') },
  { pattern: 'd/:uid/:slug?', page: 'dashboard', load: dashboard },
  { pattern: 'd-solo/:uid/:slug?', page: 'dashboard', load: dashboard },
  { pattern: 'dashboard/snapshot/:key', page: 'visit', load: visit },
  { pattern: 'public-dashboards/:token', page: 'visit', load: visit },
  { pattern: 'playlists/play/:uid', page: 'player', load: () => import('../sharing/player') },
  { pattern: 'd-edit/:uid', page: 'editor', load: () => import('../editor/page') },
  { pattern: 'dashboards/import', page: 'import', load: imported },
  { pattern: 'dashboard/import', page: 'import', load: imported },
  { pattern: 'dashboards/new', page: 'newdashboard', load: created },
  { pattern: 'dashboard/new', page: 'newdashboard', load: created },
  { pattern: 'dashboards', page: 'dashboards', load: browse },
  { pattern: 'dashboards/f/:uid/:slug?', page: 'dashboards', load: browse },
  { pattern: 'datasources', page: 'datasources', load: sources },
  { pattern: 'datasources/new', page: 'datasource', load: source },
  { pattern: 'datasources/edit/:uid', page: 'datasource', load: source },
  { pattern: 'connections/datasources', page: 'datasources', load: sources },
  { pattern: 'connections', page: 'datasources', load: sources },
  { pattern: 'connections/add-new-connection', page: 'datasource', load: source },
  { pattern: 'connections/datasources/new', page: 'datasource', load: source },
  { pattern: 'connections/datasources/edit/:uid', page: 'datasource', load: source },
  { pattern: 'profile/:tab?', page: 'profile', load: () => import('../pages/profile/page') },
  { pattern: 'explore', page: 'explore', load: () => import('../pages/explore/page') },
  { pattern: 'traces/:source/:id', page: 'trace', load: () => import('../pages/explore/tracepage') },
  { pattern: 'admin/cluster', page: 'cluster', load: () => import('../pages/cluster/page') },
  { pattern: 'admin/authentication/*', page: 'admin', load: () => import('../pages/admin/authentication/page') },
  { pattern: 'alerting/*', page: 'alerting', load: alerting },
  { pattern: 'alerting', page: 'alerting', load: alerting },
  { pattern: 'reports/*', page: 'reports', load: () => import('../pages/reports/page') },
  { pattern: 'api-docs', page: 'apidocs', load: () => import('../pages/apidocs/page') },
  ...['admin/*', 'org/*'].map((pattern) => ({ pattern, page: 'admin', load: admin })),
  ...['playlists/*', 'library-panels/*', 'dashboard/snapshots', 'dashboard/public', 'dashboard/recently-deleted', 'dashboards/f/*'].map((pattern) => ({ pattern, page: 'collections', load: collections })),
  { pattern: '*', page: 'notfound', load: () => import('../pages/notfound') },
]
