#include "features/datasources/correlations/correlationsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

#include <QSet>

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

/// Equal for equal content.
QString provisionedUidOf(const Correlation &correlation)
{
    const QStringList parts{correlation.sourceUid, correlation.targetUid, correlation.label, correlation.description,
                            QString::fromStdString(correlation.config)};
    return Correlation::provisionedPrefix + QString::fromLatin1(sha256Hex(parts.join(u'\n').toUtf8()).left(32));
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

Result<Correlation> CorrelationsService::findWritable(OrgId orgId, const QString &sourceUid, const QString &uid)
{
    TRY(source(orgId, sourceUid).and_then(requireWritable));
    Correlation found = TRY(find(orgId, sourceUid, uid));
    if (found.isProvisioned())
        return fail(ErrorCode::Forbidden, userText("correlations.provisioned", u"Correlation can only be edited via provisioning"_s));
    return found;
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

Result<Correlation> CorrelationsService::correlationOf(OrgId orgId, const DataSource &from, const CorrelationDraft &draft)
{
    DataSource to{};
    if (!draft.targetUid.isEmpty())
        to = TRY(m_sources.byUid(orgId, draft.targetUid));
    Correlation made{.sourceId = from.id, .targetId = to.id, .sourceUid = from.uid, .targetUid = to.uid};
    made.label = draft.label.value_or(QString());
    made.description = draft.description.value_or(QString());
    made.config = withMembersOfObject("{}", draft.config);
    return checkLabel(made.label).map([&] { return made; });
}

Result<Correlation> CorrelationsService::create(OrgId orgId, const QString &sourceUid, const CorrelationDraft &draft)
{
    const DataSource from = TRY(m_sources.byUid(orgId, sourceUid).and_then(requireWritable));
    Correlation made = TRY(correlationOf(orgId, from, draft));
    made.uid = randomUid();
    return m_store.insert(orgId, made).map([&] { return made; });
}

Result<Correlation> CorrelationsService::change(OrgId orgId, const QString &sourceUid, const QString &uid, const CorrelationDraft &draft)
{
    if (!draft.label && !draft.description && draft.config.empty())
        return fail(ErrorCode::InvalidInput,
                    userText("correlations.emptyUpdate", u"At least one of label, description or config is required"_s));
    auto correlation = findWritable(orgId, sourceUid, uid);
    if (!correlation)
        return correlation;
    correlation->label = draft.label.value_or(correlation->label);
    correlation->description = draft.description.value_or(correlation->description);
    correlation->config = withMembersOfObject(correlation->config, draft.config);
    return checkLabel(correlation->label).and_then([&] { return m_store.update(orgId, *correlation); }).map([&] { return *correlation; });
}

Result<void> CorrelationsService::remove(OrgId orgId, const QString &sourceUid, const QString &uid)
{
    return findWritable(orgId, sourceUid, uid)
        .and_then([&](const Correlation &found) { return m_store.remove(orgId, found.sourceId, uid); })
        .and_then([](bool wasThere) -> Result<void> {
            if (!wasThere)
                return noSuchCorrelation();
            return {};
        });
}

Result<void> CorrelationsService::provision(OrgId orgId, const DataSource &from, const std::string &list)
{
    const JsonDocument document = TRY(JsonDocument::parse(list));
    std::vector<Correlation> wanted;
    for (const JsonValue &element : document.root().elements()) {
        auto each = readCorrelationDraft(element, CorrelationInput::File).and_then([&](const CorrelationDraft &draft) {
            return correlationOf(orgId, from, draft);
        });
        if (!each)
            return fail(each.error().code, withLabel(u"correlations[%1]"_s.arg(wanted.size()), each.error().detail));
        each->uid = provisionedUidOf(*each);
        wanted.push_back(*std::move(each));
    }
    QSet<QString> present; // also those that users made, so that no link shows twice
    const std::vector<Correlation> stored = TRY(m_store.list(orgId, from.id));
    for (const Correlation &each : stored) {
        if (each.isProvisioned() && std::ranges::count(wanted, each.uid, &Correlation::uid) == 0)
            TRY(m_store.remove(orgId, from.id, each.uid));
        else
            present.insert(provisionedUidOf(each));
    }
    for (const Correlation &each : wanted) {
        if (!present.contains(each.uid))
            TRY(m_store.insert(orgId, each));
        present.insert(each.uid);
    }
    return {};
}

} // namespace mdash
