#include "features/alerting/routing/clusterreceiverstore.h"

#include "base/try.h"
#include "features/alerting/routing/templatefiles.h"
#include "features/alerting/templates/builtintemplates.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

#include "model/principal.h"
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QJsonDocument comparableSettingsOf(const StoredIntegration &integration)
{
    return QJsonDocument::fromJson(QByteArray::fromStdString(integration.settings));
}

bool sendsAlike(const StoredIntegration &one, const StoredIntegration &other)
{
    return std::tie(one.type, one.secrets, one.sendResolved, one.isShadowed) ==
               std::tie(other.type, other.secrets, other.sendResolved, other.isShadowed) &&
           comparableSettingsOf(one) == comparableSettingsOf(other);
}

void addTemplatesCalledIn(std::set<std::string> &called, const QJsonValue &setting, TemplateLibrary &library)
{
    for (const auto &each : setting.toArray())
        addTemplatesCalledIn(called, each, library);
    for (const auto &each : setting.toObject())
        addTemplatesCalledIn(called, each, library);
    if (const auto &source = library.read(setting.toString().toStdString())) {
        tmpl::addCalledTemplates(called, source->main.body);
        for (const auto &[name, definition] : source->definitions)
            tmpl::addCalledTemplates(called, definition->body);
    }
}

/// By name, the text of the file that defines each template that @p settings can reach. That includes all that replace a built-in one.
std::map<std::string, std::string> templatesBehind(const QJsonArray &settings, const NotificationDocument &document)
{
    TemplateLibrary library(templateFilesOf(document));
    std::set<std::string> called;
    for (const auto &[name, definition] : tmpl::builtInDefinitions())
        called.insert(name);
    addTemplatesCalledIn(called, settings, library);
    std::map<std::string, std::string> texts;
    while (!called.empty()) {
        const auto definition = library.definitions().find(called.extract(called.begin()).value());
        if (definition == library.definitions().end() || definition->second->isBuiltIn || texts.contains(definition->first))
            continue;
        const auto file =
            std::ranges::find(document.templates, QString::fromStdString(definition->second->file), &NotificationTemplate::name);
        texts[definition->first] = file == document.templates.end() ? std::string() : file->text;
        tmpl::addCalledTemplates(called, definition->second->body);
    }
    return texts;
}

} // namespace

const DeclaredTables clusterReceiverTables{{.name = u"cluster_receiver"_s, .copied = Copied::ReadOnly, .unhashed = {u"judged_at"_s}}};

Result<std::optional<ClusterReceiver>> ClusterReceiverStore::find()
{
    return m_database.selectOne(u"SELECT r.org_id, r.receiver, r.provenance, org.name FROM cluster_receiver r"
                                " JOIN org ON org.id = r.org_id WHERE r.receiver <> '' ORDER BY r.org_id"_s,
                                {},
                                [](const Row &row) { return ClusterReceiver{row.id<OrgId>(0), row.text(1), row.text(2), row.text(3)}; });
}

Result<void> ClusterReceiverStore::set(const ClusterReceiver &receiver)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(u"node"_s, {});
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = '', provenance = ''"_s));
        const ColumnValues row{{"org_id", receiver.orgId}, {"receiver", u""_s}, {"provenance", u""_s}, {"judged_at", 0}};
        TRY(writeRows(m_database, u"cluster_receiver"_s, {.keyColumns = 1}, {row}));
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = ?, provenance = ? WHERE org_id = ?"_s,
                               {receiver.name, receiver.provenance, receiver.orgId}));
        return {};
    });
}

Result<void> ClusterReceiverStore::rename(OrgId orgId, const QString &name)
{
    return m_database.execute(u"UPDATE cluster_receiver SET receiver = ? WHERE org_id = ?"_s, {name, orgId}).map([](qint64) {});
}

Result<void> ClusterReceiverStore::checkEdit(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after)
{
    const bool isFileOrCommand = caller.kind == Principal::Kind::ServiceAccount && caller.userId == UserId();
    const auto chosen = TRY(find());
    if (caller.isServerAdmin || isFileOrCommand || !chosen || chosen->orgId != caller.orgId)
        return {};
    QStringList names{chosen->name};
    QJsonArray settings;
    for (qsizetype i = 0; i < names.size(); ++i) {
        const auto integrationsIn = [&](const NotificationDocument &document) {
            const auto point = std::ranges::find(document.contactPoints, names[i], &StoredContactPoint::name);
            return point == document.contactPoints.end() ? std::vector<StoredIntegration>() : point->integrations;
        };
        const std::vector<StoredIntegration> stored = integrationsIn(before);
        if (!std::ranges::equal(stored, integrationsIn(after), sendsAlike))
            return fail(ErrorCode::Forbidden,
                        userText("routing.guardedByCluster",
                                 u"contact point \"%1\" gets the cluster's own alerts, so only a server administrator can change it"_s,
                                 names[i]));
        for (const StoredIntegration &integration : stored) {
            settings.append(comparableSettingsOf(integration).object());
            if (const QString fallback = comparableSettingsOf(integration)["fallbackTo"_L1].toString();
                !fallback.isEmpty() && !names.contains(fallback))
                names.append(fallback);
        }
    }
    if (templatesBehind(settings, before) == templatesBehind(settings, after))
        return {};
    return fail(
        ErrorCode::Forbidden,
        userText(
            "routing.templateGuardedByCluster",
            u"contact point \"%1\" gets the cluster's own alerts, so only a server administrator can change the templates that it calls, or replace a built-in one"_s,
            chosen->name));
}

} // namespace mdash
