#include "features/operations/provisioning/sourcefiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/datasourcecheck.h"
#include "platform/crypto/digest.h"

#include <QFileInfo>
#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcProvisioning)

namespace mdash {
namespace {

/// The uid of a source whose file gives none. Dashboards made elsewhere name such sources by it, so it is the field's: P and
/// the first 16 hexadecimal digits of the name's SHA-256.
QString uidOfName(const QString &name)
{
    return u"P"_s + QString::fromLatin1(sha256Hex(name.toUtf8())).left(16).toUpper();
}

bool hasSourceEntry(const std::vector<DataSourcesFile> &files, const std::function<bool(const ProvisionedSource &)> &matches)
{
    return std::ranges::any_of(files, [&](const DataSourcesFile &file) { return std::ranges::any_of(file.sources, matches); });
}

/// Of several defaults in one organisation the first is one; else each start would change them in turn.
void keepOneDefault(std::vector<DataSourcesFile> &files, const std::function<void(const QString &)> &tell)
{
    QHash<qint64, QString> defaults;
    for (DataSourcesFile &file : files) {
        for (ProvisionedSource &each : file.sources) {
            DataSource &source = each.draft.source;
            if (!source.isDefault)
                continue;
            const QString first = defaults.value(each.orgId.value, source.name);
            defaults.insert(each.orgId.value, first);
            source.isDefault = first == source.name;
            if (!source.isDefault)
                tell(withLabel(file.path,
                               userText("provisioning.defaultAlreadySet",
                                        u"%1 was not set as the default data source: %2 is already the default"_s, source.name, first)));
        }
    }
}

/// What a file says about a data source, without the secrets.
QStringList provisionedFieldsOf(const DataSource &source)
{
    QStringList fields{source.uid,      source.name,          source.type,
                       source.access,   source.url,           source.user,
                       source.database, source.basicAuthUser, fromUtf8(source.jsonData)};
    for (const bool isOn : {source.basicAuth, source.withCredentials, source.isDefault, source.isReadOnly})
        fields.append(QString::number(isOn));
    return fields;
}

AppliedEntries::Key entryKeyOf(OrgId orgId, DataSourceId id)
{
    return {orgId, QString::number(id.value)};
}

} // namespace

Result<bool> SourceFiles::apply(Files files, const UnreadItems &unread)
{
    const ProvisioningRules &rules = unread.rules();
    TRY(m_entries.load());
    keepOneDefault(files, rules.publish);
    bool isComplete = true;
    const auto note = [&](const EntryOrigin &origin, const QString &what, const auto &done) {
        if (!done)
            rules.report(origin.notApplied(what, done.error()));
        isComplete = isComplete && done;
    };
    std::vector<std::pair<const ProvisionedSource *, DataSource>> applied;
    std::vector<const ProvisionedSource *> failed;
    for (const DataSourcesFile &file : files) {
        for (const DeletedSource &gone : file.deleted) {
            if (hasSourceEntry(files, [&](const auto &each) { return each.orgId == gone.orgId && each.draft.source.name == gone.name; }))
                continue; // files often delete a name and provide it again: then it stays, with its id
            const auto source = m_sources.byName(gone.orgId, gone.name);
            const auto isFaulty = [&](const ProvisionedSource &each) {
                return !checkDataSource(each.draft.source) || (!each.origin.doubt.isEmpty() && each.draft.source.type == source->type);
            };
            if (source && !unread.holdsDeletion(gone.name, hasSourceEntry(files, isFaulty)))
                note({}, gone.name, m_sources.remove(gone.orgId, *source, true));
        }
        for (const ProvisionedSource &each : file.sources) {
            if (const auto source = applySource(each, files, rules))
                applied.emplace_back(&each, *source);
            else
                failed.push_back(&each);
        }
    }
    for (const ProvisionedSource *each : failed) { // a later entry may have freed its name
        const auto source = applySource(*each, files, rules);
        note(each->origin, each->draft.source.name, source);
        if (source)
            applied.emplace_back(each, *source);
    }
    for (const auto &[each, source] : applied) // now that their targets exist
        note(each->origin, source.name, m_correlations.provision(each->orgId, source, each->correlations));
    const bool hasInvalid = hasSourceEntry(files, [](const auto &each) { return !checkDataSource(each.draft.source); });
    note({}, u"prune"_s, prune(files, rules.mayDelete && unread.isEmpty() && !hasInvalid));
    return isComplete;
}

Result<void> SourceFiles::adopt(Files files)
{
    TRY(m_entries.load());
    keepOneDefault(files, [](const QString &) {});
    for (const DataSourcesFile &file : files) {
        for (const ProvisionedSource &each : file.sources) {
            const auto recorded = meantSource(each, files).and_then([&](const std::optional<DataSource> &stored) -> Result<void> {
                if (!stored)
                    return {};
                const auto change = TRY(changeOf(each, *stored));
                return record(each, *stored, change.has_value());
            });
            if (!recorded && recorded.error().code == ErrorCode::Unavailable)
                return recorded;
        }
    }
    return {};
}

/// Removes what files with `prune: true` made and none provides any more, and remembers what such files provide now.
Result<void> SourceFiles::prune(const Files &files, bool mayDelete)
{
    const std::vector<Source> former = TRY(m_store.prunable());
    std::set<Source> candidates(former.begin(), former.end()), provided, present;
    for (const DataSourcesFile &file : files) {
        for (const ProvisionedSource &each : file.sources) {
            const auto source = TRY(meantSource(each, files));
            if (source)
                provided.insert({source->id, each.orgId});
            if (source && file.prunes)
                present.insert({source->id, each.orgId});
        }
        for (const auto &[key, entry] : m_entries.all()) { // one edit may both remove a source and add `prune`
            if (file.prunes && entry.fileName == QFileInfo(file.path).fileName())
                candidates.insert({DataSourceId{key.second.toLongLong()}, key.first});
        }
    }
    for (const Source &each : candidates) {
        const auto source = m_sources.byId(each.orgId, each.id);
        if (!source && source.error().code != ErrorCode::NotFound)
            return tl::unexpected(source.error());
        if (!source || provided.contains(each))
            continue;
        if (!mayDelete) {
            present.insert(each);
            continue;
        }
        TRY(m_sources.remove(each.orgId, *source, true));
        qCWarning(lcProvisioning) << "data source" << source->name << "was deleted, because no file provides it any more";
    }
    TRY(m_entries.removeIf([&](const AppliedEntries::Key &key) {
        return mayDelete && !provided.contains({DataSourceId{key.second.toLongLong()}, key.first});
    }));
    return std::ranges::equal(former, present) ? Result<void>() : m_store.setPrunable({present.begin(), present.end()});
}

/// The source of that uid, unless another entry means it by its name. Otherwise the one of that name, unless another entry has its uid.
Result<std::optional<DataSource>> SourceFiles::meantSource(const ProvisionedSource &wanted, const Files &files)
{
    const DataSource &source = wanted.draft.source;
    const auto hasOther = [&](const auto &means) {
        return hasSourceEntry(files, [&](const ProvisionedSource &each) {
            return each.orgId == wanted.orgId && each.draft.source.name != source.name && means(each.draft.source);
        });
    };
    const auto orNone = [](const Result<DataSource> &found) -> Result<std::optional<DataSource>> {
        if (!found && found.error().code != ErrorCode::NotFound)
            return tl::unexpected(found.error());
        return found ? std::optional(*found) : std::nullopt;
    };
    auto ofUid = TRY(orNone(m_sources.byUid(wanted.orgId, source.uid.isEmpty() ? uidOfName(source.name) : source.uid)));
    auto ofName = TRY(orNone(m_sources.byName(wanted.orgId, source.name)));
    if (ofUid &&
        hasOther([&](const DataSource &other) { return other.name == ofUid->name && (other.uid.isEmpty() || other.uid == ofUid->uid); }))
        ofUid.reset();
    if (ofName && ofName->uid != source.uid && !source.uid.isEmpty() &&
        hasOther([&](const DataSource &other) { return other.uid == ofName->uid; }))
        ofName.reset();
    return ofUid && (!source.uid.isEmpty() || !ofName) ? ofUid : ofName;
}

Result<std::optional<DataSourceDraft>> SourceFiles::changeOf(const ProvisionedSource &wanted, const DataSource &stored)
{
    DataSourceDraft change = wanted.draft;
    if (change.source.uid.isEmpty())
        change.source.uid = stored.uid;
    change.secrets = TRY(m_secrets.changes(wanted.orgId, stored, wanted.draft));
    const bool isSame = change.secrets.isEmpty() && provisionedFieldsOf(change.source) == provisionedFieldsOf(stored);
    return isSame ? std::nullopt : std::optional(std::move(change));
}

Result<DataSource> SourceFiles::applySource(const ProvisionedSource &wanted, const Files &files, const ProvisioningRules &rules)
{
    const OrgId orgId = wanted.orgId;
    TRY(requireProvisionedOrganisation(m_database, orgId));
    std::optional<DataSource> stored = TRY(meantSource(wanted, files));
    if (!stored) {
        DataSourceDraft draft = wanted.draft;
        if (draft.source.uid.isEmpty())
            draft.source.uid = uidOfName(draft.source.name);
        stored = TRY(m_sources.create(orgId, draft));
        return record(wanted, *stored).map([&] { return *stored; });
    }
    const auto change = TRY(changeOf(wanted, *stored));
    const AppliedEntries::Entry *last = m_entries.find(entryKeyOf(orgId, stored->id));
    const bool isEdited = change && last && !stored->isReadOnly && last->stored != QString::number(stored->version);
    if (isEdited)
        rules.noteEdit("data-source", orgId, stored->uid);
    const bool keepsEdit = isEdited && last->wanted == printOf(wanted);
    if (change && !keepsEdit) {
        TRY(wanted.origin.requireNoDoubt());
        stored = TRY(m_sources.update(orgId, *stored, *change, true));
    }
    return record(wanted, *stored, keepsEdit).map([&] { return *stored; });
}

QString SourceFiles::printOf(const ProvisionedSource &wanted) const
{
    QStringList values = provisionedFieldsOf(wanted.draft.source);
    for (const auto &[name, secret] : wanted.draft.secrets.asKeyValueRange())
        values << name << QString::fromUtf8(secret.reveal());
    return m_entries.print(values);
}

Result<void> SourceFiles::record(const ProvisionedSource &wanted, const DataSource &stored, bool isEdited)
{
    TRY(m_secrets.mark(wanted.orgId, stored.id, wanted.draft));
    return m_entries.put(entryKeyOf(wanted.orgId, stored.id), {QFileInfo(wanted.origin.path).fileName(), printOf(wanted),
                                                               isEdited ? QString() : QString::number(stored.version)});
}

} // namespace mdash
