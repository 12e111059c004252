#include "features/alerting/legacy/notifierfiles.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/files/filenotifications.h"
#include "features/alerting/routing/integrationview.h"
#include "features/operations/provisioning/yamlfields.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using NotifierEntry = NotifierFiles::Entry;

Result<NotifierEntry> readNotifierIdentity(const QString &path, const YamlValue &yaml)
{
    YamlFields fields(yaml);
    yaml.accept("name");
    const qint64 orgId = fields.integer("org_id", 0);
    const QString orgName = fields.text("org_name");
    return fields.finish(NotifierEntry{path, fields.required("uid"), OrgId{orgId > 0 ? orgId : orgName.isEmpty() ? 1 : 0}, orgName});
}

Result<NotifierEntry> readNotifier(const QString &path, const YamlValue &yaml)
{
    TRY(requireVariables(yaml));
    NotifierEntry entry = TRY(readNotifierIdentity(path, yaml));
    YamlFields fields(yaml);
    ChannelDraft draft{.name = fields.required("name"), .isDefault = fields.boolean("is_default")};
    yaml.accept("frequency"); // counts only with reminders
    if (fields.boolean("send_reminder")) {
        draft.reminder = TRY(readYamlDuration(yaml["frequency"], Millis(0)));
        if (draft.reminder < std::chrono::seconds(1))
            return yaml["frequency"].failExpecting(userText("expected.duration1m", u"a duration such as 1m"_s));
    }
    std::string integration;
    JsonWriter json(integration);
    json.beginObject().member("uid", entry.uid).member("type", fields.required("type"));
    json.member("disableResolveMessage", fields.boolean("disable_resolve_message"));
    json.rawMember("settings", fields.mapping("settings").empty() ? "{}" : fields.take(yamlIntegrationSettings(yaml), std::string("{}")));
    json.key("secureSettings").beginObject();
    for (const auto &[name, secret] : fields.mapping("secure_settings"))
        json.member(name.toStdString(), fields.take(secret.text(), QString()));
    json.endObject().endObject();
    draft.integration = TRY(fields.finish(integration).and_then(readIntegrationText));
    entry.draft = std::move(draft);
    entry.origin = EntryOrigin::of(path, yaml);
    return entry;
}

/// The deletions come first, because a new channel may take the name of a deleted one.
std::vector<NotifierEntry> readNotifierEntries(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    std::vector<NotifierEntry> entries;
    for (const auto &[path, content] : files) {
        for (const YamlValue &yaml : unread.list(path, content["delete_notifiers"])) {
            if (auto entry = unread.take(readNotifierIdentity(path, yaml), path, yaml, "uid"))
                entries.push_back(*std::move(entry));
        }
        for (const YamlValue &yaml : unread.list(path, content["notifiers"])) {
            if (auto entry = unread.take(readNotifier(path, yaml), path, yaml, "uid")) {
                warnAboutFileIntegration(entry->origin, entry->draft->name, entry->draft->integration, yaml, unread.rules());
                entries.push_back(*std::move(entry));
            }
        }
        for (const QString &section : NotifierFiles::sections())
            unread.warnAboutKeys(path, content[qPrintable(section)]);
    }
    std::ranges::stable_partition(entries, [](const NotifierEntry &entry) { return !entry.draft; });
    return entries;
}

} // namespace

void NotifierFiles::check(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    readNotifierEntries(files, unread);
}

Result<OrgId> NotifierFiles::organisationOf(const Entry &entry)
{
    const auto found = TRY(entry.orgId.isSet() ? m_organisations.find(entry.orgId) : m_organisations.findByName(entry.orgName));
    if (found)
        return found->id;
    return fail(ErrorCode::NotFound, userText("provisioning.orgNotFound", u"there is no organisation %1"_s,
                                              entry.orgId.isSet() ? QString::number(entry.orgId.value) : entry.orgName));
}

Result<std::optional<AlertChannel>> NotifierFiles::storedChannel(OrgId orgId, const QString &uid)
{
    const auto channels = TRY(m_channels.list(orgId));
    const auto stored = std::ranges::find(channels, uid, [](const AlertChannel &each) { return each.integration.uid; });
    return stored == channels.end() ? std::nullopt : std::optional(*stored);
}

AppliedEntries::Entry NotifierFiles::printsOf(const ChannelDraft &wanted, const AlertChannel &stored) const
{
    const auto valuesOf = [](const auto &channel, const StoredIntegration &integration) {
        QStringList values{channel.name, fromUtf8(integration.type), fromUtf8(integration.settings)};
        values << QString::number(channel.isDefault) << QString::number(channel.reminder.count())
               << QString::number(integration.sendResolved);
        for (const auto &[name, encrypted] : integration.secrets)
            values << QString::fromLatin1(encrypted.toBase64());
        return values;
    };
    QStringList values = valuesOf(wanted, wanted.integration.integration);
    for (const auto &[name, secret] : wanted.integration.secrets)
        values << fromUtf8(name) << QString::fromUtf8(secret.reveal());
    return {{}, m_entries.print(values), m_entries.print(valuesOf(stored, stored.integration))};
}

/// Does nothing if the entry is recorded already, so that an edit stays known.
Result<void> NotifierFiles::record(OrgId orgId, const Entry &entry)
{
    const auto stored = TRY(storedChannel(orgId, entry.uid));
    if (!stored || !entry.draft)
        return m_entries.removeIf([&](const AppliedEntries::Key &key) { return key == std::pair(orgId, entry.uid); });
    const AppliedEntries::Entry prints = printsOf(*entry.draft, *stored), *last = m_entries.find({orgId, entry.uid});
    return last && last->wanted == prints.wanted ? Result<void>() : m_entries.put({orgId, entry.uid}, prints);
}

Result<void> NotifierFiles::adopt(const std::vector<ProvisioningFile> &files)
{
    UnreadItems unread;
    TRY(m_entries.load());
    for (const Entry &entry : readNotifierEntries(files, unread)) {
        if (const auto orgId = organisationOf(entry); orgId && entry.draft)
            TRY(record(*orgId, entry));
    }
    return {};
}

Result<void> NotifierFiles::applyEntry(OrgId orgId, const Entry &entry, const ProvisioningRules &rules)
{
    const Principal caller = provisioner(orgId);
    const auto stored = TRY(storedChannel(orgId, entry.uid));
    if (!stored)
        return entry.draft ? m_channels.save(caller, *entry.draft, nullptr).map([](const AlertChannel &) {}) : Result<void>();
    if (!stored->integration.provenance.isEmpty()) { // Grafana's migration gives a channel's uid to the contact point that replaces it
        rules.publish(u"%1: %2 is skipped, because a provisioned contact point has that uid"_s.arg(entry.path, entry.uid));
        return {};
    }
    if (!entry.draft)
        return m_channels.remove(caller, *stored);
    const ChannelDraft &draft = *entry.draft;
    if (const AppliedEntries::Entry *last = m_entries.find({orgId, entry.uid})) {
        const AppliedEntries::Entry now = printsOf(draft, *stored);
        if (now.stored != last->stored)
            rules.noteEdit("contact-point", orgId, entry.uid);
        if (now.wanted == last->wanted)
            return {};
    }
    TRY(entry.origin.requireNoDoubt());
    if (std::tie(draft.name, draft.isDefault, draft.reminder) == std::tie(stored->name, stored->isDefault, stored->reminder))
        return m_notifications.replaceIntegration(caller, draft.name, draft.integration, ChangedBy::User); // writes only a change
    return m_channels.save(caller, draft, &*stored).map([](const AlertChannel &) {});
}

Result<bool> NotifierFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    const std::vector<Entry> entries = readNotifierEntries(files, unread);
    TRY(m_entries.load());
    std::vector<Result<OrgId>> organisations;
    std::map<std::pair<OrgId, QString>, const Entry *> last; // of several entries for one channel, this one counts
    for (const Entry &entry : entries)
        last[{organisations.emplace_back(organisationOf(entry)).value_or(OrgId()), entry.uid}] = &entry;
    const bool hasSilentEntry = std::ranges::any_of(entries, [](const Entry &each) {
        return each.draft && !whyNobodyIsNotified({{}, {withoutSecretValues(each.draft->integration)}}).isEmpty();
    });
    bool isComplete = true;
    for (std::size_t i = 0; const Entry &entry : entries) {
        const auto done = organisations[i++].and_then([&](OrgId orgId) {
            const bool deletes = !entry.draft && storedChannel(orgId, entry.uid).value_or(std::nullopt);
            const bool counts = last.at({orgId, entry.uid}) == &entry && !(deletes && unread.holdsDeletion(entry.uid, hasSilentEntry));
            return counts ? applyEntry(orgId, entry, rules).and_then([&] { return record(orgId, entry); }) : Result<void>();
        });
        if (!done)
            rules.report(withLabel(entry.path, EntryOrigin().notApplied(entry.uid, done.error())));
        isComplete = isComplete && done;
    }
    return isComplete;
}

} // namespace mdash
