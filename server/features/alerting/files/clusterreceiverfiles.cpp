#include "features/alerting/files/clusterreceiverfiles.h"

#include "base/try.h"
#include "features/operations/provisioning/yamlfields.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::optional<ClusterReceiver> ClusterReceiverFiles::read(const std::vector<ProvisioningFile> &files, UnreadItems &unread)
{
    std::optional<ClusterReceiver> chosen;
    for (const auto &[path, content] : files) {
        for (const YamlValue &yaml : unread.list(path, content[section])) {
            YamlFields fields(yaml);
            auto entry = fields.finish(ClusterReceiver{OrgId{fields.orgId()}, fields.required("receiver"), provenanceOf(ChangedBy::File)});
            if (entry && chosen)
                entry = yaml["receiver"].failWith(
                    userText("provisioning.secondClusterReceiver", u"an earlier entry already names the cluster's contact point"_s));
            if (auto taken = unread.take(std::move(entry), path, yaml, "receiver"))
                chosen = std::move(taken);
        }
        unread.warnAboutKeys(path, content[section]);
    }
    return chosen;
}

Result<bool> ClusterReceiverFiles::hasProvisioned()
{
    const auto stored = TRY(ClusterReceiverStore(m_database).find());
    return stored && stored->isProvisioned();
}

Result<bool> ClusterReceiverFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    if (rules.isElsewhere(folder()))
        return true;
    ClusterReceiverStore store(m_database);
    const auto wanted = read(files, unread);
    const auto stored = TRY(store.find());
    if (!wanted) {
        if (stored && stored->isProvisioned() && rules.mayDelete && unread.isEmpty())
            TRY(store.set({stored->orgId, stored->name}));
        return true;
    }
    auto exists = requireProvisionedOrganisation(m_database, wanted->orgId);
    NotificationDocument document = TRY(m_configs.document(wanted->orgId));
    if (exists && !document.contactPoint(wanted->name))
        exists = fail(ErrorCode::NotFound, userText("routing.contactPointNotFound", u"there is no contact point \"%1\""_s, wanted->name));
    if (!exists)
        rules.report(withLabel(QString::fromLatin1(section), exists.error().detail));
    else if (!stored || !stored->isProvisioned() || stored->orgId != wanted->orgId || stored->name != wanted->name)
        TRY(store.set(*wanted));
    return exists.has_value();
}

} // namespace mdash
