#include "pages/alerting/contactpoints/receivertestview.h"

#include "api/sourcereports.h"
#include "languages/servertexts.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/banner.h"
#include "widgets/detailpane.h"

#include <QSplitter>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

/// Test result of one integration on one node.
struct ReceiverTestView::Outcome
{
    QString node, status; // status: OK, ERROR or SILENT
    UserText error;
    QString title{}, message{}; // rendered text; empty for From::EachNode
    QStringList templateProblems{};
};

ReceiverTestView::ReceiverTestView(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_model({{u"node"_s, tr("Node")}, {u"integration"_s, tr("Integration")}, {u"result"_s, tr("Result")}}), m_summary(new Banner(this)),
      m_view(alertingTable(m_model, tr("Test results"), 1, tr("A test sends a real notification. The results appear here."), this)),
      m_detail(new DetailPane(tr("Select a result to see its details."), this))
{
    auto *layout = new QVBoxLayout(this);
    QSplitter *results = listAndDetail(m_view, m_detail);
    results->setSizes({1'000, 1'000});
    layout->setContentsMargins({});
    layout->addWidget(m_summary);
    layout->addWidget(results, 1);
    connect(m_summary, &Banner::actionTriggered, this, &QWidget::hide);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const QStringList keys = m_view->selectedKeys();
        if (const std::size_t row = keys.value(0).toULongLong(); keys.size() == 1 && row < m_rows.size())
            m_detail->setDetail(m_rows[row].cells[1].text, m_facts[row]);
        else
            m_detail->clear();
    });
}

void ReceiverTestView::test(const std::vector<ListedContactPoint> &points, From from)
{
    if (m_isRunning)
        return;
    std::vector<WriteRequest> requests;
    QStringList names, abouts;
    for (const ListedContactPoint &point : points) {
        names.append(point.name);
        for (const ListedIntegration &integration : point.integrations)
            abouts.append(requests.emplace_back(requestFor(point.name, integration, from)).subject);
    }
    names.removeDuplicates();
    m_isClosable |= isHidden();
    show();
    m_rows.clear();
    m_facts.clear();
    m_hasTemplateProblems = false;
    m_model.setRows({});
    if (requests.empty())
        return m_summary->showMessage(State::Info, {}, tr("This contact point has no integrations, so it sends nothing."), closeText());
    m_isRunning = true;
    m_summary->showMessage(State::Unknown, {}, tr("Sending…"));
    runBatch(m_client, m_jobs, this, tr("Test %1").arg(names.join(u", "_s)), requests, [this, abouts](const BatchResults &results) {
        m_isRunning = false;
        for (std::size_t i = 0; i < results.size(); ++i) {
            if (!results[i] && results[i].error().messageId != "test.notDelivered"_L1)
                add(abouts.at(static_cast<qsizetype>(i)), {u"–"_s, u"ERROR"_s, results[i].error().detail});
        }
        showSummary();
        Q_EMIT ended();
    });
}

QString ReceiverTestView::closeText() const
{
    return m_isClosable ? tr("Close") : QString();
}

void ReceiverTestView::showSummary()
{
    const auto isDelivered = [](const Row &row) { return row.cells.back().state == State::Ok; };
    const auto good = std::ranges::count_if(m_rows, isDelivered);
    const State state = good == 0 ? State::Down : good < std::ssize(m_rows) || m_hasTemplateProblems ? State::Warning : State::Ok;
    m_summary->showMessage(state, tr("Test notifications delivered: %1 of %2.").arg(good).arg(m_rows.size()),
                           m_hasTemplateProblems ? tr("A template has problems.") : QString(), closeText());
    if (const auto failed = std::ranges::find_if_not(m_rows, isDelivered); !m_rows.empty())
        m_view->selectKey(failed == m_rows.end() ? m_rows.front().key : failed->key);
}

Result<std::vector<ReceiverTestView::Outcome>> ReceiverTestView::outcomesIn(const ApiResponse &response, From from)
{
    std::vector<Outcome> outcomes;
    if (from == From::EachNode) {
        return readResponse<SourceHealthReport>(response.body.toStdString()).map([&](const SourceHealthReport &report) {
            for (const SourceHealthAtNode &node : report.nodes)
                outcomes.push_back({node.name, node.status, node.message});
            return outcomes;
        });
    }
    return JsonDocument::parse(response.body.toStdString()).map([&](const JsonDocument &document) {
        for (const JsonValue &receiver : document.root()["receivers"].elements()) {
            for (const JsonValue &each : receiver["grafana_managed_receiver_configs"].elements()) {
                outcomes.push_back({response.nodeName, each["status"].text().toUpper(), readUserText(each, "error"), each["title"].text(),
                                    each["message"].text()});
                for (const UserText &problem : readUserTexts(each, "templateProblems"))
                    outcomes.back().templateProblems.append(serverText(problem));
            }
        }
        return outcomes;
    });
}

/// The job fails if a notification was not delivered.
WriteRequest ReceiverTestView::requestFor(const QString &point, const ListedIntegration &integration, From from)
{
    const QString about = u"%1 › %2 (%3)"_s.arg(point, integration.type, integration.uid);
    const auto show = [self = QPointer(this), about](const std::vector<Outcome> &outcomes) -> Result<void> {
        QStringList failed;
        for (const Outcome &outcome : outcomes) {
            if (self)
                self->add(about, outcome);
            if (outcome.status != "OK"_L1)
                failed.append(outcome.node);
        }
        if (failed.isEmpty())
            return {};
        return fail(ErrorCode::BadGateway, tr("The test failed on %1.").arg(failed.join(u", "_s)), u"test.notDelivered"_s);
    };
    ApiCall call = from == From::EachNode
                       ? ApiCall::submit("POST", u"/api/alerting/integrations/"_s + inAlertingPath(integration.uid) + u"/test"_s)
                       : ApiCall::submit("POST", alertRoutingPath + u"/receivers/test"_s,
                                         R"({"receivers":[)" + jsonOf(ListedContactPoint{point, {integration}}) + "]}");
    call.deadline = std::chrono::minutes(2); // the node waits almost as long for a slow receiver
    return {about, call, [show, from](const ApiResponse &response) { return outcomesIn(response, from).and_then(show); }};
}

void ReceiverTestView::add(const QString &integration, const Outcome &outcome)
{
    constexpr qsizetype maxShownLength = 4'000;
    const bool isDelivered = outcome.status == "OK"_L1;
    const QString error = isDelivered ? QString() : serverText(outcome.error);
    const Cell result = isDelivered                     ? Cell{tr("Delivered"), {}, State::Ok}
                        : outcome.status == "SILENT"_L1 ? Cell{tr("No response"), {}, State::Unknown, error}
                                                        : Cell{tr("Failed"), {}, State::Down, error};
    const auto shown = [](const QString &text) { return Cell{text.size() > maxShownLength ? text.left(maxShownLength) + u'…' : text, {}}; };
    m_hasTemplateProblems |= !outcome.templateProblems.isEmpty();
    m_facts.push_back({{tr("Result"), result},
                       {tr("Error"), shown(error)},
                       {tr("Template"), {outcome.templateProblems.join(u'\n'), {}, State::Warning}},
                       {tr("Title"), shown(outcome.title)},
                       {tr("Message"), shown(outcome.message)}});
    m_rows.push_back({QString::number(m_rows.size()), {{outcome.node, {}}, {integration, {}}, result}});
    m_model.setRows(m_rows);
}

} // namespace mdash::console

#include "moc_receivertestview.cpp"
