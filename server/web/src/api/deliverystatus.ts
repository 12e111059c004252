// Totals over all notifications of the organisation; shared/api/alerting/deliverystatus.h defines pending, overdue and failed.
import type { NotificationDismissal } from '../../generated/api'
import * as Api from '../../generated/decoders'
import { get, post } from './alertcalls'
import { number, object } from './decode'
import type { Result } from './result'

export type DeliveryTotals = Api.DeliveryStatus
export type DeliveryCounts = Pick<DeliveryTotals, 'pending' | 'overdue' | 'failed'>

export const problemsIn = ({ overdue, failed }: DeliveryCounts): number => overdue + failed
export const getDeliveryTotals = (signal: AbortSignal): Promise<Result<DeliveryTotals>> =>
  get('api/alerting/delivery-status?brief=true', Api.DeliveryStatus, signal)
export const dismissFailures = (which: NotificationDismissal): Promise<Result<{ dismissed: number }>> =>
  post('api/alerting/notifications/dismiss', which, object({ dismissed: number }))

export type HaStatus = Api.HaStatus
export const getHaStatus = (from: string, signal: AbortSignal): Promise<Result<HaStatus>> =>
  get(`api/alerting/ha-status?from=${encodeURIComponent(from)}`, Api.HaStatus, signal)
