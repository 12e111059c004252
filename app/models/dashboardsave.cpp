#include "models/dashboardsave.h"

#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "panels/upgrade/dashboardfile.h"
#include "panels/upgrade/jsontree.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Result<StoredDashboard> storedDashboardIn(const QByteArray &answer)
{
    const auto report = readAnswer<DashboardReport>(answer.toStdString());
    const auto document = report.and_then([](const DashboardReport &whole) { return JsonDocument::parse(whole.dashboard.text); });
    if (!report || !document)
        return tl::unexpected(document.error());
    const JsonValue root = document->root();
    return StoredDashboard{root["uid"].text(), root["title"].text(), root["id"].integer(), report->meta, portableText(root)};
}

/// Without what a node sets or corrects when it saves.
JsonTree whatWasTyped(const JsonValue &dashboard)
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
    client.send({.path = storedDashboardPath(uid)}, context, [context, done = std::move(done)](const Result<ApiAnswer> &answer) {
        if (!answer)
            return done(tl::unexpected(answer.error()));
        offThread(
            context, [body = answer->body] { return storedDashboardIn(body); }, done);
    });
}

Result<Order> saveOrder(const StoredDashboard &base, std::string_view text, const QString &message)
{
    const auto flat = dashboardInFile(text);
    if (!flat)
        return tl::unexpected(flat.error());
    const std::string model = withMembersOfObject(
        *flat, {{"id", std::to_string(base.id)}, {"uid", jsonText(base.uid)}, {"version", std::to_string(base.meta.version)}});
    const DashboardToSave save{.dashboard = {model}, .folderUid = base.meta.folderUid, .overwrite = false, .message = message};
    const auto isDone = [model](const ApiAnswer &answer) {
        const auto ours = JsonDocument::parse(model), theirs = JsonDocument::parse(answer.body.toStdString());
        return ours && theirs && whatWasTyped(ours->root()) == whatWasTyped(theirs->root()["data"]);
    };
    return Order{.call = ApiCall::order("POST", u"/api/dashboards/db"_s, jsonOf(save)),
                 .proof = OrderProof{storedDashboardPath(base.uid, base.meta.version + 1), isDone, OrderProof::Before::Impossible}};
}

} // namespace mdash::console
