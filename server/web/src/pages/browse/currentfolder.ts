import { withQuery } from '../../api/client'
import { view } from '../../app/router'

/** The address of a page that makes a dashboard, with the folder that is open now. */
export const inThisFolder = (path: string): string =>
  withQuery(path, { folder: view.value?.route.page === 'dashboards' ? view.value.params['uid'] : undefined })
