#include "pages/alerting/contactpoints/integrationrows.h"

#include "models/alertingrows.h"
#include "models/texts.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/ha/deliverysummary.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct IntegrationTexts
{
    Q_DECLARE_TR_FUNCTIONS(ContactPoints)
};

template<class Entry>
Entry entryOfPoint(const std::vector<Entry> &all, const ListedContactPoint &point)
{
    const auto found = std::ranges::find(all, point.name, &Entry::name);
    return found == all.end() ? Entry() : *found;
}

ListedDeliveries::Attempt lastAttemptOf(const ListedDeliveries &deliveries, std::size_t position)
{
    return position < deliveries.integrations.size() ? deliveries.integrations[position] : ListedDeliveries::Attempt();
}

Cell lastAttemptCell(const ListedDeliveries::Attempt &last)
{
    if (!last.error.isEmpty())
        return {IntegrationTexts::tr("Failed"), {}, State::Down, last.error};
    return alertingTimeOf(last.at) > 0 ? Cell{IntegrationTexts::tr("Delivered"), {}, State::Ok}
                                       : Cell{IntegrationTexts::tr("Nothing sent yet"), {}, State::None};
}

Cell problemsCell(const ContactPointReport &report, const ListedContactPoint &point)
{
    const ReceiverDeliveryStatus counts = entryOfPoint(report.totals.receivers, point);
    if (counts.overdue + counts.failed == 0)
        return {u"–"_s, 0};
    const Cell whole = undeliveredCell(counts);
    return {deliveryProblemsText(counts.failed, counts.overdue), counts.overdue + counts.failed, whole.state, whole.tip};
}

/// The totals are those of the whole contact point. They are shown in the row of its first failing integration, or else in its first row.
std::size_t rowOfProblems(const ListedDeliveries &deliveries, const ListedContactPoint &point)
{
    for (std::size_t i = 0; i < point.integrations.size(); ++i) {
        if (!lastAttemptOf(deliveries, i).error.isEmpty())
            return i;
    }
    return 0;
}

Cell usedByPolicyCell(const ListedDeliveries &deliveries)
{
    return {deliveries.isUsed ? IntegrationTexts::tr("Yes") : IntegrationTexts::tr("No"), {}};
}

} // namespace

QString integrationRowKey(const ListedContactPoint &point, std::size_t position)
{
    return point.name + u'\n' + (position < point.integrations.size() ? point.integrations[position].uid : QString());
}

QString integrationLabel(const ContactPointReport &report, const ListedContactPoint &point, std::size_t position)
{
    const auto &all = point.integrations;
    const QString &type = all.at(position).type;
    const auto notifier = std::ranges::find(report.notifiers, type, &ListedNotifier::type);
    const QString name = notifier == report.notifiers.end() ? type : notifier->name;
    if (std::ranges::count(all, type, &ListedIntegration::type) < 2)
        return name;
    const auto before =
        std::ranges::count(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(position), type, &ListedIntegration::type);
    return name + u' ' + QString::number(before + 1);
}

bool hasDeliveryProblems(const ContactPointReport &report, const ListedContactPoint &point)
{
    const ReceiverDeliveryStatus counts = entryOfPoint(report.totals.receivers, point);
    return counts.overdue + counts.failed > 0;
}

std::vector<Column> integrationColumns()
{
    return {{u"name"_s, IntegrationTexts::tr("Contact point")},
            {u"type"_s, IntegrationTexts::tr("Integration")},
            {u"undelivered"_s, IntegrationTexts::tr("Undelivered")},
            {u"result"_s, IntegrationTexts::tr("Last attempt")},
            {u"time"_s, IntegrationTexts::tr("Time"), false, true},
            {u"used"_s, IntegrationTexts::tr("In a policy"), false, true},
            {u"origin"_s, IntegrationTexts::tr("Provisioned"), false, true},
            {u"took"_s, IntegrationTexts::tr("Duration"), true, true}};
}

std::vector<Row> integrationRows(const ContactPointReport &report)
{
    std::vector<Row> rows;
    for (const ListedContactPoint &point : report.points) {
        const ListedDeliveries known = entryOfPoint(report.deliveries, point);
        const Cell name{point.name, {}, point.warnings.isEmpty() ? State::None : State::Warning, point.warnings.join(u'\n')};
        const Cell used = usedByPolicyCell(known), problems = problemsCell(report, point);
        if (point.integrations.empty()) {
            const Cell none{IntegrationTexts::tr("No integrations"), {}, State::Info};
            rows.push_back({integrationRowKey(point, 0), {name, none, problems, {}, alertTimeCell(0), used, {}, {}}});
        }
        for (std::size_t i = 0; i < point.integrations.size(); ++i) {
            const ListedDeliveries::Attempt last = lastAttemptOf(known, i);
            const qint64 at = alertingTimeOf(last.at);
            rows.push_back({integrationRowKey(point, i),
                            {name,
                             {integrationLabel(report, point, i), {}, State::None, point.integrations[i].uid},
                             i == rowOfProblems(known, point) ? problems : Cell{{}, problems.order},
                             lastAttemptCell(last),
                             alertTimeCell(at),
                             used,
                             {alertingOriginText(point.integrations[i].provenance), {}},
                             {at > 0 ? last.took : u"–"_s, {}}}});
        }
    }
    return rows;
}

std::vector<Fact> contactPointFacts(const ContactPointReport &report, const ListedContactPoint &point)
{
    const ListedDeliveries known = entryOfPoint(report.deliveries, point);
    std::vector<Fact> facts;
    for (const QString &warning : point.warnings)
        facts.push_back({IntegrationTexts::tr("Warning"), {warning, {}, State::Warning}});
    const ReceiverDeliveryStatus counts = entryOfPoint(report.totals.receivers, point);
    facts.push_back({IntegrationTexts::tr("Undelivered"), counts.pending + counts.failed > 0 ? undeliveredCell(counts) : Cell{u"–"_s, {}}});
    facts.push_back({IntegrationTexts::tr("Last error"), {counts.lastError, {}}});
    facts.push_back({IntegrationTexts::tr("In a policy"), usedByPolicyCell(known)});
    for (std::size_t i = 0; i < point.integrations.size(); ++i) {
        const ListedDeliveries::Attempt last = lastAttemptOf(known, i);
        Cell attempt = lastAttemptCell(last);
        if (const qint64 at = alertingTimeOf(last.at); at > 0)
            attempt.text += u" (%1)"_s.arg(timeText(at));
        if (!attempt.tip.isEmpty())
            attempt.text += u'\n' + std::exchange(attempt.tip, {});
        facts.push_back({integrationLabel(report, point, i), attempt});
    }
    return facts;
}

} // namespace mdash::console
