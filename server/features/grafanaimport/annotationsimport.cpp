#include "base/try.h"
#include "features/dashboards/annotations/annotationsstore.h"
#include "features/datasources/queries/querymodel.h"
#include "features/grafanaimport/importsteps.h"

#include <QCryptographicHash>
#include <QtEndian>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// An organisation may have millions, so they are only compared as a whole. One record holds the highest id that has been imported, and a
/// checksum of the rows up to it.
class AnnotationsImporter
{
public:
    AnnotationsImporter(GrafanaImportRun &run, const ImportedOrganisation &org) : m_run(run), m_org(org) {}
    Result<void> importAll();

private:
    Result<void> take(const ForeignRow &row);
    Result<void> writeBatch();
    [[nodiscard]] quint64 previousChecksum() const { return m_previous.theirs.isEmpty() ? m_oldChecksum : m_previous.theirs.toULongLong(); }
    void report(qint64 count, const QString &reason, const QString &changed = {});

    GrafanaImportRun &m_run;
    const ImportedOrganisation &m_org;
    const ImportRecordId m_id{m_org.id, u"annotation"_s, u"last"_s};
    const bool m_isWanted = m_run.options.updates || m_run.history.isFirstImport(m_org.id);
    const ImportRecord m_previous = m_run.history.find(m_id) ? *m_run.history.find(m_id) : ImportRecord();
    qint64 m_lastId = m_previous.localKey.toLongLong();
    quint64 m_oldChecksum = 0, m_newChecksum = 0; // of the rows up to the previous import's id, and of the later ones
    quint64 m_takenChecksum = 0; // m_newChecksum at m_lastId
    std::vector<StoredAnnotation> m_batch;
    qint64 m_stateChanges = 0, m_withoutDashboard = 0, m_unwanted = 0;
};

StoredAnnotation annotationOfSourceRow(const ForeignRow &row)
{
    constexpr qsizetype longestTag = 500;
    StoredAnnotation annotation{.panelId = row.integer("panel_id"), .time = row.integer("epoch"), .text = row.text("text")};
    annotation.timeEnd = std::max(annotation.time, row.integer("epoch_end"));
    const JsonDocument tags = jsonOrEmpty(row.utf8("tags")), data = jsonOrEmpty(row.utf8("data"));
    for (const JsonValue &tag : tags.root().elements())
        annotation.tags.append(tag.text().left(longestTag));
    annotation.tags = tidyAnnotationTags(annotation.tags);
    if (data.root().isObject())
        annotation.data = data.root().json();
    return annotation;
}

/// 0 for the state change of an alert.
quint64 checksumOfAnnotation(const ForeignRow &row)
{
    if (row.integer("alert_id") > 0)
        return 0;
    const QString fields = comparedFields({row.text("id"), row.text("epoch"), row.text("epoch_end"), row.text("text"), row.text("tags")});
    return qFromBigEndian<quint64>(QCryptographicHash::hash(fields.toUtf8(), QCryptographicHash::Sha256).constData());
}

Result<void> AnnotationsImporter::take(const ForeignRow &row)
{
    constexpr std::size_t batchSize = 500;
    const auto dashboard = m_run.dashboardOf(row, "dashboard_uid", "dashboard_id");
    if (row.integer("id") <= m_lastId) {
        m_oldChecksum += checksumOfAnnotation(row);
        return {};
    }
    m_newChecksum += checksumOfAnnotation(row);
    if (row.integer("alert_id") > 0) {
        ++m_stateChanges;
    } else if (!dashboard && (row.integer("dashboard_id") > 0 || !row.text("dashboard_uid").isEmpty())) {
        ++m_withoutDashboard;
    } else if (!m_isWanted) {
        ++m_unwanted;
    } else {
        StoredAnnotation &annotation = m_batch.emplace_back(annotationOfSourceRow(row));
        annotation.dashboardId = dashboard ? dashboard->id.value : 0;
        if (const auto author = m_run.users.find(row.integer("user_id")); author != m_run.users.end())
            annotation.userId = author->second;
        m_lastId = row.integer("id");
        m_takenChecksum = m_newChecksum;
    }
    return m_batch.size() < batchSize ? Result<void>() : writeBatch();
}

Result<void> AnnotationsImporter::writeBatch()
{
    const std::vector<StoredAnnotation> batch = std::exchange(m_batch, {});
    if (batch.empty())
        return {};
    m_run.report.countOf(m_id.kind).added += std::ssize(batch);
    return m_run.write([&] {
        return m_run.deps.database.transact([&](Transaction &) -> Result<void> {
            TRY(AnnotationsStore(m_run.deps.database).insertAll(m_org.id, batch));
            return m_run.history.putNow({m_id, {}, QString::number(m_lastId), QString::number(previousChecksum() + m_takenChecksum)});
        });
    });
}

void AnnotationsImporter::report(qint64 count, const QString &reason, const QString &changed)
{
    if (count > 0)
        m_run.report.notes.push_back({m_org.name, u"annotations"_s, {}, changed.isEmpty(), reason.arg(count), changed});
}

Result<void> AnnotationsImporter::importAll()
{
    TRY(m_run.source.forEach({"annotation", {{"org_id", m_org.sourceId}}}, [this](const ForeignRow &row) { return take(row); }));
    report(m_stateChanges, u"%1 are state changes of alerts"_s);
    report(m_withoutDashboard, u"%1 belong to dashboards that were not imported"_s);
    report(m_unwanted, u"%1 are new in Grafana; --update adds them"_s, u"grafana"_s);
    if (m_oldChecksum != previousChecksum() && m_run.source.has("annotation"))
        m_run.report.notes.push_back({m_org.name,
                                      u"annotations"_s,
                                      {},
                                      false,
                                      u"some were edited or deleted in Grafana after their import, and are kept"_s,
                                      u"grafana"_s});
    return writeBatch();
}

} // namespace

Result<void> importAnnotations(GrafanaImportRun &run)
{
    for (const auto &[sourceId, org] : run.organisations)
        TRY(AnnotationsImporter(run, org).importAll());
    return {};
}

} // namespace mdash
