#include "pages/alerting/ha/incidentexport.h"

#include "client/fileio.h"
#include "models/dashboardtext.h"
#include "pages/alerting/common/alertingpaths.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct IncidentTexts
{
    Q_DECLARE_TR_FUNCTIONS(Incident)
};

using IncidentParts = std::map<QString, RawJson>;

/// Returns the API path for each part of the export, by part name.
std::map<QString, QString> incidentRequests(const NotificationEntry &message)
{
    std::map<QString, QString> paths{{u"alerting"_s, u"/api/alerting/as-of"_s},
                                     {u"cluster"_s, u"/api/cluster"_s},
                                     {u"events"_s, u"/api/cluster/events"_s},
                                     {u"shards"_s, u"/api/alerting/shards"_s}};
    if (!message.idempotencyKey.isEmpty()) {
        paths[u"alerting"_s] += u"?at=%1"_s.arg(message.decidedAt);
        paths[u"message"_s] = u"/api/alerting/notifications/"_s + inAlertingPath(message.idempotencyKey);
        paths[u"messagesOfGroup"_s] = u"/api/alerting/notifications?limit=500&group="_s + inAlertingPath(message.groupId);
    }
    return paths;
}

} // namespace

void exportAlertIncident(ClusterClient &client, Jobs &jobs, const NotificationEntry &message, const QString &path)
{
    const auto parts = std::make_shared<IncidentParts>();
    (*parts)[u"exportedAt"_s] = {std::to_string(QDateTime::currentMSecsSinceEpoch())};
    std::vector<WriteRequest> requests;
    for (const auto &prompt : incidentRequests(message)) {
        (*parts)[prompt.first] = {};
        requests.push_back({prompt.first, {.path = prompt.second}, [parts, name = prompt.first](const ApiResponse &response) {
                                return JsonDocument::parse(response.body.toStdString()).map([&](const JsonDocument &part) {
                                    (*parts)[name] = {part.root().json()};
                                });
                            }});
    }
    const std::size_t count = requests.size();
    runBatch(client, jobs, &jobs, IncidentTexts::tr("Collect incident data"), std::move(requests),
             [&jobs, parts, path, count](const BatchResults &results) {
                 if (results.size() < count) // cancelled
                     return;
                 const Jobs::Number job = jobs.start(IncidentTexts::tr("Export the incident to %1").arg(path));
                 const auto written = writeAtomically(path, withLines(jsonOf(*parts)));
                 written ? jobs.finish(job) : jobs.fail(job, written.error());
             });
}

} // namespace mdash::console
