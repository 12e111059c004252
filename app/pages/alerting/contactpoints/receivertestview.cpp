#include "pages/alerting/contactpoints/receivertestview.h"

#include "api/sourcereports.h"
#include "client/servertext.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/banner.h"

#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ReceiverTestView::ReceiverTestView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_model({{u"node"_s, tr("Node")}, {u"integration"_s, tr("Integration")}, {u"result"_s, tr("Result")}}), m_summary(new Banner(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_summary);
    layout->addWidget(
        alertingTable(m_model, tr("Results of the test"), 2,
                      tr("A test sends a real message. From each node it shows whether one of them cannot reach the receiver."), this),
        1);
}

void ReceiverTestView::test(const std::vector<ListedContactPoint> &points, From from)
{
    if (m_isRunning)
        return;
    std::vector<Order> orders;
    QStringList names, abouts;
    for (const ListedContactPoint &point : points) {
        names.append(point.name);
        for (const ListedIntegration &integration : point.integrations)
            abouts.append(orders.emplace_back(orderFor(point.name, integration, from)).about);
    }
    names.removeDuplicates();
    m_rows.clear();
    m_model.setRows({});
    if (orders.empty())
        return m_summary->say(State::Info, {}, tr("This contact point has no integration, so it tells nobody."));
    m_isRunning = true;
    m_summary->say(State::Unknown, {}, tr("Sending…"));
    runOrders(m_client, m_jobs, this, tr("Test %1").arg(names.join(u", "_s)), orders, [this, abouts](const OrderResults &results) {
        m_isRunning = false;
        for (std::size_t i = 0; i < results.size(); ++i) {
            if (!results[i] && results[i].error().messageId != "test.notDelivered"_L1)
                add(abouts.at(static_cast<qsizetype>(i)), u"–"_s, u"ERROR"_s, results[i].error().detail);
        }
        const auto good = std::ranges::count_if(m_rows, [](const Row &row) { return row.cells.back().state == State::Ok; });
        m_summary->say(good == std::ssize(m_rows) ? State::Ok
                       : good > 0                 ? State::Warning
                                                  : State::Down,
                       {}, tr("Test messages that arrived: %1 of %2.").arg(good).arg(m_rows.size()));
        Q_EMIT ended();
    });
}

/// The job fails if a message did not arrive.
Order ReceiverTestView::orderFor(const QString &point, const ListedIntegration &integration, From from)
{
    const QString about = u"%1 › %2 (%3)"_s.arg(point, integration.type, integration.uid);
    const auto show = [self = QPointer(this), about](const SourceHealthReport &report) -> Result<void> {
        QStringList failed;
        for (const SourceHealthAtNode &node : report.nodes) {
            if (self)
                self->add(about, node.name, node.status, serverText(node.message));
            if (node.status != "OK"_L1)
                failed.append(node.name);
        }
        if (failed.isEmpty())
            return {};
        return fail(ErrorCode::BadGateway, tr("No message arrived from %1.").arg(failed.join(u", "_s)), u"test.notDelivered"_s);
    };
    if (from == From::EachNode) {
        return {about, ApiCall::order("POST", u"/api/alerting/integrations/"_s + inAlertingPath(integration.uid) + u"/test"_s),
                [show](const ApiAnswer &answer) { return readAnswer<SourceHealthReport>(answer.body.toStdString()).and_then(show); }};
    }
    const std::string body = R"({"receivers":[)" + jsonOf(ListedContactPoint{point, {integration}}) + "]}";
    return {about, ApiCall::order("POST", alertRoutingPath + u"/receivers/test"_s, body), [show](const ApiAnswer &answer) {
                return JsonDocument::parse(answer.body.toStdString()).and_then([&](const JsonDocument &document) {
                    SourceHealthReport report;
                    for (const JsonValue &receiver : document.root()["receivers"].elements()) {
                        for (const JsonValue &each : receiver["grafana_managed_receiver_configs"].elements())
                            report.nodes.push_back({answer.nodeName, each["status"].text().toUpper(), each["error"].text()});
                    }
                    return show(report);
                });
            }};
}

void ReceiverTestView::add(const QString &integration, const QString &node, const QString &status, const QString &message)
{
    const Cell result = status == "OK"_L1 ? Cell{tr("Delivered"), {}, State::Ok}
                                          : Cell{message, {}, status == "SILENT"_L1 ? State::Unknown : State::Down, message};
    m_rows.push_back({QString::number(m_rows.size()), {{node, {}}, {integration, {}}, result}});
    m_model.setRows(m_rows);
}

} // namespace mdash::console

#include "moc_receivertestview.cpp"
