// The stream of POST /api/dashboards/uid/:uid/view and what a panel has to draw, as shared/api describes them.
// Additions are optional members only, so nodes and clients of neighbouring releases understand each other.
import type { AnnotationsLine, DashboardLine, EndLine, ErrorLine, MovedLine, PanelLine, ResponseLine, RowsLine, VariableLine } from '../../generated/api'

export type * from '../../generated/api'

/** A palette name (`green`, `dark-red`, `series-3`, `text`, `transparent`) or `#rrggbb[aa]`; themes map the names. */
export type Colour = string
export type Line = DashboardLine | VariableLine | PanelLine | RowsLine | ResponseLine | AnnotationsLine | MovedLine | ErrorLine | EndLine
