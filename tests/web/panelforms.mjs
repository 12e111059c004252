// Exports the editor's option lists. They are TypeScript, so tests load this file through Vite.
export { withValue } from '../../server/web/src/editor/json'
export { KINDS, settingsOf } from '../../server/web/src/editor/panel/options/kinds'
export { TRANSFORMATIONS } from '../../server/web/src/editor/panel/options/transformations'
export { under, withShown } from '../../server/web/src/queries/form/setting'
