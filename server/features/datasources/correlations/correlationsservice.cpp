#include "features/datasources/correlations/correlationsservice.h"

#include "base/json.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> noSuchCorrelation()
{
    return fail(ErrorCode::NotFound, userText("correlations.notFound", u"Correlation not found"_s), u"correlations.notFound"_s);
}

Result<DataSource> requireWritable(DataSource source)
{
    if (source.isReadOnly)
        return fail(ErrorCode::Forbidden, userText("correlations.dataSourceReadOnly", u"Data source is read only"_s));
    return source;
}

Result<void> checkLabel(const QString &label)
{
    constexpr qsizetype longest = 190;
    if (label.size() > longest)
        return fail(ErrorCode::InvalidInput,
                    userText("correlations.labelTooLong", u"label has %1 characters: at most %2 are accepted"_s, label.size(), longest));
    return {};
}

} // namespace

Result<DataSource> CorrelationsService::source(OrgId orgId, const QString &uid)
{
    auto found = m_sources.byUid(orgId, uid);
    if (!found && found.error().code == ErrorCode::NotFound)
        return fail(ErrorCode::NotFound, userText("correlations.sourceNotFound", u"Source data source not found"_s),
                    u"correlations.sourceNotFound"_s);
    return found;
}

Result<DataSource> CorrelationsService::writableSource(OrgId orgId, const QString &uid)
{
    return source(orgId, uid).and_then(requireWritable);
}

Result<std::vector<Correlation>> CorrelationsService::from(OrgId orgId, const QString &sourceUid)
{
    return source(orgId, sourceUid).and_then([&](const DataSource &found) { return m_store.list(orgId, found.id); });
}

Result<Correlation> CorrelationsService::find(OrgId orgId, const QString &sourceUid, const QString &uid)
{
    return source(orgId, sourceUid)
        .and_then([&](const DataSource &found) { return m_store.find(orgId, found.id, uid); })
        .and_then([](std::optional<Correlation> correlation) -> Result<Correlation> {
            if (!correlation)
                return noSuchCorrelation();
            return *std::move(correlation);
        });
}

Result<Correlation> CorrelationsService::create(OrgId orgId, const QString &sourceUid, const CorrelationDraft &draft)
{
    const auto from = m_sources.byUid(orgId, sourceUid).and_then(requireWritable);
    if (!from)
        return tl::unexpected(from.error());
    const auto to = draft.targetUid.isEmpty() ? Result<DataSource>(DataSource{}) : m_sources.byUid(orgId, draft.targetUid);
    if (!to)
        return tl::unexpected(to.error());
    Correlation made{.uid = randomUid(), .sourceId = from->id, .targetId = to->id, .sourceUid = from->uid, .targetUid = to->uid};
    made.label = draft.label.value_or(QString());
    made.description = draft.description.value_or(QString());
    made.config = withMembersOfObject("{}", draft.config);
    return checkLabel(made.label).and_then([&] { return m_store.insert(orgId, made); }).map([&] { return made; });
}

Result<Correlation> CorrelationsService::change(OrgId orgId, const QString &sourceUid, const QString &uid, const CorrelationDraft &draft)
{
    if (!draft.label && !draft.description && draft.config.empty())
        return fail(ErrorCode::InvalidInput,
                    userText("correlations.emptyUpdate", u"At least one of label, description or config is required"_s));
    if (const auto writable = writableSource(orgId, sourceUid); !writable)
        return tl::unexpected(writable.error());
    auto correlation = find(orgId, sourceUid, uid);
    if (!correlation)
        return correlation;
    correlation->label = draft.label.value_or(correlation->label);
    correlation->description = draft.description.value_or(correlation->description);
    correlation->config = withMembersOfObject(correlation->config, draft.config);
    return checkLabel(correlation->label).and_then([&] { return m_store.update(orgId, *correlation); }).map([&] { return *correlation; });
}

Result<void> CorrelationsService::remove(OrgId orgId, const QString &sourceUid, const QString &uid)
{
    return writableSource(orgId, sourceUid)
        .and_then([&](const DataSource &found) { return m_store.remove(orgId, found.id, uid); })
        .and_then([](bool wasThere) -> Result<void> {
            if (!wasThere)
                return noSuchCorrelation();
            return {};
        });
}

} // namespace mdash
