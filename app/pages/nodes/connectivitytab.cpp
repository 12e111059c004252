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

/// What the tab reads of a data source, or of an integration of a contact point.
struct ServerToReach
{
    QString uid, name, type;
};
template<>
inline constexpr auto members<ServerToReach> =
    std::tuple{member("uid", &ServerToReach::uid), member("name", &ServerToReach::name), member("type", &ServerToReach::type)};

} // namespace mdash

namespace mdash::console {
namespace {

const QString outsideRowPrefix = u"outside "_s, nodeRowPrefix = u"node "_s;

QString encodedUidOf(const ServerToReach &server)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(server.uid));
}

Cell silentCell()
{
    return {ReachTab::tr("No response"), {}, State::Unknown, ReachTab::tr("The node is busy, unreachable, or of an older release.")};
}

Cell redisCell(const QString &redis)
{
    if (redis == "off"_L1)
        return {ReachTab::tr("Not used"), {}};
    return redis == "ok"_L1 ? Cell{ReachTab::tr("Connected"), {}, State::Ok} : Cell{ReachTab::tr("Unreachable"), {}, State::Down};
}

Cell outsideCell(const SourceHealthAtNode &health)
{
    const QString message = serverText(health.message);
    if (health.status == "SILENT"_L1)
        return silentCell();
    if (health.status != "OK"_L1)
        return {message, {}, State::Down, message};
    return {health.ms ? ReachTab::tr("%1 ms").arg(numberText(health.ms, 1)) : ReachTab::tr("Connected"), {}, State::Ok, message};
}

} // namespace

ReachTab::ReachTab(ClusterClient &client, QWidget *parent)
    : NodeTab(parent), m_client(client), m_matrix(new NodeMatrix(tr("Connectivity"), tr("Target"), this)), m_checkedAt(new QLabel(this))
{
    auto *again = new QPushButton(icon(u"refresh-cw"_s), tr("Check again"), this);
    m_checkedAt->setTextFormat(Qt::PlainText);
    m_checkedAt->setWordWrap(true);
    auto *row = new QHBoxLayout;
    row->addWidget(m_checkedAt, 1);
    row->addWidget(again);
    body().addLayout(row);
    body().addWidget(m_matrix, 1);
    connect(again, &QPushButton::clicked, this, &ReachTab::checkOutside);
}

void ReachTab::look(const ClusterReport &cluster, const MemberReport &)
{
    if (m_matrix->setNodes(cluster, false)) {
        m_matrix->addRow(u"database"_s, {.text = tr("Database"), .order = {}, .icon = u"database"_s});
        m_matrix->addRow(u"redis"_s, {.text = u"Redis"_s, .order = {}, .icon = u"radio"_s});
        for (const MemberReport &node : m_matrix->nodes())
            m_matrix->addRow(nodeRowPrefix + node.id, {.text = node.name, .order = {}, .icon = u"server"_s});
        checkOutside();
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
                                        : Cell{tr("Unreachable"), {}, State::Down});
    put(u"redis"_s, redisCell(reach.redis));
    for (const MemberReport &other : m_matrix->nodes()) {
        const Cell heard = reach.hears.contains(other.id) ? Cell{tr("Connected"), {}, State::Ok} : Cell{tr("Unreachable"), {}, State::Down};
        put(nodeRowPrefix + other.id, other.id == node.id ? Cell{u"–"_s, {}} : heard);
    }
}

void ReachTab::checkOutside()
{
    using Servers = std::vector<ServerToReach>;
    const auto take = [this](const Result<Servers> &sources, const Result<Servers> &receivers) {
        std::vector<Check> checks;
        for (const ServerToReach &one : sources.value_or(Servers()))
            checks.push_back({outsideRowPrefix + "source "_L1 + one.uid,
                              {.text = one.name, .order = {}, .icon = u"chart-line"_s},
                              u"/api/datasources/uid/%1/health/nodes"_s.arg(encodedUidOf(one))});
        for (const ServerToReach &one : receivers.value_or(Servers()))
            checks.push_back({outsideRowPrefix + "receiver "_L1 + one.uid,
                              {.text = u"%1 (%2)"_s.arg(one.name, one.type), .order = {}, .icon = u"bell"_s},
                              u"/api/alerting/integrations/%1/reach"_s.arg(encodedUidOf(one))});
        QStringList said{tr("Data sources and receivers of this organisation as of %1. Connection test only: nothing is sent to receivers.")
                             .arg(timeText(QDateTime::currentMSecsSinceEpoch()))};
        if (!sources)
            said.append(tr("Data sources are not checked: %1").arg(sources.error().detail));
        if (!receivers)
            said.append(tr("Receivers are not checked: %1").arg(receivers.error().detail));
        m_checkedAt->setText(said.join(u'\n'));
        begin(checks);
    };
    m_client.ask<Servers>({.path = u"/api/datasources"_s}, this, [this, take](const Result<Servers> &sources) {
        m_client.ask<Servers>({.path = u"/api/v1/provisioning/contact-points"_s}, this,
                              [take, sources](const Result<Servers> &receivers) { take(sources, receivers); });
    });
}

void ReachTab::begin(const std::vector<Check> &checks)
{
    m_unchecked = {checks.begin(), checks.end()};
    for (const Check &check : checks) {
        m_matrix->addRow(check.row, check.title);
        m_matrix->setAll(check.row, {u"…"_s, {}});
    }
    m_matrix->removeRows([&checks](const QString &key) {
        return key.startsWith(outsideRowPrefix) && std::ranges::find(checks, key, &Check::row) == checks.end();
    });
    checkNext();
}

/// Three at a time: the other requests of the window need connections, too.
void ReachTab::checkNext()
{
    for (; m_checking < 3 && !m_unchecked.isEmpty(); ++m_checking) {
        const Check check = m_unchecked.takeFirst();
        m_client.ask<SourceHealthReport>({.path = check.path}, this, [this, row = check.row](const Result<SourceHealthReport> &health) {
            m_matrix->setAll(row, health ? silentCell() : Cell{tr("Not checked"), {}, State::Unknown, health.error().detail});
            for (const SourceHealthAtNode &at : health.value_or(SourceHealthReport()).nodes) {
                if (const auto node = std::ranges::find(m_matrix->nodes(), at.name, &MemberReport::name); node != m_matrix->nodes().end())
                    m_matrix->set(row, node->id, outsideCell(at));
            }
            --m_checking;
            checkNext();
        });
    }
}

} // namespace mdash::console

#include "moc_reachtab.cpp"
