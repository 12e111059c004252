#include "features/views/snapshots/snapshotsroutes.h"

#include "api/codec/bodyreader.h"
#include "api/codec/describedjson.h"
#include "api/content.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/views/panels/sharedpanels.h"
#include "features/views/panels/viewresponses.h"
#include "features/views/snapshots/snapshotdata.h"
#include "platform/http/paging.h"
#include "platform/work/knowncrashes.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<NewSnapshot> readNewSnapshot(BodyReader &body)
{
    constexpr qsizetype maxNameLength = 255, maxKeyLength = 190;
    const NewSnapshot wanted{body.text("name"), body.integer("expires"), body.text("key"), body.text("deleteKey")};
    if (body.boolean("external"))
        return fail(ErrorCode::Forbidden, userText("snapshots.externalDisabled", u"External dashboard creation is disabled"_s));
    if (wanted.name.size() > maxNameLength)
        body.refuse("name", userText("expected.maxCharacters", u"at most %1 characters"_s, maxNameLength));
    if (wanted.expires < 0)
        body.refuse("expires", userText("expected.expirySeconds", u"seconds, or 0 for never"_s));
    for (const char *name : {"key", "deleteKey"}) {
        const QString key = body.text(name);
        if (key.size() > maxKeyLength || key.startsWith(u'.') || QUrl::toPercentEncoding(key).size() != key.size())
            body.note(name,
                      userText("snapshots.invalidKey", u"expected at most %1 letters, digits, hyphens or underscores"_s, maxKeyLength));
    }
    return body.done().map([&] { return wanted; });
}

/// In a snapshot, `now` is the time of its creation.
void fixSnapshotRange(ViewRequest &request, const TimeSettings &time, qint64 createdAt)
{
    const TimePoint created{Millis(createdAt)};
    const TimeRange range = parseTimeRange(time.from, time.to, created, zoneNamed(time.timezone).value_or(QTimeZone::utc()))
                                .value_or(TimeRange{created - std::chrono::hours(6), created});
    request.from = std::to_string(range.from.time_since_epoch().count());
    request.to = std::to_string(range.to.time_since_epoch().count());
}

} // namespace

void SnapshotsRoutes::declare(Router &router)
{
    const Access members = Access::to("snapshots:read");
    const Effect changes = Effect::writes({"snapshot", "id"});
    router.add({Method::Get, "/api/snapshot/shared-options", Access::signedIn(), 0, handler(this, &SnapshotsRoutes::options)});
    router.add({Method::Get, "/api/dashboard/snapshots", members, 0, handler(this, &SnapshotsRoutes::list)});
    router.add({Method::Post, "/api/snapshots", Access::to("snapshots:create"), changes, SnapshotsService::maxBytes,
                handler(this, &SnapshotsRoutes::post)});
    router.add(forViewers({Method::Post, "/api/dashboards/uid/:uid/snapshots", Access::to("snapshots:create"), changes, 256_KiB,
                           handler(this, &SnapshotsRoutes::takeSnapshot)}));
    router.add({Method::Get, "/api/snapshots/:code", Access::everyone(), 0, handler(this, &SnapshotsRoutes::read)});
    router.add(
        {Method::Post, "/api/snapshots/:code/view", Access::everyone(), Effect::reads(), 256_KiB, handler(this, &SnapshotsRoutes::view)});
    router.add({Method::Delete, "/api/snapshots/:code", Access::signedIn(), changes, 1_KiB, handler(this, &SnapshotsRoutes::remove)});
    router.add({Method::Get, "/api/snapshots-delete/:code", Access::signedIn(),
                changes.worded(userText("auditAction.deleted", u"{actor} deleted {object}"_s)), 0,
                handler(this, &SnapshotsRoutes::remove)});
}

Result<Response> SnapshotsRoutes::options(const Request &, const Principal &)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("snapshotEnabled", m_snapshots.isEnabled()).member("externalEnabled", false);
        json.member("externalSnapshotURL", "").member("externalSnapshotName", "").endObject();
    }));
}

Result<Response> SnapshotsRoutes::list(const Request &request, const Principal &caller)
{
    const Paging paging = Paging::of(request, request.queryInteger("limit", 0), Paging::most);
    const std::string pattern = request.query("query").value_or(QString()).toStdString(); // clients send %text%
    return m_snapshots.list(caller, fromUtf8(trimmed(pattern, "%")), paging.perPage, paging.offset()).map([](const SnapshotPage &page) {
        Response response = Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (const DashboardSnapshot &each : page.snapshots) {
                json.beginObject()
                    .member("id", each.id)
                    .member("name", each.name)
                    .member("key", each.key)
                    .member("orgId", each.orgId.value);
                json.member("userId", each.userId.value).member("external", false).member("externalUrl", "");
                json.member("expires", formatTimestamp(each.expiresAt)).member("created", formatTimestamp(each.createdAt));
                json.member("updated", formatTimestamp(each.createdAt)).endObject();
            }
            json.endArray();
        }));
        return response.header("X-Total-Count", std::to_string(page.total));
    });
}

/// An uploaded or older snapshot can hold data that its panels do not show. It is then recorded again, as a new one would be.
Reply SnapshotsRoutes::read(const Request &request, const Principal &)
{
    const DashboardSnapshot snapshot = TRY(m_snapshots.open(request.param("code")));
    DashboardMeta meta;
    meta.type = u"snapshot"_s;
    meta.expires = fromUtf8(formatTimestamp(snapshot.expiresAt));
    meta.created = meta.updated = fromUtf8(formatTimestamp(snapshot.createdAt));
    const auto response = [head = withMembersOfObject(jsonOf(meta), {{"isSnapshot", "true"}})](const std::string &dashboard) {
        return Response::json(R"({"meta":)" + head + R"(,"dashboard":)" + dashboard + '}');
    };
    const LoadedDashboardPtr loaded = TRY(load(snapshot));
    const auto recorder = std::make_shared<SnapshotRecorder>(loaded->model, false);
    ViewRequest everything;
    everything.openRows = allRowsOpen(*loaded->model);
    everything.everyTab = true;
    return responseAfterView(
        m_panels, show(snapshot, loaded, everything, recorder), [this, snapshot, recorder, response](const ViewOutline &outline) {
            return (recorder->hasWithheld() ? recorder->dashboard(outline) : m_snapshots.dashboardOf(snapshot)).map(response);
        });
}

Result<Response> SnapshotsRoutes::view(const Request &request, const Principal &)
{
    const auto snapshot = TRY(m_snapshots.open(request.param("code")));
    const auto wanted = TRY(visitorsViewRequestIn(request));
    const LoadedDashboardPtr loaded = TRY(load(snapshot));
    return show(snapshot, loaded, wanted, nullptr).map(viewLinesResponse);
}

Result<LoadedDashboardPtr> SnapshotsRoutes::load(const DashboardSnapshot &snapshot)
{
    const auto source = [&] {
        return m_snapshots.dashboardOf(snapshot).and_then(drawableSnapshot).map([](std::string json) {
            return ModelCache::Source{std::move(json)};
        });
    };
    return m_models.load({{}, 1, u"snapshot %1 %2"_s.arg(snapshot.id).arg(snapshot.keyHash).toStdString()}, source);
}

Result<std::shared_ptr<BodyStream>> SnapshotsRoutes::show(const DashboardSnapshot &snapshot, const LoadedDashboardPtr &loaded,
                                                          ViewRequest wanted, const std::shared_ptr<SnapshotRecorder> &recorder)
{
    fixSnapshotRange(wanted, loaded->model->time, snapshot.createdAt);
    ViewTerms terms = snapshotTerms(loaded->model, TimePoint(Millis(snapshot.createdAt)));
    if (recorder) {
        terms.needsEachPanel = true;
        terms.onAnswers = [recorder, draw = terms.onAnswers](const auto &instance, const Scope &scope, auto &plan, auto &results) {
            draw(instance, scope, plan, results);
            recorder->record(instance, scope, plan, results);
        };
    }
    WorkLabel label = Work::current().label();
    label.caller = "snapshot:" + std::to_string(snapshot.id); // it has no UID that a crash report could name
    return containedUnlessRefused(makeLabel(std::move(label)),
                                  [&] { return m_panels.view(Principal(), {{}, loaded}, std::move(wanted), std::move(terms)); });
}

Result<Response> SnapshotsRoutes::create(const Principal &caller, const NewSnapshot &wanted, std::string_view dashboard)
{
    return m_snapshots.create(caller, wanted, dashboard).map([&](const DashboardSnapshot &created) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("id", created.id).member("key", created.key).member("deleteKey", created.deleteKey);
            json.member("url", u"%1dashboard/snapshot/%2"_s.arg(m_rootUrl, created.key));
            json.member("deleteUrl", u"%1api/snapshots-delete/%2"_s.arg(m_rootUrl, created.deleteKey)).endObject();
        }));
    });
}

Result<Response> SnapshotsRoutes::post(const Request &request, const Principal &caller)
{
    const JsonDocument document = TRY(request.json());
    BodyReader body(document.root());
    const JsonValue dashboard = body.requiredObject("dashboard");
    NewSnapshot wanted = TRY(readNewSnapshot(body));
    wanted.dashboardUid = dashboard["uid"].text();
    wanted.dashboardId = dashboard["id"].integer();
    return create(caller, wanted, dashboard.json());
}

Reply SnapshotsRoutes::takeSnapshot(const Request &request, const Principal &caller)
{
    const JsonDocument document = TRY(request.json());
    BodyReader body(document.root());
    NewSnapshot wanted = TRY(readNewSnapshot(body));
    ViewRequest shown = TRY(viewRequestIn(request));
    shown.now = TRY(readViewMoment(document.root()["now"]));
    const auto loaded = TRY(m_panels.load(caller, request.param("uid")));
    wanted.dashboardId = loaded.stored.id.value;
    shown.openRows = allRowsOpen(*loaded.dashboard->model);
    shown.openRowClones.clear();
    shown.everyTab = true;
    if (shown.window) // its width decides the steps of the queries
        shown.window->second = std::numeric_limits<double>::infinity();
    shown.data.reset();
    shown.panelsOnly = false;
    const auto recorder = std::make_shared<SnapshotRecorder>(loaded.dashboard->model, shown.panels.has_value());
    const auto lines =
        m_panels.view(caller, loaded, shown, {.onAnswers = std::bind_front(&SnapshotRecorder::record, recorder), .needsEachPanel = true});
    return responseAfterView(m_panels, lines, [this, caller, recorder, wanted](const ViewOutline &outline) {
        return recorder->dashboard(outline).and_then([&](const std::string &dashboard) { return create(caller, wanted, dashboard); });
    });
}

Result<Response> SnapshotsRoutes::remove(const Request &request, const Principal &caller)
{
    const auto by = request.method == Method::Delete ? SnapshotsStore::By::Key : SnapshotsStore::By::DeleteKey;
    return m_snapshots.remove(caller, by, request.param("code")).map([](qint64 id) {
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("message", "Snapshot deleted. It might take an hour before it's cleared from any CDN caches.");
            json.member("id", id).endObject();
        }));
    });
}

} // namespace mdash
