import { withQuery } from '../../api/client'
import { view } from '../../app/router'

/** Adds the current folder to the URL of a page that creates a dashboard. */
export const withCurrentFolder = (path: string): string =>
  withQuery(path, { folder: view.value?.route.page === 'dashboards' ? view.value.params['uid'] : undefined })
