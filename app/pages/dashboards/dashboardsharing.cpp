#include "pages/dashboards/dashboardsharing.h"

#include "base/utf8.h"
#include "client/fileio.h"
#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "panels/schemav2/conversions.h"
#include "panels/upgrade/dashboardforms.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

void visitJsonObjects(JsonTree &tree, const std::function<void(JsonTree &)> &visit)
{
    if (tree.isArray()) {
        for (JsonTree &entry : tree.writableElements())
            visitJsonObjects(entry, visit);
    } else if (tree.isObject()) {
        visit(tree);
        for (auto &each : tree.writableMembers())
            visitJsonObjects(each.second, visit);
    }
}

/// The `__inputs` of a classic dashboard.
struct SharedInputs
{
    /// Returns a reference such as `${DS_MAIN_PROMETHEUS}`. The same @p label always gets the same reference.
    std::string referenceTo(const QString &prefix, const QString &label, JsonTree input)
    {
        static const QRegularExpression others(u"[^A-Z0-9]+"_s);
        std::string &name = names[prefix + label];
        if (name.empty()) {
            name = (prefix + label.toUpper().replace(others, u"_"_s)).toStdString();
            while (std::ranges::any_of(list.elements(), [&name](const JsonTree &each) { return each["name"].text() == name; }))
                name += '_';
            list.append(input.set("name", name).set("label", label.toStdString()).set("description", ""));
        }
        return "${" + name + '}';
    }

    JsonTree list = JsonTree::array();
    std::map<QString, std::string> names;
};

void leaveSourceOpen(JsonTree &container, const std::vector<DataSourceReport> &sources, SharedInputs &inputs)
{
    const QString named = fromUtf8(container["datasource"].text(container["datasource"]["uid"].text()));
    auto source = std::ranges::find(sources, named, &DataSourceReport::uid);
    if (source == sources.end())
        source = std::ranges::find(sources, named, &DataSourceReport::name);
    if (source == sources.end())
        return;
    const std::string type = source->type.toStdString();
    const std::string reference =
        inputs.referenceTo(u"DS_"_s, source->name, JsonTree::object({{"type", "datasource"}, {"pluginId", type}}));
    container.set("datasource", JsonTree::object({{"type", type}, {"uid", reference}}));
}

void forgetFoundValues(JsonTree &variable, JsonTree onLoad, JsonTree noChoice)
{
    variable.set("options", JsonTree::array()).set("current", std::move(noChoice));
    if (!variable["refresh"].truthy() || variable["refresh"].text() == "never")
        variable.set("refresh", std::move(onLoad));
}

JsonTree sharedClassic(JsonTree dashboard, const std::vector<DataSourceReport> &sources, const JsonTree &library)
{
    SharedInputs inputs;
    if (!library.members().empty())
        dashboard.set("__elements", library);
    visitJsonObjects(dashboard, [&](JsonTree &container) { leaveSourceOpen(container, sources, inputs); });
    for (JsonTree &variable : dashboard.at("templating").at("list").writableElements()) {
        if (const std::string type(variable["type"].text()); type == "query" || type == "datasource") {
            forgetFoundValues(variable, 1, JsonTree::object());
        } else if (type == "constant") {
            const std::string reference = inputs.referenceTo(u"VAR_"_s, fromUtf8(variable["name"].text()),
                                                             JsonTree::object({{"type", "constant"}, {"value", variable["query"].text()}}));
            variable.set("query", reference)
                .set("current", JsonTree::object({{"text", reference}, {"value", reference}}))
                .remove("options");
        }
    }
    dashboard.remove("__inputs");
    dashboard.writableMembers().emplace(dashboard.writableMembers().begin(), "__inputs", inputs.list);
    return dashboard;
}

JsonTree sharedV2(const JsonValue &dashboard, const std::vector<DataSourceReport> &sources)
{
    JsonTree spec = v2::readSpec(dashboard);
    std::map<std::string, std::string> names;
    for (const DataSourceReport &source : sources)
        names[source.uid.toStdString()] = source.name.toStdString();
    v2::leaveSourcesOpen(spec, names);
    visitJsonObjects(spec, [](JsonTree &each) {
        if (const std::string_view kind = each["kind"].text(); kind == "QueryVariable" || kind == "DatasourceVariable")
            forgetFoundValues(each.at("spec"), "onDashboardLoad", JsonTree::object({{"text", ""}, {"value", ""}}));
    });
    return spec.set("uid", dashboard["uid"].string());
}

/// State of an export in progress.
struct SharedExport
{
    Q_DECLARE_TR_FUNCTIONS(DashboardSharing)

public:
    ClusterClient &client;
    Jobs &jobs;
    Jobs::Number job;
    QString path;
    std::vector<DataSourceReport> sources = {};
    std::optional<JsonDocument> dashboard = {};
    QStringList libraryUids = {}; // library panels still to fetch
    JsonTree library = {};
};

/// Library panels that were deleted or that the user cannot view remain references.
void finishSharedExport(const std::shared_ptr<SharedExport> &action)
{
    if (action->libraryUids.isEmpty()) {
        return offThread(
            &action->client,
            [action] {
                return writeAtomically(action->path, sharedText(action->dashboard.value().root(), action->sources, action->library));
            },
            [action](const Result<void> &written) {
                written ? action->jobs.finish(action->job) : action->jobs.fail(action->job, written.error());
            });
    }
    const QString uid = QString::fromLatin1(QUrl::toPercentEncoding(action->libraryUids.takeFirst()));
    action->client.send({.path = u"/api/library-elements/"_s + uid}, &action->client, [action](const Result<ApiResponse> &response) {
        const auto read = response.and_then([](const ApiResponse &whole) { return JsonDocument::parse(whole.body.toStdString()); });
        if (!read && read.error().code != ErrorCode::NotFound && read.error().code != ErrorCode::Forbidden)
            return action->jobs.fail(action->job, read.error());
        if (read) {
            const JsonValue element = read->root()["result"];
            for (const std::string_view name : {"name", "uid", "kind", "model"})
                action->library.at(element["uid"].string()).set(name, JsonTree(element[name]));
        }
        finishSharedExport(action);
    });
}

Result<void> takeDashboardToShare(SharedExport &action, const DashboardReport &report)
{
    return JsonDocument::parse(report.dashboard.text).map([&action](const JsonDocument &document) {
        action.dashboard = document;
        JsonTree tree = dashboardFormOf(document.root()).isV2 ? JsonTree() : JsonTree(document.root());
        visitJsonObjects(tree, [&action](JsonTree &each) {
            if (const QString uid = fromUtf8(each["libraryPanel"]["uid"].text()); !uid.isEmpty() && !action.libraryUids.contains(uid))
                action.libraryUids.append(uid);
        });
    });
}

} // namespace

std::string sharedText(const JsonValue &dashboard, const std::vector<DataSourceReport> &sources, const JsonTree &library)
{
    JsonTree shared = dashboardFormOf(dashboard).isV2 ? sharedV2(dashboard, sources) : sharedClassic(JsonTree(dashboard), sources, library);
    shared.set("id", {}).remove("version");
    return withLines(shared.json());
}

void exportForSharing(ClusterClient &client, Jobs &jobs, const ContentHit &dashboard, const QString &path)
{
    const Jobs::Number job = jobs.start(SharedExport::tr("Export %1 to %2").arg(dashboard.title, path));
    const auto action = std::make_shared<SharedExport>(SharedExport{client, jobs, job, path});
    const auto onDashboard = [action](const Result<DashboardReport> &report) {
        offThread(
            &action->client,
            [action, report] {
                return report.and_then([&action](const DashboardReport &whole) { return takeDashboardToShare(*action, whole); });
            },
            [action](const Result<void> &taken) { taken ? finishSharedExport(action) : action->jobs.fail(action->job, taken.error()); });
    };
    client.fetch<std::vector<DataSourceReport>>(
        {.path = u"/api/datasources"_s}, &client,
        [action, onDashboard, uid = dashboard.uid](const Result<std::vector<DataSourceReport>> &sources) {
            if (!sources)
                return action->jobs.fail(action->job, sources.error());
            action->sources = *sources;
            action->client.fetch<DashboardReport>({.path = storedDashboardPath(uid)}, &action->client, onDashboard);
        });
}

} // namespace mdash::console
