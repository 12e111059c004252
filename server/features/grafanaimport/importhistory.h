#pragma once

#include "features/grafanaimport/grafanaimportreport.h"
#include "features/grafanaimport/grafanaimportstore.h"
#include "platform/cluster/mustmatch.h"

namespace mdash {

/// The object being imported.
struct GrafanaImportSubject
{
    QString organisation, kind, name;
    QStringList changes{}; // reported if the object is added
};

/// Whether @p error ends the import, instead of skipping one object.
[[nodiscard]] inline bool isDatabaseFailure(const Error &error)
{
    return error.code == ErrorCode::Unavailable || error.code == ErrorCode::Internal;
}

/// As text. Empty if it is absent.
using ComparedValue = std::optional<QString>;

[[nodiscard]] inline QString comparedFields(const QStringList &fields)
{
    return fields.join(QChar(0x1f));
}

/// How a compared value came to be here.
enum class Presence {
    Added, // by this import
    Existing, // an object that was here already. Without a record, no import has created it
    Foreign, // it belongs to an object that no import has created
    Link, // it may appear and disappear on its own, as a membership does
    Extra, // the same, and a first import adds it. An import without records has left it out
};

/// One aspect of an object, as it is in Grafana and here.
struct ImportComparison
{
    ImportRecordId id; // its kind names the aspect in the report
    Presence presence = Presence::Existing;
    QString localKey{};
    ComparedValue theirs{};
    std::function<Result<ComparedValue>()> ours;
    std::function<Result<void>()> update{}; // makes ours equal to theirs. Null if only a user can
    bool isComparable = true; // false: the two sides use different forms for the same value
    bool isAlwaysUpdated = false; // also without --update
    bool givesAccess = false; // so a change here is never undone, even if Grafana made the same one
    bool revokesAccess = false; // so it is updated even if its import left no record
};

/// Remembers what both sides had at earlier imports from one Grafana, and so tells which side has changed. Writes nothing in a dry run.
class ImportHistory
{
public:
    ImportHistory(Database &database, const Secret &secretKey, const GrafanaImportOptions &options, GrafanaImportReport &report)
        : m_database(database), m_fingerprints(secretKey), m_options(options), m_report(report)
    {}

    Result<void> read(const QString &origin);
    /// Call before the objects of each organisation, and with an unset id before the users.
    Result<void> begin(OrgId orgId, bool isFirstImport);
    /// Writes what is pending. With @p isComplete, every object of Grafana has been compared.
    Result<void> finish(bool isComplete);

    /// Fails with the reason if this missing object was deleted here, and with `--update` also if it may have been.
    [[nodiscard]] Result<void> checkMayAdd(const ImportRecordId &id, const GrafanaImportSubject &subject);
    /// Reports a difference, and with `--update` follows a change that only Grafana made. Fails only on a database error.
    Result<void> compare(const GrafanaImportSubject &subject, const ImportComparison &comparison);
    /// For an object that is only ever added: remembers it for checkMayAdd().
    Result<void> remember(const ImportRecordId &id, const QString &name);
    /// Keeps the records whose key has this @p part from counting as deleted.
    void markUnreadable(const QString &part) { m_unreadable.insert(part); }
    /// The records of @p kind that have not been compared, because Grafana no longer has them.
    [[nodiscard]] std::vector<ImportRecord> deletedInGrafana(OrgId orgId, const QString &kind) const;

    [[nodiscard]] const ImportRecord *find(const ImportRecordId &id) const;
    [[nodiscard]] bool isForeign(const ImportRecordId &id) const;
    /// Whether the first import into the organisation is this one, or was interrupted.
    [[nodiscard]] bool isFirstImport(OrgId orgId) const;
    /// Writes @p record in the caller's transaction.
    Result<void> putNow(const ImportRecord &record);

private:
    [[nodiscard]] bool knowsAllOf(OrgId orgId) const;
    [[nodiscard]] QString hashOf(const ComparedValue &value) const;
    [[nodiscard]] ImportRecord baseOf(const ImportComparison &comparison, const ImportRecord &now) const;
    Result<void> update(const GrafanaImportSubject &subject, const ImportComparison &comparison, ImportRecord now);
    void note(const GrafanaImportSubject &subject, const ImportComparison &comparison, const QString &side, const QString &text);
    Result<void> put(const ImportRecord &record);
    Result<void> flush();

    Database &m_database;
    const Fingerprints m_fingerprints; // the values include secrets
    const GrafanaImportOptions &m_options;
    GrafanaImportReport &m_report;
    QString m_origin;
    std::map<ImportRecordId, ImportRecord> m_records;
    std::set<ImportRecordId> m_compared, m_pending;
    std::set<QString> m_unreadable;
    std::vector<OrgId> m_organisations;
};

} // namespace mdash
