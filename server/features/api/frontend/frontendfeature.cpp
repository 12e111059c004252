#include "features/api/frontend/frontendfeature.h"

#include "languages/language.h"
#include "panels/capabilities.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/feature/buildinfo.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

FrontendFacts factsOf(const NodeBase &node, const QueryBackends &backends, const ExternalSignInWorker &signIn)
{
    const Settings &settings = *node.settings;
    FrontendFacts facts;
    facts.appUrl = node.rootUrl.toString();
    facts.subUrl = node.subUrl();
    facts.compatibilityVersion = reportedVersion();
    facts.productVersion = productVersion;
    facts.commit = productCommit;
    facts.visibility = VersionVisibility(settings);
    facts.isProduction = settings.text(u"DEFAULT"_s, u"app_mode"_s) == "production"_L1;
    facts.allowsOrgCreate = settings.boolean(u"users"_s, u"allow_org_create"_s);
    facts.autoAssignsOrg = settings.boolean(u"users"_s, u"auto_assign_org"_s);
    facts.acceptsAnonymous = settings.boolean(u"auth.anonymous"_s, u"enabled"_s);
    facts.viewersCanEdit = settings.boolean(u"users"_s, u"viewers_can_edit"_s);
    facts.hasLive = settings.integer(u"live"_s, u"max_connections"_s) != 0;
    facts.editorsCanAdmin = settings.boolean(u"users"_s, u"editors_can_admin"_s);
    facts.minRefreshInterval = settings.duration(u"dashboards"_s, u"min_refresh_interval"_s);
    facts.featureToggles = featureToggles(settings);
    facts.writeSignIn = [&signIn](JsonWriter &out) { signIn.writeFrontendSettings(out); };
    JsonWriter json(facts.capabilities = {});
    std::vector<std::string> queryable = backends.types();
    std::erase_if(queryable, [](const std::string &type) { return !sourceTypeOf(type).has(SourceCapability::Queries); });
    writeCapabilities(json, dashboardCapabilities(std::move(queryable)));
    return facts;
}

} // namespace

Result<void> FrontendNode::check(const Settings &settings)
{
    if (const QString language = settings.text(u"users"_s, u"default_language"_s); !Language::nearest(language))
        qWarning().noquote() << "[users] default_language =" << language << "is not a supported language: expected one of"
                             << Language::tags().join(u", "_s);
    const QString home = settings.text(u"users"_s, u"home_page"_s);
    if (home.isEmpty() || (home.startsWith(u'/') && !home.startsWith("//"_L1) && !home.contains(u'\\') && home != "/"_L1))
        return {};
    return fail(ErrorCode::InvalidInput, u"[users] home_page = %1: expected a path on this server such as /d/start"_s.arg(home));
}

FrontendWorker::FrontendWorker(WorkerBase &worker, Dependencies deps)
    : sessionRoutes(deps.get<PermissionsWorker>().service, deps.get<PreferencesWorker>().service, deps.get<DashboardsWorker>().service,
                    *worker.node.settings),
      settingsRoutes(deps.get<DataSourcesWorker>().service, deps.get<LicenceWorker>().service,
                     factsOf(worker.node, deps.get<QueriesWorker>().backends, deps.get<ExternalSignInWorker>())),
      pluginsRoutes(reportedVersion(), VersionVisibility(*worker.node.settings)),
      pagesRoutes(webFiles(), worker.node.subUrl().toStdString(),
                  worker.node.settings->text(u"users"_s, u"home_page"_s).mid(1).toStdString(),
                  {worker.node.mailer.isOn(), worker.node.settings->text(u"users"_s, u"default_theme"_s).toUtf8(),
                   QByteArray::fromStdString(VersionVisibility(*worker.node.settings).shown(productVersion))},
                  deps.get<ExternalSignInWorker>())
{}

void FrontendWorker::declare(Router &router)
{
    sessionRoutes.declare(router);
    settingsRoutes.declare(router);
    pluginsRoutes.declare(router);
    pagesRoutes.declare(router);
}

} // namespace mdash
