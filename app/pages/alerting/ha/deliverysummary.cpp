#include "pages/alerting/ha/deliverysummary.h"

#include "models/texts.h"
#include "widgets/banner.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct DeliveryTexts
{
    Q_DECLARE_TR_FUNCTIONS(Delivery)
};

/// Names the contact points that have problems. If there is only one, includes its last error.
QString failingReceiversText(const DeliveryStatus &status)
{
    std::vector<ReceiverDeliveryStatus> failing = status.receivers;
    std::erase_if(failing, [](const ReceiverDeliveryStatus &each) { return each.overdue + each.failed == 0; });
    if (failing.size() == 1 && !failing.front().lastError.isEmpty())
        return DeliveryTexts::tr("Last error of %1: %2.").arg(failing.front().name, failing.front().lastError.left(200));
    constexpr std::size_t maxNamed = 5;
    QStringList names;
    for (std::size_t i = 0; i < std::min(failing.size(), maxNamed); ++i)
        names.append(failing[i].name);
    if (failing.size() > maxNamed)
        names.append(u"…"_s);
    return names.isEmpty() ? QString() : DeliveryTexts::tr("Affected contact points: %1.").arg(names.join(u", "_s));
}

} // namespace

void fetchDeliveryStatus(ClusterClient &client, QObject *context, DeliveryScope scope,
                         std::function<void(const Result<DeliveryStatus> &)> done)
{
    const QString query = scope == DeliveryScope::Undelivered ? u"?brief=true"_s : QString();
    client.fetch<DeliveryStatus>({.path = u"/api/alerting/delivery-status"_s + query}, context, std::move(done));
}

Cell undeliveredCell(const ReceiverDeliveryStatus &counts)
{
    const QString failed = numberText(static_cast<double>(counts.failed));
    const QString text =
        counts.pending == 1
            ? DeliveryTexts::tr("1 notification pending, %1 failed").arg(failed)
            : DeliveryTexts::tr("%1 notifications pending, %2 failed").arg(numberText(static_cast<double>(counts.pending)), failed);
    return {text, {}, counts.failed > 0 ? State::Down : counts.overdue > 0 ? State::Warning : State::Info, counts.lastError};
}

void showDeliverySummary(Banner &banner, const Result<DeliveryStatus> &status, const QString &more)
{
    if (!status)
        return banner.showMessage(State::Unknown, DeliveryTexts::tr("Delivery status unknown."), more);
    if (status->shadowMode && status->problems() == 0)
        return banner.showMessage(State::Warning, DeliveryTexts::tr("Shadow mode: no notifications are sent."), more);
    if (status->pending + status->failed == 0) {
        const bool hadFailures = status->states.contains(u"dead"_s) || status->states.contains(u"unknown"_s);
        return banner.showMessage(State::Ok,
                                  hadFailures ? DeliveryTexts::tr("Nothing is pending, and no failure needs attention.")
                                              : DeliveryTexts::tr("All notifications delivered."),
                                  more);
    }
    const Cell totals = undeliveredCell({.pending = status->pending, .overdue = status->overdue, .failed = status->failed});
    QStringList messages{failingReceiversText(*status), more};
    if (status->overdue > 0)
        messages.prepend(DeliveryTexts::tr("The oldest has waited for %1.").arg(durationText(status->oldestPendingSeconds * 1'000)));
    messages.removeAll(QString());
    banner.showMessage(totals.state, totals.text + u'.', messages.join(u' '),
                       status->problems() > 0 ? DeliveryTexts::tr("Show problems") : QString());
}

Badge deliveryBadge(const DeliveryStatus &status, qint64 count, const QString &filter)
{
    return count == 0 ? Badge() : Badge{QString::number(count), status.failed > 0 ? State::Down : State::Warning, filter};
}

} // namespace mdash::console
