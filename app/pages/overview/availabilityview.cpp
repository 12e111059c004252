#include "pages/overview/availabilityview.h"

#include "languages/servertexts.h"
#include "pages/overview/alertingfigures.h"
#include "pages/overview/clustermap.h"
#include "widgets/banner.h"
#include "widgets/card.h"
#include "widgets/rowsview.h"

#include <QCheckBox>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AvailabilityView::AvailabilityView(ClusterClient &client, ClusterStatusFeed &statusFeed, QWidget *parent)
    : QWidget(parent), m_client(client), m_statusFeed(statusFeed), m_map(new ClusterMap(this)), m_outcome(new Banner(this)),
      m_hint(hintLabel({}, this)), m_details(new QWidget(this)), m_figures(new AlertingFigures(client, statusFeed, m_details)),
      m_parts(chainColumns()), m_partsView(new RowsView(m_parts, m_details))
{
    auto *showsDetails = new QCheckBox(tr("Show details"), this);
    auto *head = new QHBoxLayout;
    head->setSpacing(16);
    head->addWidget(new Heading(tr("High availability"), this));
    head->addWidget(m_hint, 1);
    head->addWidget(showsDetails);
    m_partsView->setAccessibleName(tr("Parts of the cluster"));
    m_partsView->setWideColumn(4);
    m_partsView->showInFull();
    (new QVBoxLayout(m_details))->setContentsMargins({});
    addDetail(m_figures);
    addDetail(m_partsView);
    m_details->hide();
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addLayout(head);
    for (QWidget *part : std::initializer_list<QWidget *>{m_map, m_outcome, m_details})
        column->addWidget(part);
    connect(showsDetails, &QCheckBox::toggled, this, [this](bool isShown) {
        m_details->setVisible(isShown);
        refresh();
    });
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &AvailabilityView::showBoxes);
    connect(m_map, &ClusterMap::opened, this, &AvailabilityView::open);
    connect(m_map, &ClusterMap::selectionChanged, this, [this] {
        showOutcome();
        if (lostIds().size() > 1 || m_details->isVisible())
            refresh();
    });
    showBoxes();
}

void AvailabilityView::addDetail(QWidget *table)
{
    m_details->layout()->addWidget(table);
}

QStringList AvailabilityView::lostIds() const
{
    QStringList ids;
    for (const ChainBox &box : m_map->selected()) {
        if (std::ranges::count(m_chain.parts, box.id, &ChainPart::id) > 0)
            ids.append(box.id);
    }
    return ids;
}

/// Each part comes with its own outcome, so only several are sent as a parameter.
void AvailabilityView::refresh()
{
    const QStringList ids = lostIds().size() > 1 ? lostIds() : QStringList();
    m_client.fetch<ChainReport>(
        {.path = u"/api/cluster/chain"_s + repeatedParameter(u"lost"_s, ids)}, this, [this, ids](const Result<ChainReport> &chain) {
            m_error = chain ? std::nullopt : std::optional(chain.error());
            if (chain || chain.error().code == ErrorCode::InvalidInput || chain.error().code == ErrorCode::Forbidden) // a part is gone
                m_chain = chain.value_or(ChainReport());
            m_predictedIds = ids;
            m_hasResponse = true;
            showBoxes();
            Q_EMIT responseReceived();
        });
    QStringList down;
    for (const ChainBox &box : m_map->selected()) {
        if (box.kind == ChainPart::Kind::Node && box.state.state != State::Down)
            down.append(box.title);
    }
    if (m_details->isVisible())
        m_figures->refresh(down);
}

void AvailabilityView::showBoxes()
{
    std::vector<ChainBox> boxes = chainBoxesOf(m_statusFeed, m_chain, !m_error && m_statusFeed.isCurrent());
    m_parts.setRows(chainRows(boxes));
    m_map->setBoxes(std::move(boxes));
    QStringList notes;
    std::ranges::transform(m_chain.notes, std::back_inserter(notes), serverText);
    if (m_error && m_statusFeed.isCurrent())
        notes.append(QString(m_error->detail));
    if (m_error && !m_statusFeed.databaseFault().isEmpty())
        notes.append(tr("Data sources, contact points and predictions are unknown until the database is back."));
    m_hint->setText(notes.isEmpty() ? tr("Select boxes to see what their loss would do. ◆ marks a single point of failure.")
                                    : notes.join(u' '));
    showOutcome();
}

void AvailabilityView::showOutcome()
{
    const std::vector<ChainBox> boxes = m_map->selected();
    if (boxes.empty())
        return m_outcome->clear();
    QStringList names;
    std::ranges::transform(boxes, std::back_inserter(names), &ChainBox::title);
    const QString without = tr("Without %1:").arg(names.join(u", "_s));
    if (!std::ranges::all_of(boxes, [](const ChainBox &box) { return box.ifLost.has_value(); }))
        return m_outcome->showMessage(State::Unknown, without, tr("The cluster gives no prediction for this now."));
    if (boxes.size() > 1 && m_predictedIds != lostIds())
        return m_outcome->showMessage(State::Unknown, without, tr("Loading…"));
    const Cell outcome = outcomeCell(boxes.size() > 1 ? m_chain.outcome : *boxes.front().ifLost);
    m_outcome->showMessage(outcome.state, without, outcome.text);
}

void AvailabilityView::open(const ChainBox &box)
{
    static const std::map<ChainPart::Kind, QString> pages{
        {ChainPart::Kind::LoadBalancer, u"nodes"_s},   {ChainPart::Kind::Node, u"nodes"_s},
        {ChainPart::Kind::Database, u"database"_s},    {ChainPart::Kind::Source, u"data-sources"_s},
        {ChainPart::Kind::Replica, u"data-sources"_s}, {ChainPart::Kind::Receiver, u"alerting/contact-points"_s}};
    Q_EMIT pageRequested(pages.at(box.kind), box.object);
}

} // namespace mdash::console

#include "moc_availabilityview.cpp"
