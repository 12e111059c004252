#include "models/dashboardsave.h"

#include "base/try.h"
#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/jsontree.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Result<StoredDashboard> storedDashboardIn(const QByteArray &response)
{
    const auto report = TRY(readResponse<DashboardReport>(response.toStdString()));
    const auto document = TRY(JsonDocument::parse(report.dashboard.text));
    const JsonValue root = document.root();
    return StoredDashboard{root["uid"].text(), root["title"].text(), root["id"].integer(), report.meta, portableText(root)};
}

/// Removes the fields that the server sets or corrects when it saves.
JsonTree typedText(const JsonValue &dashboard)
{
    JsonTree typed(dashboard);
    for (const std::string_view name : {"id", "uid", "version", "apiVersion", "refresh"})
        typed.remove(name);
    if (JsonTree *time = typed.find("timeSettings"))
        time->remove("autoRefresh");
    return typed;
}

} // namespace

void readStoredDashboard(ClusterClient &client, QObject *context, const QString &uid,
                         std::function<void(const Result<StoredDashboard> &)> done)
{
    client.send({.path = storedDashboardPath(uid)}, context, [context, done = std::move(done)](const Result<ApiResponse> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        offThread(context, [body = response->body] { return storedDashboardIn(body); }, done);
    });
}

Result<WriteRequest> saveRequest(const StoredDashboard &base, std::string_view text, const QString &message)
{
    const auto flat = TRY(dashboardInFile(text));
    const std::string model = withMembersOfObject(
        flat, {{"id", std::to_string(base.id)}, {"uid", jsonText(base.uid)}, {"version", std::to_string(base.meta.version)}});
    const DashboardToSave save{.dashboard = {model}, .folderUid = base.meta.folderUid, .overwrite = false, .message = message};
    const auto isDone = [model](const ApiResponse &response) {
        const auto ours = JsonDocument::parse(model), theirs = JsonDocument::parse(response.body.toStdString());
        return ours && theirs && typedText(ours->root()) == typedText(theirs->root()["data"]);
    };
    return WriteRequest{.call = ApiCall::submit("POST", u"/api/dashboards/db"_s, jsonOf(save)),
                        .existenceCheck = ExistenceCheck{storedDashboardPath(base.uid, base.meta.version + 1), isDone,
                                                         ExistenceCheck::IfExists::Impossible}};
}

} // namespace mdash::console
