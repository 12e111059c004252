#include "pages/dashboards/dashboardsharing.h"

#include "base/utf8.h"
#include "client/wholefile.h"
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
    /// `${DS_MAIN_PROMETHEUS}`, the same for the same @p label.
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

void leaveSourceOpen(JsonTree &holder, const std::vector<DataSourceReport> &sources, SharedInputs &inputs)
{
    const QString named = fromUtf8(holder["datasource"].text(holder["datasource"]["uid"].text()));
    auto source = std::ranges::find(sources, named, &DataSourceReport::uid);
    if (source == sources.end())
        source = std::ranges::find(sources, named, &DataSourceReport::name);
    if (source == sources.end())
        return;
    const std::string type = source->type.toStdString();
    const std::string reference =
        inputs.referenceTo(u"DS_"_s, source->name, JsonTree::object({{"type", "datasource"}, {"pluginId", type}}));
    holder.set("datasource", JsonTree::object({{"type", type}, {"uid", reference}}));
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
    visitJsonObjects(dashboard, [&](JsonTree &holder) { leaveSourceOpen(holder, sources, inputs); });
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

/// One export under way.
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
    QStringList libraryUids = {}; // that are still to be read
    JsonTree library = {};
};

/// Library panels that are gone, or not to be seen, stay references.
void finishSharedExport(const std::shared_ptr<SharedExport> &act)
{
    if (act->libraryUids.isEmpty()) {
        return offThread(
            &act->client, [act] { return writeWhole(act->path, sharedText(act->dashboard.value().root(), act->sources, act->library)); },
            [act](const Result<void> &written) { written ? act->jobs.finish(act->job) : act->jobs.fail(act->job, written.error()); });
    }
    const QString uid = QString::fromLatin1(QUrl::toPercentEncoding(act->libraryUids.takeFirst()));
    act->client.send({.path = u"/api/library-elements/"_s + uid}, &act->client, [act](const Result<ApiAnswer> &answer) {
        const auto read = answer.and_then([](const ApiAnswer &whole) { return JsonDocument::parse(whole.body.toStdString()); });
        if (!read && read.error().code != ErrorCode::NotFound && read.error().code != ErrorCode::Forbidden)
            return act->jobs.fail(act->job, read.error());
        if (read) {
            const JsonValue element = read->root()["result"];
            for (const std::string_view name : {"name", "uid", "kind", "model"})
                act->library.at(element["uid"].string()).set(name, JsonTree(element[name]));
        }
        finishSharedExport(act);
    });
}

Result<void> takeDashboardToShare(SharedExport &act, const DashboardReport &report)
{
    return JsonDocument::parse(report.dashboard.text).map([&act](const JsonDocument &document) {
        act.dashboard = document;
        JsonTree tree = dashboardFormOf(document.root()).isV2 ? JsonTree() : JsonTree(document.root());
        visitJsonObjects(tree, [&act](JsonTree &each) {
            if (const QString uid = fromUtf8(each["libraryPanel"]["uid"].text()); !uid.isEmpty() && !act.libraryUids.contains(uid))
                act.libraryUids.append(uid);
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
    const auto act = std::make_shared<SharedExport>(SharedExport{client, jobs, job, path});
    const auto onDashboard = [act](const Result<DashboardReport> &report) {
        offThread(
            &act->client,
            [act, report] { return report.and_then([&act](const DashboardReport &whole) { return takeDashboardToShare(*act, whole); }); },
            [act](const Result<void> &taken) { taken ? finishSharedExport(act) : act->jobs.fail(act->job, taken.error()); });
    };
    client.ask<std::vector<DataSourceReport>>(
        {.path = u"/api/datasources"_s}, &client,
        [act, onDashboard, uid = dashboard.uid](const Result<std::vector<DataSourceReport>> &sources) {
            if (!sources)
                return act->jobs.fail(act->job, sources.error());
            act->sources = *sources;
            act->client.ask<DashboardReport>({.path = storedDashboardPath(uid)}, &act->client, onDashboard);
        });
}

} // namespace mdash::console
