#include "pages/licence/licenceusageview.h"

#include "models/texts.h"
#include "widgets/chart.h"

#include <QLabel>
#include <QVBoxLayout>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 usageDay = 86'400'000, usageShown = 90 * usageDay; // ms

} // namespace

LicenceUsageView::LicenceUsageView(QWidget *parent) : QWidget(parent), m_message(new QLabel(this)), m_chart(Chart::build(this))
{
    m_message->setTextFormat(Qt::PlainText);
    m_message->setWordWrap(true);
    m_message->setAlignment(Qt::AlignTop);
    m_chart->setAccessibleName(tr("Active users"));
    m_chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_chart->setMinimumHeight(112);
    m_chart->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_message);
    layout->addWidget(m_chart, 1);
}

void LicenceUsageView::showUsage(const Result<LicenceUsage> &usage)
{
    m_chart->setVisible(usage && !usage->days.empty());
    if (!usage)
        return m_message->setText(usage.error().detail);
    if (usage->days.empty())
        return m_message->clear();
    const LicenceUsageDay &today = usage->days.back();
    ChartLine line{.name = tr("Active users"), .colour = u"series-1"_s, .points = {}, .fill = 0.12};
    qint64 limit = 0, before = 0;
    for (const LicenceUsageDay &each : usage->days) {
        if (each.day < today.day - usageShown)
            continue;
        if (before > 0 && each.day > before + usageDay)
            line.points.emplace_back(static_cast<double>(each.day), std::nan(""));
        line.points.emplace_back(static_cast<double>(each.day), static_cast<double>(each.activeUsers));
        limit = std::max(limit, each.activeUsers);
        before = each.day;
    }
    m_message->setText(tr("Users active in the last 30 days: %1. Peak of the last 90 days: %2. The licence has no user limit.")
                           .arg(numberText(static_cast<double>(today.activeUsers)), numberText(static_cast<double>(limit))));
    constexpr qint64 lowestAxis = 10; // a shorter axis would have fractional ticks
    const auto top = limit < lowestAxis ? std::optional<double>(lowestAxis) : std::nullopt;
    m_chart->show({.from = today.day - usageShown,
                   .to = today.day + usageDay,
                   .lines = {line},
                   .unit = {.id = "none", .decimals = 0},
                   .min = 0,
                   .max = top});
}

} // namespace mdash::console

#include "moc_licenceusageview.cpp"
