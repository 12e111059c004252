#include "pages/nodes/connectivitytab.h"

#include "api/sourcereports.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "pages/nodes/nodematrix.h"
#include "widgets/icons.h"

#include <QDateTime>
#include <QLabel>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// The fields that the tab needs from a data source or a contact point integration.
struct ConnectivityTarget
{
    QString uid, name, type;
    RawJson jsonData{};
};
template<>
inline constexpr auto members<ConnectivityTarget> =
    MemberList{member("uid", &ConnectivityTarget::uid), member("name", &ConnectivityTarget::name),
               member("type", &ConnectivityTarget::type), member("jsonData", &ConnectivityTarget::jsonData)};

} // namespace mdash

namespace mdash::console {
namespace {

const QString outsideRowPrefix = u"outside "_s, nodeRowPrefix = u"node "_s;

QString encodedUidOf(const ConnectivityTarget &server)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(server.uid));
}

/// The test of a data source includes its replicas, and its error names those that fail.
Cell sourceTitleOf(const ConnectivityTarget &source)
{
    const auto settings = JsonDocument::parse(source.jsonData.text);
    const std::size_t replicas = settings ? settings->root()["replicas"].elements().size() : 0;
    const QString text = replicas == 0   ? source.name
                         : replicas == 1 ? ConnectivityTab::tr("%1 and its replica").arg(source.name)
                                         : ConnectivityTab::tr("%1 and its %2 replicas").arg(source.name, QString::number(replicas));
    return {.text = text, .order = {}, .icon = u"chart-line"_s};
}

Cell silentCell()
{
    return {ConnectivityTab::tr("No response"), {}, State::Unknown, ConnectivityTab::tr("The node is busy or unreachable.")};
}

Cell redisCell(const QString &redis)
{
    if (redis == "off"_L1)
        return {ConnectivityTab::tr("Not used"), {}};
    return redis == "ok"_L1 ? Cell{ConnectivityTab::tr("Connected"), {}, State::Ok}
                            : Cell{ConnectivityTab::tr("Unreachable"), {}, State::Down};
}

Cell outsideCell(const SourceHealthAtNode &health)
{
    const QString message = serverText(health.message);
    if (health.status == "SILENT"_L1)
        return silentCell();
    if (health.isPartial)
        return {ConnectivityTab::tr("Partly working"), {}, State::Degraded, message};
    if (health.status != "OK"_L1)
        return {message, {}, State::Down, message};
    return {
        health.ms ? ConnectivityTab::tr("%1 ms").arg(numberText(health.ms, 1)) : ConnectivityTab::tr("Connected"), {}, State::Ok, message};
}

} // namespace

ConnectivityTab::ConnectivityTab(ClusterClient &client, QWidget *parent)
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
    connect(again, &QPushButton::clicked, this, &ConnectivityTab::checkOutside);
}

void ConnectivityTab::refresh(const ClusterReport &cluster, const MemberReport &)
{
    if (m_matrix->setNodes(cluster, false)) {
        m_matrix->addRow(u"database"_s, {.text = tr("Database"), .order = {}, .icon = u"database"_s});
        m_matrix->addRow(u"redis"_s, {.text = u"Redis"_s, .order = {}, .icon = u"radio"_s});
        for (const MemberReport &node : m_matrix->nodes())
            m_matrix->addRow(nodeRowPrefix + node.id, {.text = node.name, .order = {}, .icon = u"server"_s});
        checkOutside();
    } else if (m_outsideIsOld.hasExpired() && m_checking == 0) {
        checkOutside();
    }
    if (std::exchange(m_isFetching, true))
        return;
    const ApiCall call{.path = u"/api/cluster/connectivity"_s};
    m_client.fetch<ClusterConnectivity>(call, this, [this](const Result<ClusterConnectivity> &connectivity) {
        m_isFetching = false;
        if (!connectivity)
            return showProblem(connectivity.error());
        clearProblem();
        for (const ConnectivityAtNode &node : connectivity->nodes)
            showConnectivity(node);
    });
}

void ConnectivityTab::showConnectivity(const ConnectivityAtNode &node)
{
    const NodeConnectivity connectivity = node.result.value_or(NodeConnectivity());
    const auto put = [&](const QString &row, const Cell &cell) { m_matrix->set(row, node.id, node.result ? cell : silentCell()); };
    put(u"database"_s, connectivity.databaseMs ? Cell{tr("%1 ms").arg(numberText(connectivity.databaseMs, 1)), {}, State::Ok}
                                               : Cell{tr("Unreachable"), {}, State::Down});
    put(u"redis"_s, redisCell(connectivity.redis));
    for (const MemberReport &other : m_matrix->nodes()) {
        const Cell received = connectivity.reachablePeers.contains(other.id) ? Cell{tr("Connected"), {}, State::Ok}
                                                                             : Cell{tr("Unreachable"), {}, State::Down};
        put(nodeRowPrefix + other.id, other.id == node.id ? Cell{u"–"_s, {}} : received);
    }
}

void ConnectivityTab::checkOutside()
{
    using Servers = std::vector<ConnectivityTarget>;
    m_outsideIsOld.setRemainingTime(std::chrono::minutes(2));
    const auto take = [this](const Result<Servers> &sources, const Result<Servers> &receivers) {
        std::vector<Check> checks;
        for (const ConnectivityTarget &one : sources.value_or(Servers()))
            checks.push_back({outsideRowPrefix + "source "_L1 + one.uid, sourceTitleOf(one),
                              u"/api/datasources/uid/%1/health/nodes"_s.arg(encodedUidOf(one))});
        for (const ConnectivityTarget &one : receivers.value_or(Servers()))
            checks.push_back({outsideRowPrefix + "receiver "_L1 + one.uid,
                              {.text = u"%1 (%2)"_s.arg(one.name, one.type), .order = {}, .icon = u"bell"_s},
                              u"/api/alerting/integrations/%1/connectivity"_s.arg(encodedUidOf(one))});
        QStringList text{tr("Data sources and receivers of this organisation as of %1. Connection test only: nothing is sent to receivers.")
                             .arg(timeText(QDateTime::currentMSecsSinceEpoch()))};
        if (!sources)
            text.append(tr("Data sources are not checked: %1").arg(sources.error().detail));
        if (!receivers)
            text.append(tr("Receivers are not checked: %1").arg(receivers.error().detail));
        m_checkedAt->setText(text.join(u'\n'));
        begin(checks);
    };
    m_client.fetch<Servers>({.path = u"/api/datasources"_s}, this, [this, take](const Result<Servers> &sources) {
        m_client.fetch<Servers>({.path = u"/api/v1/provisioning/contact-points"_s}, this,
                                [take, sources](const Result<Servers> &receivers) { take(sources, receivers); });
    });
}

void ConnectivityTab::begin(const std::vector<Check> &checks)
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

/// Runs at most three checks at a time, to leave connections for the window's other requests.
void ConnectivityTab::checkNext()
{
    for (; m_checking < 3 && !m_unchecked.isEmpty(); ++m_checking) {
        const Check check = m_unchecked.takeFirst();
        m_client.fetch<SourceHealthReport>(
            {.path = check.path, .deadline = std::chrono::minutes(1)}, this,
            [this, row = check.row](const Result<SourceHealthReport> &health) {
                m_matrix->setAll(row, health ? silentCell() : Cell{tr("Not checked"), {}, State::Unknown, health.error().detail});
                for (const SourceHealthAtNode &at : health.value_or(SourceHealthReport()).nodes) {
                    if (const auto node = std::ranges::find(m_matrix->nodes(), at.name, &MemberReport::name);
                        node != m_matrix->nodes().end())
                        m_matrix->set(row, node->id, outsideCell(at));
                }
                --m_checking;
                checkNext();
            });
    }
}

} // namespace mdash::console

#include "moc_connectivitytab.cpp"
