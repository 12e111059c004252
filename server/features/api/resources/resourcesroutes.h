#pragma once

#include "features/api/resources/resourcewatches.h"
#include "features/api/resources/resourcewriter.h"
#include "platform/http/router.h"

namespace mdash {

/// A request for a supported version in the caller's namespace.
struct ResourceCall : ResourceWrite
{
    const Request &request;
    QString name; // empty for the collection

    [[nodiscard]] QString option(std::string_view key) const { return request.query(key).value_or(QString()); }
    /// 0 if absent.
    [[nodiscard]] Result<qint64> number(std::string_view key) const;
};

struct ResourcePatch
{
    [[nodiscard]] static Result<ResourcePatch> of(const Request &request);
    [[nodiscard]] Result<ResourceBody> appliedTo(const ResourceCall &call, const JsonValue &present) const;

    JsonDocument sent;
    bool hasOperations = false, isApply = false; // an apply creates a missing object
};

[[nodiscard]] Result<ResourceBody> resourceBodyOf(const ResourceCall &call, const Result<JsonDocument> &document);
[[nodiscard]] Result<ResourcePreconditions> deletionPreconditionsOf(const ResourceCall &call);
[[nodiscard]] Response deletionResponse(const ResourceCall &call, const QString &uid);

struct ResourceRoute
{
    Method method;
    std::string path;
    Access access;
    std::function<Result<Response>(const ResourceCall &)> response;
};
/// @p kind is an element of resourceGroups().
void addResourceRoute(Router &router, const ResourceGroup &kind, const AuditedObject &audited, ResourceRoute route);
/// Adds the route `/apis/GROUP/:version` + @p path.
void addResourceRoute(Router &router, ContentKind kind, Method method, const std::string &path, Access access,
                      std::function<Result<Response>(const ResourceCall &)> response);

/// Routes for the standard verbs of each kind.
class ResourcesRoutes
{
public:
    ResourcesRoutes(ResourceReader &reader, ResourceWriter &writer, ResourceWatches &watches)
        : m_reader(reader), m_writer(writer), m_watches(watches)
    {}
    void declare(Router &router);

private:
    Result<Response> read(const ResourceCall &call);
    Result<Response> list(const ResourceCall &call, const ResourceQuery &query, qint64 newest);
    Result<Response> watch(const ResourceCall &call, const ResourceQuery &query, qint64 newest);
    Result<Response> create(const ResourceCall &call);
    Result<Response> replace(const ResourceCall &call);
    Result<Response> patch(const ResourceCall &call);
    Result<Response> remove(const ResourceCall &call);

    ResourceReader &m_reader;
    ResourceWriter &m_writer;
    ResourceWatches &m_watches;
};

} // namespace mdash
