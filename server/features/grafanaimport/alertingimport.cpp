// Converts rows of alert_configuration and alert_rule to input files for the alert import.
#include "api/alerting/alertimport.h"
#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/import/alertimportservice.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/shadow/alertshadowservice.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/managedalerting.h"
#include "features/grafanaimport/notificationchanges.h"
#include "features/grafanaimport/rulechanges.h"
#include "features/grafanaimport/shadowstart.h"

#include <span>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedNotificationsKind = u"notifications"_s;

const QString importedShadowKind = u"shadow mode"_s;

/// Shadow mode needs routes, even if Grafana has only its placeholder.
constexpr char placeholderRoutes[] = R"({"alertmanager_config": {
    "route": {"receiver": "grafana-default-email", "group_by": ["grafana_folder", "alertname"]},
    "receivers": [{"name": "grafana-default-email",
                   "grafana_managed_receiver_configs": [{"type": "email", "settings": {"addresses": "<example@email.com>"}}]}]}})";

/// Whether this is the webhook through which Grafana reports its notifications in shadow mode.
bool isShadowWebhook(const JsonValue &integration)
{
    const QString url = integration["settings"]["url"].text();
    return url.contains("/api/alerting/shadow/"_L1) || url.contains("/api/alerting/trial/"_L1);
}

std::string decryptedIntegrationJson(GrafanaImportRun &run, const ImportedOrganisation &org, const JsonValue &integration)
{
    std::string secure;
    JsonWriter json(secure);
    json.beginObject();
    for (const JsonMember &each : integration["secureSettings"].members()) {
        const auto secret = run.secrets.decrypt(each.value.string());
        json.member(each.key, secret ? std::string_view(secret->reveal()) : "[REDACTED]"); // keeps a stored secret
        if (!secret)
            run.report.notes.push_back({org.name, u"contact point"_s, integration["name"].text(), false,
                                        u"re-enter its secret %1: %2"_s.arg(fromUtf8(each.key), secret.error().detail)});
    }
    json.endObject();
    return withMembersOfObject(integration.json(), {{"secureSettings", secure}});
}

/// Returns @p object with @p change applied to each object in its array @p name. Drops shadow mode's webhooks.
std::string withEachObjectChanged(const JsonValue &object, const std::string &name,
                                  const std::function<std::string(const JsonValue &)> &change)
{
    std::string list;
    JsonWriter json(list);
    json.beginArray();
    for (const JsonValue &each : object[name].elements()) {
        if (!isShadowWebhook(each))
            json.raw(each.isObject() ? change(each) : each.json());
    }
    json.endArray();
    return withMembersOfObject(object.json(), {{name, list}});
}

std::optional<AlertImportFile> notificationsFileOf(GrafanaImportRun &run, const ImportedOrganisation &org, const std::string &stored,
                                                   std::string_view treeLabel)
{
    const auto document = JsonDocument::parse(stored);
    if (!document || !document->root()["alertmanager_config"].isObject()) {
        if (!stored.empty())
            run.report.notes.push_back({org.name, importedNotificationsKind, {}, true, u"alert_configuration cannot be read"_s});
        return std::nullopt;
    }
    for (const JsonMember &each : document->root().members()) {
        static const std::set<std::string_view> imported{"alertmanager_config", "template_files", "managed_templates", "managed_routes"};
        if (!imported.contains(each.key) && each.value.size() > 0)
            run.report.notes.push_back({org.name, importedNotificationsKind, fromUtf8(each.key), true, u"this part cannot be imported"_s});
    }
    const std::string config = withEachObjectChanged(document->root()["alertmanager_config"], "receivers", [&](const JsonValue &receiver) {
        return withEachObjectChanged(receiver, "grafana_managed_receiver_configs",
                                     [&](const JsonValue &integration) { return decryptedIntegrationJson(run, org, integration); });
    });
    const auto decrypted = JsonDocument::parse(withMembersOfObject(stored, {{"alertmanager_config", config}}));
    if (!decrypted) {
        run.report.notes.push_back({org.name, importedNotificationsKind, {}, true, decrypted.error().detail});
        return std::nullopt;
    }
    QStringList templates;
    AlertImportFile file{{}, withManagedParts(decrypted->root(), treeLabel, templates), {}};
    for (const QString &name : templates)
        run.report.notes.push_back({org.name, u"template"_s, name, true, u"it belongs to an imported Alertmanager configuration"_s});
    return file;
}

/// Empty for the default tree. Grafana's first version of trees chose by a label, which named trees still understand.
QString policyTreeOf(const ForeignRow &rule, std::string_view treeLabel)
{
    QString name = rule.text("alert_routing_policy");
    if (const auto labels = JsonDocument::parse(rule.utf8("labels")); name.isEmpty() && labels && treeLabel == policyTreeLabel)
        name = labels->root()[namedTreeLabel].text();
    return isDefaultTreeName(name) ? QString() : name;
}

std::string ruleColumnOf(const ForeignRow &row, const char *column, std::string_view treeLabel)
{
    std::string text = row.utf8(column), tree;
    if (std::string_view(column) != (treeLabel == policyTreeLabel ? "labels" : "notification_settings") ||
        policyTreeOf(row, treeLabel).isEmpty())
        return text.empty() ? "null" : text;
    JsonWriter(tree).value(policyTreeOf(row, treeLabel));
    if (treeLabel != policyTreeLabel)
        return withMembersOfObject("{}", {{"policy", tree}});
    return withTopLevelMembers(text.empty() || text == "null" ? "{}" : text, {{std::string(policyTreeLabel), tree}}).value_or(text);
}

/// Writes the JSON columns with the field names and structure of the provisioning API.
Result<void> writeRuleColumns(JsonWriter &json, const ForeignRow &row, std::string_view treeLabel)
{
    for (const char *column : {"data", "labels", "annotations", "notification_settings", "record"}) {
        const auto document = JsonDocument::parse(ruleColumnOf(row, column, treeLabel));
        if (!document)
            return skippedBecause(u"cannot read its column %1: %2"_s.arg(QLatin1StringView(column), document.error().detail));
        const JsonValue value = document->root();
        const std::string_view name = column;
        if (name == "record" && value.isObject()) {
            json.key(name).beginObject().member("metric", value.member("metric").string()).member("from", value.member("from").string());
            json.member("target_datasource_uid", value.member("TargetDatasourceUID").string()).endObject();
        } else if (name == "notification_settings" && value.isArray()) {
            json.rawMember(name, value.size() > 0 ? value.elements().front().json() : "null");
        } else if (!value.isNull()) {
            json.rawMember(name, value.json());
        }
    }
    return {};
}

/// Returns a rule group that contains only this rule.
Result<AlertImportFile> ruleFileOf(const ForeignRow &row, bool isPaused, std::string_view treeLabel)
{
    const auto duration = [&](const char *column) { return formatDuration(Millis(row.integer(column) / 1'000'000)); };
    AlertImportFile file{row.text("title"), {}, {}};
    JsonWriter json(file.content);
    json.beginObject().member("folderUid", row.text("namespace_uid")).member("name", row.text("rule_group"));
    json.member("interval", row.text("interval_seconds") + u's').key("rules").beginArray().beginObject();
    json.member("uid", row.text("uid")).member("title", row.text("title")).member("condition", row.text("condition"));
    json.member("for", duration("for")).member("keep_firing_for", duration("keep_firing_for")).member("isPaused", isPaused);
    json.member("missingSeriesEvalsToResolve", row.integer("missing_series_evals_to_resolve"));
    for (const auto &[column, name] : {std::pair("no_data_state", "noDataState"), std::pair("exec_err_state", "execErrState")}) {
        if (!row.text(column).isEmpty())
            json.member(name, row.text(column));
    }
    return writeRuleColumns(json, row, treeLabel).map([&] {
        json.endObject().endArray().endObject();
        return file;
    });
}

class AlertingImporter
{
public:
    AlertingImporter(GrafanaImportRun &run, const ImportedOrganisation &org, const std::string &configuration, std::string_view treeLabel)
        : m_run(run), m_org(org), m_treeLabel(treeLabel), m_notifications(notificationsFileOf(run, org, configuration, treeLabel))
    {}
    Result<void> importAll();

private:
    struct Rule
    {
        AlertImportFile file;
        bool isPresent = false;
        bool isProvisioned = false; // from a file here, so there is nothing to import
    };
    Result<void> enterShadowMode();
    Result<void> importRules();
    Result<Rule> ruleOf(const ForeignRow &row);
    Result<void> import(std::vector<AlertImportFile> rules, bool arePresent);
    [[nodiscard]] bool isIrrelevant(const AlertImportNote &note) const;
    void recordWarnings(const AlertImportFileReport &file, const QString &kind);

    GrafanaImportRun &m_run;
    const ImportedOrganisation &m_org;
    std::string_view m_treeLabel;
    std::optional<AlertImportFile> m_notifications;
    AlertImportService::Purpose m_purpose = AlertImportService::Purpose::Import;
    AlertOrigins m_origins; // as they are, or would be, once shadow mode has started
    RuleChanges m_changes{m_run, m_org};
    bool m_hasReportedNotifications = false;
};

/// Runs before any rule is written, so that an interrupted import cannot send notifications.
Result<void> AlertingImporter::enterShadowMode()
{
    const bool isPromoted = TRY(staysPromoted(m_run, m_org, m_origins));
    if (isPromoted) {
        m_run.report.notes.push_back({m_org.name, importedShadowKind, {}, false, u"has been promoted, so notifications are sent"_s});
        return {};
    }
    if (!m_notifications)
        m_notifications = AlertImportFile{{}, placeholderRoutes, {}};
    if (m_origins.isShadowRunning())
        return {};
    if (m_origins.hasShadowRun())
        return skippedBecause(u"shadow mode has been promoted: return to shadow mode, or import with --activate-rules"_s);
    m_origins.shadowState = u"running"_s;
    m_origins.coveringShadowRun = m_origins.endedShadowRuns + 1;
    constexpr auto purpose = AlertImportService::Purpose::NewShadowOfInstallation;
    if (!m_run.options.applies) {
        m_purpose = purpose;
        return {};
    }
    const auto started = TRY(m_run.deps.shadow.start(m_org.caller(), {.files = {*m_notifications}}, purpose));
    const QUrl webhook = m_run.deps.rootUrl.resolved(QUrl(u"api/alerting/shadow/%1/notifications"_s.arg(started.token)));
    m_run.report.notes.push_back(
        {m_org.name,
         importedShadowKind,
         {},
         false,
         u"nothing is sent until you promote it. To compare notifications, add this webhook (shown only once) to Grafana's contact points: "_s +
             webhook.toString(QUrl::FullyEncoded)});
    return {};
}

Result<AlertingImporter::Rule> AlertingImporter::ruleOf(const ForeignRow &row)
{
    const auto present = TRY(AlertRulesStore(m_run.deps.database).find(m_org.id, row.text("uid")));
    if (present && !present->isPaused && m_origins.coversOrganisation() && !hasOrigin(present->labels, m_origins.ofImports())) {
        if (present->provenance == "file"_L1)
            return Rule{.isProvisioned = true};
        return skippedBecause(u"a rule with its uid already runs here, and a copy would notify twice"_s);
    }
    const QString folderUid = row.text("namespace_uid");
    const auto folder = m_run.usableFolder(m_org, folderUid.isEmpty() ? u"without a uid"_s : folderUid);
    if (!folder && !(present && present->folderUid == folderUid))
        return tl::unexpected(folder.error());
    if (const QString tree = policyTreeOf(row, m_treeLabel); !tree.isEmpty() && !present && m_treeLabel == policyTreeLabel)
        m_run.report.notes.push_back(
            {m_org.name, importedRuleKind, row.text("title"), false,
             u"uses the policy tree \"%1\": the label %2 now selects that policy"_s.arg(tree, fromUtf8(policyTreeLabel))});
    if (m_origins.isShadowRunning() && present && !hasOrigin(present->labels, m_origins.ofShadow()))
        m_run.report.notes.push_back({m_org.name, importedRuleKind, row.text("title"), false,
                                      u"already exists outside shadow mode and is not changed: shadow mode evaluates a copy"_s});
    const auto asInGrafana = TRY(ruleFileOf(row, row.boolean("is_paused"), m_treeLabel));
    TRY(m_changes.expect(row, fromUtf8(asInGrafana.content), present));
    const bool mayRun = m_run.options.activatesRules || m_run.options.startsShadow || (present && !present->isPaused);
    return ruleFileOf(row, row.boolean("is_paused") || !mayRun, m_treeLabel).map([&](AlertImportFile file) {
        return Rule{std::move(file), present.has_value()};
    });
}

/// Whether to omit a note. A dry run creates no data sources, and missing secrets have already been reported.
bool AlertingImporter::isIrrelevant(const AlertImportNote &note) const
{
    return note.text.id() == "import.secretRedacted"_L1 || (m_run.options.startsShadow && note.text.id() == "import.joinsShadow"_L1) ||
           (note.text.id() == "import.dataSourceNotFound"_L1 && m_run.sourceUids.contains({m_org.id, note.text.section(u'"', 1, 1)}));
}

void AlertingImporter::recordWarnings(const AlertImportFileReport &file, const QString &kind)
{
    constexpr QLatin1StringView skipped("not imported: ");
    if (!file.error.isEmpty())
        m_run.report.notes.push_back({m_org.name, kind, file.name, true, file.error});
    for (const AlertImportNote &note : file.notes) {
        const bool isSkipped = note.text.startsWith(skipped);
        if (!isIrrelevant(note))
            m_run.report.notes.push_back(
                {m_org.name, kind, file.name.isEmpty() ? note.place : file.name, isSkipped, note.text.mid(isSkipped ? skipped.size() : 0)});
    }
}

/// Each batch includes the notification configuration, because its rules refer to contact points.
Result<void> AlertingImporter::import(std::vector<AlertImportFile> rules, bool arePresent)
{
    const qint64 ruleCount = std::ssize(rules);
    if (ruleCount == 0 && (!m_notifications || m_hasReportedNotifications))
        return {};
    AlertImportRequest request{std::move(rules), {}, {}, !m_run.options.applies};
    if (m_notifications)
        request.files.push_back(*m_notifications);
    const auto imported = m_run.deps.alerting.import(m_org.caller(), request, m_purpose);
    if (!imported)
        return m_run.recordOutcome({m_org.name, u"alerting"_s, {}}, tl::unexpected(imported.error()));
    for (const AlertImportFileReport &file : std::span(imported->files).first(static_cast<std::size_t>(ruleCount)))
        recordWarnings(file, importedRuleKind);
    if (const qint64 outcome = imported->rules + imported->recordingRules; arePresent && ruleCount > 0) {
        m_run.report.countOf(importedRuleKind).present += ruleCount;
    } else if (ruleCount > 0) {
        m_run.report.countOf(importedRuleKind).added += outcome;
        m_run.report.countOf(importedRuleKind).skipped += ruleCount - outcome;
    }
    if (m_notifications && !std::exchange(m_hasReportedNotifications, true)) {
        recordWarnings(imported->files.back(), importedNotificationsKind);
        m_run.report.contactPoints += imported->contactPoints;
        m_run.report.policies += imported->policies;
        m_run.report.muteTimings += imported->muteTimings;
        m_run.report.templates += imported->templates;
    }
    return {};
}

Result<void> AlertingImporter::importAll()
{
    const bool hasNotifications = m_notifications.has_value(); // an unreadable configuration is no deletion
    m_origins = TRY(AlertOriginStore(m_run.deps.database).find(m_org.id));
    if (m_run.options.startsShadow) {
        if (const auto entered = enterShadowMode(); !entered)
            return m_run.recordOutcome({m_org.name, u"alerting"_s, {}}, tl::unexpected(entered.error()));
    }
    if (!hasNotifications)
        return importRules();
    NotificationChanges changes(m_run, m_org, m_origins.ofImports());
    m_notifications->content = TRY(changes.expect(m_notifications->content));
    TRY(importRules());
    return changes.finish();
}

Result<void> AlertingImporter::importRules()
{
    constexpr std::size_t batchSize = 4'000; // below the file limit of one import
    auto rows = TRY(m_run.source.all({"alert_rule", {{"org_id", m_org.sourceId}}}));
    std::ranges::stable_sort(rows, {}, [](const ForeignRow &row) { return row.integer("rule_group_idx"); });
    std::map<bool, std::vector<AlertImportFile>> batches; // key: whether the rules already exist
    for (const ForeignRow &row : rows) {
        auto rule = ruleOf(row);
        const bool isImported = rule && !rule->isProvisioned;
        if (!isImported || row.text("uid").isEmpty())
            m_run.history.markUnreadable(row.text("uid").isEmpty() ? importedRuleKind : row.text("uid"));
        if (!isImported) {
            const auto outcome = rule.map([](const Rule &) { return ImportOutcome::Present; });
            TRY(m_run.recordOutcome({m_org.name, importedRuleKind, row.text("title")}, outcome));
            continue;
        }
        if (batches[rule->isPresent].size() == batchSize)
            TRY(import(std::exchange(batches[rule->isPresent], {}), rule->isPresent));
        batches[rule->isPresent].push_back(std::move(rule->file));
    }
    TRY(import(std::move(batches[false]), false));
    TRY(import(std::move(batches[true]), true));
    return m_changes.finish(m_origins.ofImports());
}

} // namespace

Result<void> importAlerting(GrafanaImportRun &run)
{
    auto configurations = TRY(alertConfigurationsIn(run.source));
    for (const auto &[sourceId, org] : run.organisations) {
        const std::string_view treeLabel = TRY(treeLabelFor(run, org.id, configurations[sourceId]));
        TRY(AlertingImporter(run, org, configurations[sourceId], treeLabel).importAll());
    }
    const auto rules = std::ranges::find(run.report.counts, importedRuleKind, &GrafanaImportCount::kind);
    if (!run.options.activatesRules && !run.options.startsShadow && rules != run.report.counts.end() && rules->added > 0) {
        run.report.notes.push_back(
            {{},
             u"alert rules"_s,
             {},
             false,
             u"are paused to avoid duplicate notifications: after you stop Grafana, import again with --activate-rules"_s});
    }
    return {};
}

} // namespace mdash
