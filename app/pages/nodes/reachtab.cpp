#include "pages/nodes/reachtab.h"

#include "api/sourcereports.h"
#include "client/servertext.h"
#include "models/texts.h"
#include "pages/nodes/nodematrix.h"
#include "widgets/icons.h"

#include <QDateTime>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// What the tab reads of GET /api/datasources.
struct SourceToReach
{
    QString uid, name;
};
template<>
inline constexpr auto members<SourceToReach> = std::tuple{member("uid", &SourceToReach::uid), member("name", &SourceToReach::name)};

} // namespace mdash

namespace mdash::console {
namespace {

const QString sourceRowPrefix = u"source "_s, nodeRowPrefix = u"node "_s;

Cell silentCell()
{
    return {ReachTab::tr("No answer"), {}, State::Unknown, ReachTab::tr("The node is busy, cut off, or of an older release.")};
}

Cell redisCell(const QString &redis)
{
    if (redis == "off"_L1)
        return {ReachTab::tr("Not used"), {}};
    return redis == "ok"_L1 ? Cell{ReachTab::tr("Reached"), {}, State::Ok} : Cell{ReachTab::tr("Not reached"), {}, State::Down};
}

Cell sourceCell(const SourceHealthAtNode &health)
{
    const QString message = serverText(health.message);
    if (health.status == "SILENT"_L1)
        return silentCell();
    return health.status == "OK"_L1 ? Cell{ReachTab::tr("Reached"), {}, State::Ok, message} : Cell{message, {}, State::Down, message};
}

} // namespace

ReachTab::ReachTab(ClusterClient &client, QWidget *parent)
    : NodeTab(parent), m_client(client), m_matrix(new NodeMatrix(tr("Reach"), tr("Is reached by"), this)), m_checkedAt(new QLabel(this))
{
    auto *again = new QPushButton(icon(u"refresh-cw"_s), tr("Check the data sources again"), this);
    m_checkedAt->setTextFormat(Qt::PlainText);
    m_checkedAt->setWordWrap(true);
    auto *row = new QHBoxLayout;
    row->addWidget(m_checkedAt, 1);
    row->addWidget(again);
    body().addLayout(row);
    body().addWidget(m_matrix, 1);
    connect(again, &QPushButton::clicked, this, &ReachTab::checkSources);
}

void ReachTab::look(const ClusterReport &cluster, const MemberReport &)
{
    if (m_matrix->setNodes(cluster, false)) {
        m_matrix->addRow(u"database"_s, {.text = tr("Database"), .order = {}, .icon = u"database"_s});
        m_matrix->addRow(u"redis"_s, {.text = u"Redis"_s, .order = {}, .icon = u"radio"_s});
        for (const MemberReport &node : m_matrix->nodes())
            m_matrix->addRow(nodeRowPrefix + node.id, {.text = node.name, .order = {}, .icon = u"server"_s});
        checkSources();
    }
    if (std::exchange(m_isAsking, true))
        return;
    m_client.ask<ClusterReach>({.path = u"/api/cluster/reach"_s}, this, [this](const Result<ClusterReach> &reach) {
        m_isAsking = false;
        if (!reach)
            return sayProblem(reach.error());
        clearProblem();
        for (const ReachAtNode &node : reach->nodes)
            showReach(node);
    });
}

void ReachTab::showReach(const ReachAtNode &node)
{
    const NodeReach reach = node.answer.value_or(NodeReach());
    const auto put = [&](const QString &row, const Cell &cell) { m_matrix->set(row, node.id, node.answer ? cell : silentCell()); };
    put(u"database"_s, reach.databaseMs ? Cell{tr("%1 ms").arg(numberText(reach.databaseMs, 1)), {}, State::Ok}
                                        : Cell{tr("Not reached"), {}, State::Down});
    put(u"redis"_s, redisCell(reach.redis));
    for (const MemberReport &other : m_matrix->nodes()) {
        const Cell heard = reach.hears.contains(other.id) ? Cell{tr("Heard"), {}, State::Ok} : Cell{tr("Not heard"), {}, State::Down};
        put(nodeRowPrefix + other.id, other.id == node.id ? Cell{u"–"_s, {}} : heard);
    }
}

void ReachTab::checkSources()
{
    using Sources = std::vector<SourceToReach>;
    m_client.ask<Sources>({.path = u"/api/datasources"_s}, this, [this](const Result<Sources> &sources) {
        if (!sources)
            return m_checkedAt->setText(tr("Data sources are not checked: %1").arg(sources.error().detail));
        m_checkedAt->setText(tr("Data sources of this organisation as of %1.").arg(timeText(QDateTime::currentMSecsSinceEpoch())));
        m_unchecked.clear();
        for (const SourceToReach &source : *sources) {
            m_unchecked.append(source.uid);
            m_matrix->addRow(sourceRowPrefix + source.uid, {.text = source.name, .order = {}, .icon = u"chart-line"_s});
            m_matrix->setAll(sourceRowPrefix + source.uid, {u"…"_s, {}});
        }
        m_matrix->removeRows(
            [this](const QString &key) { return key.startsWith(sourceRowPrefix) && !m_unchecked.contains(key.section(u' ', 1)); });
        checkNextSource();
    });
}

/// Three at a time: the other requests of the window need connections, too.
void ReachTab::checkNextSource()
{
    for (; m_checking < 3 && !m_unchecked.isEmpty(); ++m_checking) {
        const QString uid = m_unchecked.takeFirst();
        const QString path = u"/api/datasources/uid/%1/health/nodes"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(uid)));
        m_client.ask<SourceHealthReport>(
            {.path = path}, this, [this, row = sourceRowPrefix + uid](const Result<SourceHealthReport> &health) {
                m_matrix->setAll(row, health ? silentCell() : Cell{tr("Not checked"), {}, State::Unknown, health.error().detail});
                for (const SourceHealthAtNode &at : health.value_or(SourceHealthReport()).nodes) {
                    if (const auto node = std::ranges::find(m_matrix->nodes(), at.name, &MemberReport::name);
                        node != m_matrix->nodes().end())
                        m_matrix->set(row, node->id, sourceCell(at));
                }
                --m_checking;
                checkNextSource();
            });
    }
}

} // namespace mdash::console

#include "moc_reachtab.cpp"
