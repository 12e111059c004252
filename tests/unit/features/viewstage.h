#pragma once

#include "features/views/panels/panelsservice.h"
#include "platform/work/executor.h"

#include "support/jsontext.h"
#include "support/testclock.h"

#include <deque>

namespace mdash {

using namespace Qt::Literals::StringLiterals;

/// A data source whose responses the test can delay. Variable values are looked up by their query.
class ViewBackend final : public DataSourceBackend
{
public:
    struct Asked
    {
        DataQuery query;
        std::shared_ptr<QPromise<QueryResults>> promise;
    };

    QFuture<QueryResults> query(const DataSourceSettings &, std::vector<DataQuery> queries) override
    {
        auto promise = std::make_shared<QPromise<QueryResults>>();
        promise->start();
        asked.push_back({queries.front(), promise});
        if (answersAtOnce)
            answer(asked.size() - 1);
        return asked.back().promise->future();
    }
    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &) override
    {
        return readyFuture(Result<UserText>(QStringLiteral("ok")));
    }
    QFuture<VariableAnswer> variableValues(const DataSourceSettings &, std::string query, TimeRange) override
    {
        ++variableQuestions;
        const auto found = values.find(query);
        return readyFuture(found == values.end() ? VariableAnswer(fail(ErrorCode::BadGateway, u"no such host"_s))
                                                 : VariableAnswer(found->second));
    }

    void answer(std::size_t index, std::optional<Error> error = {})
    {
        Frame frame;
        frame.fields = {{.name = "Time", .values = Column::times({0, 1'000})}, {.name = "Value", .values = Column::numbers({1, 2})}};
        QueryResults results;
        results[asked[index].query.refId] = error ? QueryResult{.error = error} : QueryResult{.frames = {frame}};
        asked[index].promise->addResult(std::move(results));
        asked[index].promise->finish();
    }

    bool answersAtOnce = true;
    std::vector<Asked> asked;
    std::map<std::string, std::vector<std::string>> values;
    int variableQuestions = 0;
};

class ViewSources final : public PanelSources
{
public:
    Result<StoredDashboard> dashboard(const Principal &, const QString &uid) override
    {
        if (uid != u"d1"_s)
            return fail(ErrorCode::NotFound, u"Dashboard not found"_s);
        StoredDashboard stored;
        stored.id = id;
        stored.uid = "d1";
        stored.version = 3;
        stored.json = std::make_shared<const std::string>(jsonText(json));
        return stored;
    }
    Result<std::vector<NamedDashboard>> dashboardsTagged(const Principal &, const std::vector<std::string> &tags) override
    {
        return std::vector<NamedDashboard>{{"d1", "Itself", "/d/d1/itself"}, {"x", "Tagged " + tags.front(), "/d/x/tagged"}};
    }
    Result<DataSourceList> dataSources(OrgId) override
    {
        return DataSourceList(
            {{"p", "Prom", "prometheus", true, ""}, {"s", "Sql", "postgres", false, ""}, {"l", "Loki", "loki", false, ""}});
    }
    Result<std::vector<SourceChoice>> sourceChoices(DashboardId) override { return {}; }
    Result<std::vector<FormerSource>> formerSources(OrgId) override { return {}; }
    Result<void> keepSourceChoices(OrgId, DashboardId, const std::vector<SourceChoice> &) override { return {}; }
    Result<LibraryState> library(const Principal &, const QStringList &) override { return {}; }
    Result<std::vector<AnnotationItem>> storedAnnotations(const ViewSubject &, const Scope &, std::vector<Notice> &) override { return {}; }
    Result<std::vector<CorrelationLink>> correlations(const Principal &) override { return {}; }
    QString organisationName(OrgId) override { return u"Main Org."_s; }
    Result<std::shared_ptr<const DataSourceSettings>> settings(OrgId orgId, const std::string &uid) override
    {
        auto settings = std::make_shared<DataSourceSettings>();
        settings->orgId = orgId;
        settings->uid = uid;
        settings->type = uid == "p" ? "prometheus" : uid == "l" ? "loki" : "postgres";
        return std::shared_ptr<const DataSourceSettings>(settings);
    }
    DataSourceBackend *backend(std::string_view type) override { return type == "postgres" ? nullptr : &prometheus; }

    DashboardId id{1};
    std::string json = "{}";
    ViewBackend prometheus;
};

/// A worker and a node around the service.
struct ViewStage
{
    TestClock clock;
    ViewSources sources;
    QueryFlights queries{clock};
    VariableFlights variables{clock};
    ModelCache models;
    ViewCache views;
    std::deque<std::function<void()>> jobs;
    bool isDraining = false;
    PanelsService service{{sources, queries, variables, clock, [this](std::function<void()> job) { jobs.push_back(std::move(job)); },
                           [this] { return isDraining; }},
                          models,
                          views};
    Principal caller{.kind = Principal::Kind::User, .userId = {5}, .orgId = {1}, .role = OrgRole::Viewer};
    std::string received;

    void work()
    {
        while (!jobs.empty()) {
            const auto job = std::move(jobs.front());
            jobs.pop_front();
            job();
        }
    }

    std::shared_ptr<BodyStream> begin(const std::string &request = "{}")
    {
        const auto document = JsonDocument::parse(jsonText(request));
        auto stream = service.view(caller, u"d1"_s, *readViewRequest(document->root()));
        return stream ? *stream : nullptr;
    }

    /// The lines of the response so far.
    std::vector<JsonDocument> lines(BodyStream &stream)
    {
        work();
        auto state = BodyStream::State::Open;
        received += stream.take(state);
        std::vector<JsonDocument> documents;
        for (const QByteArray &line : QByteArray::fromStdString(received).split('\n')) {
            if (!line.isEmpty())
                documents.push_back(*JsonDocument::parse(std::string_view(line.constData(), static_cast<std::size_t>(line.size()))));
        }
        return documents;
    }
};

} // namespace mdash
