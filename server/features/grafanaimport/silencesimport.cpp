// Imports silences and the choice of Alertmanagers.
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/grafanaimport/importsteps.h"
#include "features/grafanaimport/silencesnapshot.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const QString importedSilenceKind = u"silence"_s;

/// An expired silence counts as absent.
ComparedValue comparedSilence(const std::optional<Silence> &silence, TimePoint now)
{
    if (!silence || silence->isExpiredAt(now))
        return std::nullopt;
    return comparedFields({fromUtf8(matchersJson(silence->matchers)), QString::number(epochMillisOf(silence->startsAt)),
                           QString::number(epochMillisOf(silence->endsAt)), silence->comment});
}

Result<void> compareSilence(GrafanaImportRun &run, const ImportedOrganisation &org, const QString &id, const QString &name,
                            const std::optional<Silence> &theirs)
{
    SilencesStore store(run.deps.database);
    const TimePoint now = TRY(store.now());
    const auto ours = [&]() -> Result<ComparedValue> {
        const std::optional<Silence> stored = TRY(store.find(org.id, id));
        return comparedSilence(stored, now);
    };
    const auto update = [&]() -> Result<void> {
        std::optional<Silence> wanted = theirs;
        if (!wanted)
            wanted = TRY(store.find(org.id, id));
        if (wanted && !theirs)
            wanted->endsAt = now;
        return wanted ? store.put(org.id, *wanted) : Result<void>();
    };
    return run.history.compare({org.name, importedSilenceKind, name}, {.id = {org.id, importedSilenceKind, id},
                                                                       .presence = Presence::Extra,
                                                                       .theirs = comparedSilence(theirs, now),
                                                                       .ours = ours,
                                                                       .update = update});
}

Result<void> importSilencesOf(GrafanaImportRun &run, const ImportedOrganisation &org, const QByteArray &encoded)
{
    constexpr qsizetype idLength = 36, longestAuthor = 190;
    const auto decoded = QByteArray::fromBase64Encoding(encoded, QByteArray::AbortOnBase64DecodingErrors);
    auto silences =
        decoded ? readSilenceSnapshot(decoded.decoded.toStdString()) : skippedBecause(u"they cannot be read: expected Base64"_s);
    if (!silences) {
        run.history.markUnreadable(importedSilenceKind);
        return run.recordOutcome({org.name, u"silences"_s, {}}, tl::unexpected(silences.error()));
    }
    for (Silence &silence : *silences) {
        silence.createdBy.truncate(longestAuthor);
        const UserText problem = silence.id.size() == idLength ? silence.problem() : UserText(u"expected a UUID as its id"_s);
        if (problem.isEmpty()) {
            TRY(compareSilence(run, org, silence.id, silence.comment, silence));
        } else {
            run.history.markUnreadable(silence.id);
            TRY(run.recordOutcome({org.name, importedSilenceKind, silence.comment}, skippedBecause(problem)));
        }
    }
    return {};
}

} // namespace

Result<void> importSilences(GrafanaImportRun &run)
{
    TRY(run.source.forEach({"kv_store", {{"namespace", u"alertmanager"_s}, {"key", u"silences"_s}}, "id", 10}, [&](const ForeignRow &row) {
        const ImportedOrganisation *org = run.organisation(row.integer("org_id"));
        return org ? importSilencesOf(run, *org, row.bytes("value")) : Result<void>();
    }));
    return run.forEachDeleted("kv_store", importedSilenceKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return compareSilence(run, org, record.id.key, record.name, std::nullopt);
    });
}

Result<void> importAlertmanagerChoice(GrafanaImportRun &run)
{
    static const QStringList choices{u"all"_s, u"internal"_s, u"external"_s};
    const QString kind = u"Alertmanager choice"_s;
    ForwardingStore store(run.deps.database);
    return run.source.forEach({"ngalert_configuration"}, [&](const ForeignRow &row) -> Result<void> {
        const ImportedOrganisation *org = run.organisation(row.integer("org_id"));
        if (!org || row.isNull("send_alerts_to"))
            return {};
        const QString choice = choices.value(row.integer("send_alerts_to"));
        if (choice.isEmpty())
            return run.recordOutcome({org->name, kind, row.text("send_alerts_to")}, skippedBecause(u"expected 0, 1 or 2"_s));
        const std::optional<QString> present = TRY(store.choice(org->id));
        if (org->isFirstImport && present && present != choice)
            TRY(run.recordOutcome({org->name, kind, choice}, skippedBecause(u"the choice here, %1, is kept"_s.arg(*present))));
        return run.history.compare({org->name, kind, choice}, {.id = {org->id, kind, kind},
                                                               .presence = Presence::Extra,
                                                               .theirs = choice,
                                                               .ours = [&] { return store.choice(org->id); },
                                                               .update = [&] { return store.setChoice(org->id, choice); }});
    });
}

} // namespace mdash
