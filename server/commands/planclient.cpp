#include "commands/planclient.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/operations/provisioning/planrunner.h"
#include "platform/net/egress.h"

#include <QDirIterator>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Only what provisioning reads is sent.
Result<PlannedDirectory> readPlannedDirectory(const QString &onNode, const QString &local)
{
    PlannedDirectory planned{onNode, {}};
    const QDir::Filters filters = QDir::Files | QDir::System | QDir::AllDirs | QDir::NoDotAndDotDot;
    for (QDirIterator each(local, {u"*.yaml"_s, u"*.yml"_s, u"*.json"_s}, filters,
                           QDirIterator::Subdirectories | QDirIterator::FollowSymlinks);
         each.hasNext();) {
        QFile file(each.next());
        const std::string name = QDir(local).relativeFilePath(file.fileName()).toStdString();
        if (each.fileInfo().isDir())
            planned.files[name + '/'];
        else if (file.open(QIODevice::ReadOnly))
            planned.files[name] = file.readAll().toBase64().toStdString();
        else
            return fail(ErrorCode::InvalidInput, u"%1 cannot be read: %2"_s.arg(file.fileName(), file.errorString()));
    }
    return planned;
}

QString plannedObjectText(const PlannedObject &object)
{
    QString text = u"%1 %2"_s.arg(object.action, object.kind);
    if (!object.name.isEmpty())
        text += u" \"%1\""_s.arg(object.name);
    if (!object.key.isEmpty() && object.key != object.name)
        text += u" (%1)"_s.arg(object.key);
    return object.orgId == 1 ? text : text + u" in organisation %1"_s.arg(object.orgId);
}

QString plannedAlertText(const PlannedAlert &alert)
{
    QStringList labels;
    for (const auto &[name, value] : alert.labels)
        labels.append(fromUtf8(name + '=' + jsonOf(value)));
    const auto listed = [](const QStringList &recipients) { return recipients.isEmpty() ? u"no recipient"_s : recipients.join(u", "_s); };
    return u"{%1} would reach %2 instead of %3"_s.arg(labels.join(u", "_s), listed(alert.after), listed(alert.before));
}

} // namespace

Result<ProvisioningPlan> requestPlan(const PlanArguments &arguments, const QString &login, const Secret &password)
{
    PlanRequest plan;
    for (const auto &[onNode, local] : arguments.directories) {
        PlannedDirectory directory = TRY(readPlannedDirectory(onNode, local));
        plan.directories.push_back(std::move(directory));
    }
    const QString url = arguments.url + (arguments.url.endsWith(u'/') ? ""_L1 : "/"_L1) + "api/admin/provisioning/plan"_L1;
    EgressRequest request{
        .method = "POST", .url = url.toStdString(), .headers = {{"Content-Type", "application/json"}}, .body = jsonOf(plan)};
    if (request.body.size() > PlanRunner::maxRequestBytes)
        return fail(ErrorCode::TooLarge, u"the files have more than 96 MiB: run this command on a node, without --url"_s);
    request.timeout = PlanRunner::timeout;
    request.basicUser = login.toStdString();
    request.basicPassword = password;
    request.logsFailure = false;
    Egress egress({});
    const Result<EgressResponse> response = egress.send(std::move(request)).result();
    if (!response)
        return fail(response.error().code, (response.error().detail + u' ' + response.error().reason).trimmed());
    if (response->status == 200)
        return readResponse<ProvisioningPlan>(response->body);
    const auto body = JsonDocument::parse(response->body);
    return fail(ErrorCode::BadGateway,
                u"the node responded with status %1: %2"_s.arg(response->status).arg(body ? body->root()["message"].text() : QString()));
}

QString planText(const ProvisioningPlan &plan)
{
    QStringList changes, gains, edits, alerts;
    QHash<QString, int> counts; // by action
    for (const PlannedObject &each : plan.changes) {
        ++counts[each.action];
        changes.append(plannedObjectText(each) + (each.fields.isEmpty() ? QString() : u": "_s + each.fields.join(u", "_s)));
        if (!each.gains.isEmpty())
            gains.append(plannedObjectText(each).section(u' ', 1) + u": "_s + each.gains.join(u", "_s));
    }
    std::ranges::transform(plan.edits, std::back_inserter(edits), plannedObjectText);
    std::ranges::transform(plan.alerts, std::back_inserter(alerts), plannedAlertText);
    const auto section = [](const QString &heading, const QStringList &items) {
        return items.isEmpty() ? QString() : u"%1:\n  - %2\n\n"_s.arg(heading, items.join(u"\n  - "_s));
    };
    return section(u"Changes"_s, changes) + section(u"Who gains access"_s, gains) + section(u"Firing alerts"_s, alerts) +
           section(u"Edits by users"_s, edits) + section(u"Warnings"_s, plan.warnings) + section(u"Mistakes"_s, plan.mistakes) +
           u"%1 to create, %2 to change, %3 to delete; mistakes: %4"_s.arg(counts[u"create"_s])
               .arg(counts[u"change"_s])
               .arg(counts[u"delete"_s])
               .arg(plan.mistakes.size());
}

PlanStatus planStatusOf(const ProvisioningPlan &plan)
{
    return !plan.mistakes.isEmpty() ? PlanStatus::Mistakes : plan.changes.empty() ? PlanStatus::NoChanges : PlanStatus::Changes;
}

} // namespace mdash
