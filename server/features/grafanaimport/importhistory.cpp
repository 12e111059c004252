#include "features/grafanaimport/importhistory.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

// In place of a hash:
const QString foreignMark = u"foreign"_s; // no import has created it
const QString unknownMark = u"unknown"_s; // its import left no record, and the sides differed when they were first compared

/// Exists if every imported object of the organisation has a record. Its name is "first" until a first import is complete.
ImportRecordId progressOf(OrgId orgId)
{
    return {orgId, u"progress"_s, u"import"_s};
}

QString changeInGrafana(const ImportComparison &comparison, const ImportRecord &base)
{
    return !comparison.theirs ? u"removed in Grafana"_s : base.theirs.isEmpty() ? u"new in Grafana"_s : u"changed in Grafana"_s;
}

} // namespace

Result<void> ImportHistory::read(const QString &origin)
{
    m_origin = origin;
    const std::vector<ImportRecord> records = TRY(GrafanaImportStore(m_database).records(origin));
    for (const ImportRecord &each : records)
        m_records.emplace(each.id, each);
    return {};
}

Result<void> ImportHistory::begin(OrgId orgId, bool isFirstImport)
{
    m_organisations.push_back(orgId);
    if (isFirstImport && !knowsAllOf(orgId))
        TRY(put({progressOf(orgId), u"first"_s}));
    return flush();
}

Result<void> ImportHistory::finish(bool isComplete)
{
    for (const OrgId orgId : isComplete ? m_organisations : std::vector<OrgId>())
        TRY(put({progressOf(orgId)}));
    return flush();
}

const ImportRecord *ImportHistory::find(const ImportRecordId &id) const
{
    const auto found = m_records.find(id);
    return found == m_records.end() ? nullptr : &found->second;
}

bool ImportHistory::isForeign(const ImportRecordId &id) const
{
    return find(id) && find(id)->ours == foreignMark;
}

bool ImportHistory::knowsAllOf(OrgId orgId) const
{
    return find(progressOf(orgId)) != nullptr;
}

bool ImportHistory::isFirstImport(OrgId orgId) const
{
    return knowsAllOf(orgId) && !find(progressOf(orgId))->name.isEmpty();
}

QString ImportHistory::hashOf(const ComparedValue &value) const
{
    return value ? m_fingerprints.print(u"import"_s, *value) : QString();
}

Result<void> ImportHistory::checkMayAdd(const ImportRecordId &id, const GrafanaImportSubject &subject)
{
    const ImportRecord *record = find(id);
    if (record ? record->ours.isEmpty() : knowsAllOf(id.orgId))
        return {};
    if (record && record->ours != unknownMark) {
        m_compared.insert(id);
        return fail(ErrorCode::Conflict, u"it was deleted here"_s);
    }
    if (!m_options.updates)
        return {};
    m_compared.insert(id);
    TRY(put({id, subject.name, {}, unknownMark, unknownMark}));
    return fail(ErrorCode::Conflict, u"it is new in Grafana, or was deleted here: import without --update to add it"_s);
}

Result<void> ImportHistory::remember(const ImportRecordId &id, const QString &name)
{
    m_compared.insert(id);
    return put({id, name, {}, hashOf(name), hashOf(name)});
}

/// What both sides had when they were last equal.
ImportRecord ImportHistory::baseOf(const ImportComparison &comparison, const ImportRecord &now) const
{
    if (const ImportRecord *record = find(comparison.id))
        return *record;
    ImportRecord base{now.id, now.name, now.localKey};
    const bool isKnown = knowsAllOf(now.id.orgId) || comparison.presence == Presence::Extra;
    if (comparison.presence == Presence::Foreign || (isKnown && comparison.presence != Presence::Link && !now.ours.isEmpty()))
        base.ours = foreignMark;
    else if (now.theirs == now.ours || (!comparison.isComparable && !now.theirs.isEmpty() && !now.ours.isEmpty()))
        base = now;
    else if (!isKnown)
        base.theirs = base.ours = unknownMark;
    return base;
}

Result<void> ImportHistory::compare(const GrafanaImportSubject &subject, const ImportComparison &comparison)
{
    m_compared.insert(comparison.id);
    const bool isAdded = comparison.presence == Presence::Added;
    ComparedValue ours = comparison.theirs;
    if (!isAdded || m_options.applies)
        ours = TRY(comparison.ours());
    ImportRecord now{comparison.id, subject.name, comparison.localKey, hashOf(comparison.theirs), hashOf(ours)};
    const ImportRecord base = isAdded ? now : baseOf(comparison, now);
    TRY(put(base));
    const bool isEqual = now.theirs == now.ours, hasChangedThere = now.theirs != base.theirs, hasChangedHere = now.ours != base.ours;
    if (base.ours == foreignMark) {
        if (!isEqual && comparison.isComparable && comparison.theirs && !isFirstImport(now.id.orgId))
            note(subject, comparison, u"unknown"_s, u"differs, and is kept, because it was not imported"_s);
        return {};
    }
    if (isEqual) {
        if (comparison.givesAccess && hasChangedHere && base.ours != unknownMark)
            now.ours = base.ours;
        return put(now);
    }
    if (hasChangedThere && (!hasChangedHere || comparison.revokesAccess))
        return update(subject, comparison, now);
    if (base.ours == unknownMark)
        note(subject, comparison, u"unknown"_s, u"differs, and is kept, because there is no record of how it was imported"_s);
    else if (hasChangedThere)
        note(subject, comparison, u"both"_s, changeInGrafana(comparison, base) + u" and changed here, so it is kept"_s);
    else if (hasChangedHere && (comparison.isComparable || !ours))
        note(subject, comparison, u"here"_s, ours ? u"changed here"_s : u"removed here"_s);
    return {};
}

Result<void> ImportHistory::update(const GrafanaImportSubject &subject, const ImportComparison &comparison, ImportRecord now)
{
    const QString change = changeInGrafana(comparison, *find(comparison.id));
    const bool isAddition = comparison.presence == Presence::Extra && isFirstImport(now.id.orgId);
    if (!comparison.update || !(m_options.updates || isAddition || comparison.isAlwaysUpdated)) {
        note(subject, comparison, u"grafana"_s,
             change + (comparison.update ? u"; --update follows that"_s : u"; do the same here by hand"_s));
        return {};
    }
    if (const auto done = m_options.applies ? comparison.update() : Result<void>(); !done) {
        if (isDatabaseFailure(done.error()))
            return done;
        note(subject, comparison, u"grafana"_s, change + u", but cannot be written: "_s + done.error().detail.english());
        return {};
    }
    if (isAddition) {
        ++m_report.countOf(subject.kind).added;
    } else {
        note(subject, comparison, u"grafana"_s, change);
        m_report.notes.back().isUpdated = true;
    }
    const ComparedValue updated = TRY(comparison.ours());
    now.ours = hashOf(updated);
    return put(now);
}

void ImportHistory::note(const GrafanaImportSubject &subject, const ImportComparison &comparison, const QString &side, const QString &text)
{
    const QString aspect = comparison.id.kind == subject.kind ? QString() : comparison.id.kind + u": "_s;
    m_report.notes.push_back({subject.organisation, subject.kind, subject.name, false, aspect + text, side});
}

std::vector<ImportRecord> ImportHistory::deletedInGrafana(OrgId orgId, const QString &kind) const
{
    std::vector<ImportRecord> deleted;
    for (auto each = m_records.lower_bound({orgId, kind, {}}); each != m_records.end(); ++each) {
        const auto &[id, record] = *each;
        if (id.orgId != orgId || id.kind != kind)
            break;
        const auto isUnreadable = [&](const QString &part) { return m_unreadable.contains(part); };
        if (!m_compared.contains(id) && !isForeign(id) && !isUnreadable(kind) && std::ranges::none_of(id.key.split(u'/'), isUnreadable))
            deleted.push_back(record);
    }
    return deleted;
}

Result<void> ImportHistory::put(const ImportRecord &record)
{
    constexpr std::size_t batchSize = 200;
    constexpr qsizetype longestName = 190;
    ImportRecord stored = record;
    stored.name.truncate(longestName);
    if (const ImportRecord *known = find(record.id); known && known->hasSameValues(stored))
        return {};
    m_records.insert_or_assign(record.id, stored);
    m_pending.insert(record.id);
    return m_pending.size() < batchSize ? Result<void>() : flush();
}

Result<void> ImportHistory::putNow(const ImportRecord &record)
{
    return GrafanaImportStore(m_database).putRecords(m_origin, {record});
}

Result<void> ImportHistory::flush()
{
    std::vector<ImportRecord> records;
    for (const ImportRecordId &id : std::exchange(m_pending, {}))
        records.push_back(m_records.at(id));
    if (records.empty() || !m_options.applies)
        return {};
    return m_database.transact([&](Transaction &) { return GrafanaImportStore(m_database).putRecords(m_origin, records); });
}

} // namespace mdash
