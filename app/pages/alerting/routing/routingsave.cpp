#include "pages/alerting/routing/routingsave.h"

#include "base/try.h"
#include "models/offthread.h"
#include "models/texts.h"
#include "models/writerequests.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RoutingSaveTexts
{
    Q_DECLARE_TR_FUNCTIONS(Routing)
};

/// State of a save in progress. Its requests use the client as their context, so the job completes even if the page is destroyed.
struct RoutingSave
{
    ClusterClient &client;
    Jobs &jobs;
    QPointer<QObject> context;
    std::vector<RoutingChange> changes;
    RoutingSaved done;
    ChangeJob job;
    int rounds = 0;
};

Result<JsonTree> treeOfResponse(const ApiResponse &response)
{
    return JsonDocument::parse(response.body.toStdString()).map([](const JsonDocument &document) { return JsonTree(document.root()); });
}

bool isSamePart(const JsonTree &one, const JsonTree &other)
{
    return one.isNull() == other.isNull() && routingDiffs(one, other).isEmpty();
}

/// Returns the part of @p document that has the same name as @p part.
JsonTree partWithSameName(const JsonTree &document, RoutingKind kind, const JsonTree &part)
{
    return part.isNull() ? JsonTree() : routingPart(document, kind, routingNameOf(part));
}

void endRoutingSave(const RoutingSave &save, const Result<void> &result, const std::optional<RoutingConflict> &conflict = {})
{
    result ? save.jobs.finish(save.job.number) : save.jobs.fail(save.job.number, result.error());
    if (save.context)
        save.done(result, conflict);
}

/// Returns the version that changed the part to its @p stored value, or null if @p history does not go back that far.
JsonTree versionThatChanged(const JsonTree &history, const RoutingChange &change, const JsonTree &stored)
{
    JsonTree created;
    for (const JsonTree &version : history.elements()) {
        if (!isSamePart(partWithSameName(version, change.kind, change.before), stored))
            return created;
        created = version;
    }
    return {};
}

void explainRoutingConflict(const std::shared_ptr<RoutingSave> &save, const RoutingChange &change, const JsonTree &stored)
{
    const ApiCall call{.path = u"/api/alertmanager/grafana/config/history?limit=10&namedTrees=true"_s};
    save->client.send(call, &save->client, [save, change, stored](const Result<ApiResponse> &response) {
        const JsonTree version = versionThatChanged(response.and_then(treeOfResponse).value_or(JsonTree()), change, stored);
        const QString who = routingText(version["updatedBy"]), when = timeText(alertingTimeOf(routingText(version["last_applied"])));
        const QString lead = who.isEmpty() ? RoutingSaveTexts::tr("Someone else saved in the meantime.")
                                           : RoutingSaveTexts::tr("%1 saved a change at %2.").arg(who, when);
        const QString what = stored.isNull()
                                 ? RoutingSaveTexts::tr("%1 was deleted or renamed.").arg(routingNameOf(change.before))
                                 : RoutingSaveTexts::tr("Changes: %1.").arg(firstOfAll(routingDiffs(change.before, stored), u"; "_s));
        const RoutingConflict conflict{stored, lead + u' ' + what};
        endRoutingSave(*save, fail(ErrorCode::Conflict, conflict.message), conflict);
    });
}

void tryRoutingSave(const std::shared_ptr<RoutingSave> &save);

/// The version in @p document prevents a repeated request from being stored twice. The next round then finds nothing left to change.
void postRouting(const std::shared_ptr<RoutingSave> &save, const JsonTree &document)
{
    constexpr int maxRounds = 5;
    WriteRequest request{.call =
                             ApiCall::submit("POST", alertRoutingPath + u"/alerts?checkVersion=true&namedTrees=true"_s, document.json()),
                         .idempotency = WriteRequest::Idempotency::Idempotent};
    request.call.ticket = save->job.ticket;
    sendIdempotent(save->client, &save->client, request, [save](const Result<void> &result) {
        if (!result && result.error().messageId == "alerting.versionMismatch"_L1 && ++save->rounds < maxRounds)
            return tryRoutingSave(save);
        endRoutingSave(*save, result);
    });
}

/// Saving may end a warning without changing a setting, because it approves a stored proxy.
bool hasIntegrationWarnings(const JsonTree &part)
{
    return std::ranges::any_of(part[integrationsKey].elements(), [](const JsonTree &each) { return each.has("warnings"); });
}

RoutingChange markedAsEdited(RoutingChange change)
{
    if (change.after.has(integrationsKey)) {
        for (JsonTree &integration : change.after.at(integrationsKey).writableElements())
            integration.set("edited", true);
    }
    return change;
}

void applyRoutingSave(const std::shared_ptr<RoutingSave> &save, JsonTree document)
{
    bool isNeeded = false;
    for (RoutingChange change : save->changes) {
        const JsonTree stored = partWithSameName(document, change.kind, change.before),
                       taken = partWithSameName(document, change.kind, change.after);
        const bool keepsName = !change.before.isNull() && !change.after.isNull() && change.before["name"] == change.after["name"];
        if (isSamePart(taken, change.after) && (keepsName || stored.isNull())) {
            if (!bringsSecrets(change.after) && !hasIntegrationWarnings(taken)) // secrets cannot be read back to compare them
                continue;
            change.before = taken;
        } else if (!isSamePart(stored, change.before) && !(stored.isNull() && change.after.isNull())) {
            return explainRoutingConflict(save, change, stored);
        } else if (!keepsName && !taken.isNull()) {
            const QString problem = RoutingSaveTexts::tr("The name %1 is already in use. Choose another one.").arg(routingNameOf(taken));
            return endRoutingSave(*save, fail(ErrorCode::Conflict, problem));
        }
        applyRoutingChange(document, markedAsEdited(change));
        isNeeded = true;
    }
    isNeeded ? postRouting(save, document) : endRoutingSave(*save, {});
}

void tryRoutingSave(const std::shared_ptr<RoutingSave> &save)
{
    readRouting(save->client, &save->client, [save](const Result<RoutingDocument> &document) {
        document ? applyRoutingSave(save, document->whole) : endRoutingSave(*save, tl::unexpected(document.error()));
    });
}

Result<RoutingDocument> routingDocumentOf(const ApiResponse &response)
{
    const ListedRouting listed = TRY(readResponse<ListedRouting>(response.body.toStdString()));
    return treeOfResponse(response).map([&listed](JsonTree whole) { return RoutingDocument{std::move(whole), listed.config}; });
}

} // namespace

void readRouting(ClusterClient &client, QObject *context, std::function<void(const Result<RoutingDocument> &)> done)
{
    client.send({.path = alertRoutingPath + u"/alerts?namedTrees=true"_s}, context,
                [context, done = std::move(done)](const Result<ApiResponse> &response) {
                    offThread(context, [response] { return response.and_then(routingDocumentOf); }, done);
                });
}

void saveRouting(ClusterClient &client, Jobs &jobs, QObject *context, const QString &title, std::vector<RoutingChange> changes,
                 RoutingSaved done)
{
    tryRoutingSave(std::make_shared<RoutingSave>(
        RoutingSave{client, jobs, context, std::move(changes), std::move(done), startChangeJob(client, jobs, title)}));
}

} // namespace mdash::console
