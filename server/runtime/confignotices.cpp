#include "runtime/confignotices.h"

#include "base/textfile.h"
#include "features/alerting/files/filecheck.h"
#include "features/alerting/legacy/notifierfiles.h"
#include "features/dashboards/dashboards/dashboardtext.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "features/operations/provisioning/provisioningfiles.h"
#include "features/operations/provisioning/unusedfiles.h"
#include "panels/capabilities.h"
#include "platform/config/protections.h"
#include "platform/config/unsupportedsettings.h"
#include "platform/crypto/truststore.h"

#include <QDir>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// An entry is "id", "id version", "id@version@url" or "url;id".
QStringList pluginsToInstall(const Settings &settings)
{
    QStringList ids;
    for (const IgnoredSetting &setting : settings.ignored()) {
        if (!QStringList{u"INSTALL_PLUGINS"_s, u"PLUGINS_PREINSTALL"_s, u"PLUGINS_PREINSTALL_SYNC"_s}.contains(setting.variable))
            continue;
        for (const QString &entry : setting.value.split(u',')) {
            const QString id = entry.section(u';', -1).trimmed().section(u' ', 0, 0).section(u'@', 0, 0);
            if (!id.isEmpty())
                ids.append(id.contains(u'/') ? setting.name : id); // a URL can hold a password
        }
    }
    ids.removeDuplicates();
    return ids;
}

/// What takes the place of the plugin @p id.
ConfigNotice pluginNotice(const QString &id)
{
    using Level = ConfigNotice::Level;
    if (isSupportedSourceType(id))
        return {Level::Note, id, u"the built-in data source type replaces this plugin"_s};
    if (std::ranges::count(dashboardCapabilities({}).panels, id.toStdString()) > 0)
        return {Level::Note, id, u"the panels of this plugin are converted to built-in ones"_s};
    if (id == "grafana-image-renderer"_L1)
        return {Level::Note, id, u"metrics-dashboard-renderer replaces this plugin"_s};
    const auto lost = [&](const QString &effect) {
        return ConfigNotice{Level::LostFunction, id, u"this plugin is not installed, so "_s + effect};
    };
    if (id.endsWith("-datasource"_L1))
        return lost(u"its data sources cannot be queried"_s);
    if (id.endsWith("-panel"_L1))
        return lost(u"its panels show a table"_s);
    return lost(u"its pages, panels and data sources are not available"_s);
}

void addSourceNotices(ConfigNotices &notices, ConfigNotices &loggedElsewhere, const DataSource &source)
{
    using Level = ConfigNotice::Level;
    const QString subject = u"provisioned data source \"%1\""_s.arg(source.name);
    if (!isSupportedSourceType(source.type))
        notices.push_back({Level::LostFunction, subject, u"panels and rules cannot query the type %1"_s.arg(source.type)});
    for (const UserText &warning : settingWarningsOf(source.type, source.jsonData)) {
        if (warning.arguments().value(0) == "teamHttpHeaders"_L1) // limits the data that each team sees
            notices.push_back({Level::Error, subject, warning});
        else
            loggedElsewhere.push_back({Level::LostFunction, subject, warning});
    }
}

UnreadItems itemsReportedTo(ConfigNotices &notices)
{
    const auto addAs = [&notices](ConfigNotice::Level level) {
        return [&notices, level](const QString &fault) { // without the value, which may be a misplaced secret
            notices.push_back({level, {}, fault.section(u", got \""_s, 0, 0)});
        };
    };
    const auto add = addAs(ConfigNotice::Level::LostFunction);
    const auto addError = addAs(ConfigNotice::Level::Error);
    return UnreadItems({.publish = add, .report = add, .reportFile = addError, .reportHarm = addError});
}

void addAlertingFileNotices(ConfigNotices &notices, const Settings &settings, std::optional<Database *> database)
{
    const QString root = settings.path(u"paths"_s, u"provisioning"_s);
    UnreadItems unread = itemsReportedTo(notices);
    const auto broken = checkAlertingFiles(root + u"/alerting"_s, settings.environment(), unread, database.value_or(nullptr));
    if (!broken)
        notices.push_back({ConfigNotice::Level::Note, {}, u"the routes of alerts were not checked: "_s + broken.error().detail});
    for (const UserText &text : broken.value_or(UserTextList())) {
        notices.push_back(database
                              ? ConfigNotice{ConfigNotice::Level::Error, {}, text}
                              : ConfigNotice{ConfigNotice::Level::Note, u"by the files alone (--connect also reads the database)"_s, text});
    }
    const QString notifiers = root + u'/' + NotifierFiles::directory;
    NotifierFiles::check(readProvisioningFiles(notifiers, NotifierFiles::sections(), settings.environment(), unread), unread);
    for (const QString &warning : unusedFileWarnings(root, settings.environment(), {u"alerting"_s, NotifierFiles::directory})) {
        const bool isDocumentation = warning.contains(".md is not read"_L1) || warning.contains("/README is not read"_L1);
        notices.push_back({isDocumentation ? ConfigNotice::Level::Note : ConfigNotice::Level::LostFunction, {}, warning});
    }
}

void addProvisioningNotices(ConfigNotices &notices, ConfigNotices &loggedElsewhere, const Settings &settings)
{
    using Level = ConfigNotice::Level;
    const QString root = settings.path(u"paths"_s, u"provisioning"_s);
    UnreadItems unread = itemsReportedTo(loggedElsewhere), unreported;
    static_cast<void>(readDashboardProviders(root, settings.environment(), unread));
    for (const DataSourcesFile &file : readDataSourceFiles(root, settings.environment(), unread)) {
        for (const ProvisionedSource &each : file.sources)
            addSourceNotices(notices, loggedElsewhere, each.draft.source);
    }
    const auto addUnsupportedKind = [&](const QString &directory, const char *key, Level level, const QString &loss) {
        for (const ProvisioningFile &file :
             readProvisioningFiles(root + directory, {QString::fromLatin1(key)}, settings.environment(), unreported)) {
            if (!file.content[key].elements().empty())
                notices.push_back({level, file.path, loss});
        }
    };
    addUnsupportedKind(u"/plugins"_s, "apps", Level::LostFunction, u"app plugins are not installed"_s);
    addUnsupportedKind(u"/access-control"_s, "roles", Level::Error, u"roles are not created or changed"_s);
}

/// A running node reports these when it applies the files.
void addDashboardFileNotices(ConfigNotices &notices, const Settings &settings)
{
    UnreadItems unreported;
    const QString root = settings.path(u"paths"_s, u"provisioning"_s);
    for (const DashboardProvider &provider : readDashboardProviders(root, settings.environment(), unreported)) {
        for (const QString &name : dashboardFilesOf(provider)) {
            const QString path = QDir(provider.path).filePath(name);
            if (const auto dashboard = readCommentedFile(path, 16).and_then(dashboardInText); !dashboard)
                notices.push_back({ConfigNotice::Level::LostFunction, path, dashboard.error().detail});
        }
    }
}

/// Notices that provisioning logs itself go to @p loggedElsewhere.
ConfigNotices startupNoticesOf(const Settings &settings, ConfigNotices &loggedElsewhere)
{
    ConfigNotices notices = unsupportedSettingNotices(settings);
    std::ranges::transform(pluginsToInstall(settings), std::back_inserter(notices), pluginNotice);
    for (const QString &variable : ineffectiveTrustVariables()) {
        const QString path = qEnvironmentVariable(qPrintable(variable));
        notices.push_back({ConfigNotice::Level::Error, variable, u"expected readable PEM certificates in \"%1\", found none"_s.arg(path)});
    }
    addProvisioningNotices(notices, loggedElsewhere, settings);
    return notices;
}

/// Logs @p notices, and returns the subjects of the errors among them.
QString logConfigNotices(const ConfigNotices &notices)
{
    constexpr qsizetype maxLength = 1'000; // sent in every heartbeat
    QStringList subjects;
    for (const ConfigNotice &notice : notices) {
        notice.log();
        if (notice.level == ConfigNotice::Level::Error)
            subjects.append(notice.subject);
    }
    return subjects.join(u", "_s).left(maxLength);
}

} // namespace

ConfigNotices configNoticesOf(const Settings &settings, std::optional<Database *> database)
{
    ConfigNotices others = brokenProtectionsOf(settings);
    ConfigNotices notices = startupNoticesOf(settings, others);
    addAlertingFileNotices(others, settings, database);
    addDashboardFileNotices(others, settings);
    std::ranges::move(others, std::back_inserter(notices));
    return notices;
}

void reportConfigNotices(const Settings &settings, OwnFindings &warnings)
{
    ConfigNotices loggedElsewhere;
    const QString lost = logConfigNotices(startupNoticesOf(settings, loggedElsewhere));
    const QString broken = logConfigNotices(brokenProtectionsOf(settings));
    const UserText advice =
        userText("cluster.protectionLostAdvice", u"Run metrics-dashboard-server check-config for details, then correct or remove them."_s);
    const UserText lostText = userText("cluster.protectionLost", u"These security settings have no effect: %1."_s, lost);
    const UserText brokenText = userText(
        "cluster.protectionBroken", u"These secrets or restrictions are cut or missing, so what they guard may be closed: %1."_s, broken);
    warnings.set({u"protection-lost"_s, FindingLevel::Yellow, {}, {}, lostText, advice}, !lost.isEmpty());
    warnings.set({u"protection-broken"_s, FindingLevel::Red, {}, {}, brokenText, advice}, !broken.isEmpty());
}

} // namespace mdash
